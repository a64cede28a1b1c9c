/** The parts of an object that are recorded. */
import { createHash } from 'node:crypto'
import { compare, listChanges, withoutServerFields } from '#shared/diff/index.ts'
import { fieldsOf, formatPath, isMapping, type KubeObject } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'

/** Annotations that hold a heartbeat, or a copy of the applied manifest. */
const ignoredPattern =
  /heartbeat|last-(applied|request-time)|^kapp\.k14s\.io\/original|^objectset\.rio\.cattle\.io\/applied/
const dataPattern = /\b(data|stringData|binaryData)\b/

export const digest = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 32)

function readAnnotations({ metadata }: KubeObject): object {
  return Object.fromEntries(
    Object.entries(fieldsOf(metadata.annotations)).filter(([key]) => !ignoredPattern.test(key)),
  )
}

/** Needs only the metadata. Status updates leave it as it is. RBAC objects have no generation. */
export function fingerprintOf(object: KubeObject): string {
  const { uid, generation, resourceVersion, labels = {} } = object.metadata
  return digest(JSON.stringify([uid, generation ?? resourceVersion, labels, readAnnotations(object)]))
}

/** The object as JSON, without the fields that controllers maintain and without Secret or ConfigMap values. */
export function toStoredText(object: KubeObject): string {
  const metadata = { ...object.metadata, annotations: readAnnotations(object), finalizers: undefined }
  const rules = object.aggregationRule ? undefined : object.rules
  return JSON.stringify(
    hideValues(withoutServerFields({ ...object, metadata, rules } as unknown as KubeObject)),
  )
}

/** Kyverno policies embed the Secrets and ConfigMaps that they generate or patch. */
function hideValues(value: unknown, isEmbedded = false, isHidden = false): unknown {
  if (Array.isArray(value)) return value.map(item => hideValues(item, isEmbedded, isHidden))
  if (!isMapping(value)) return isHidden ? '(not saved)' : value
  const hasValues = isEmbedded || value.kind === 'Secret' || value.kind === 'ConfigMap'
  const entries = Object.entries(value).map(([key, child]) => {
    const isData =
      key === 'patchesJson6902' ? dataPattern.test(String(child)) : hasValues && dataPattern.test(key)
    return [key, hideValues(child, hasValues || key === 'patchStrategicMerge', isHidden || isData)]
  })
  return Object.fromEntries(entries)
}

/** For example `spec.validationActions: ["Warn"] → ["Deny"]`. */
export function describeDifferences(before: unknown, after: unknown): string {
  const descriptions = listChanges(compare(before, after)).map(change => {
    const values =
      change.kind === 'changed' ? [change.before, change.after].map(value => JSON.stringify(value)) : []
    const isShort = values.length > 0 && values.join().length <= 80
    return `${formatPath(change.path)}${isShort ? `: ${values.join(' → ')}` : ` ${change.kind}`}`
  })
  return truncate(descriptions.join(', '), 200)
}
