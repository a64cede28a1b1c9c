import { isEqual, type JsonObject } from '#shared/kube/index.ts'
import type { View } from './effects.ts'
import { pruneObject, type Revision } from './revision.ts'

/** One object, as the API server returned it in each version. */
export type Reads = ReadonlyMap<string, JsonObject>

/** A read is undefined if it needs a webhook call whose result is not known. */
export interface Conversion {
  readonly readBefore: (version: string) => View | undefined
  readonly readAfter: (version: string) => View | undefined
  /** Whether neither the version nor the object that it receives changes. */
  readonly isUnchanged: (version: string) => boolean
}

/**
 * Converts a stored object to other versions, which prunes it but applies no defaults.
 * @param decoded The stored object, as the new CRD decodes it.
 */
export function createConversion(
  before: Revision,
  after: Revision,
  stored: View,
  decoded: JsonObject,
  reads: Reads,
): Conversion {
  const isStoredKnown = reads.has(stored.version) || !before.webhook
  const hasSameModel = (version: string): boolean => before.models.get(version) === after.models.get(version)
  // Earlier results are valid only while the same webhook receives the same object.
  const hasSameInput =
    isEqual(before.webhook, after.webhook) &&
    (isStoredKnown ? isEqual(stored.object, decoded) : hasSameModel(stored.version))
  const createReader =
    ({ models, webhook }: Revision, object: JsonObject, converted?: Reads) =>
    (version: string): View | undefined => {
      const model = models.get(version)
      const needsWebhook = !isStoredKnown || (webhook && version !== stored.version)
      const source = needsWebhook ? converted?.get(version) : object
      const isPruned = !needsWebhook && model === models.get(stored.version)
      return model && source && { version, model, object: isPruned ? source : pruneObject(source, model) }
    }
  return {
    readBefore: createReader(before, stored.object, reads),
    readAfter: createReader(after, decoded, hasSameInput ? reads : undefined),
    isUnchanged: version => hasSameInput && hasSameModel(version),
  }
}
