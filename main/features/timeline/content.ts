/** The parts of an object that are recorded. */

import { createHash } from 'node:crypto'
import { compare, listChanges, withoutServerFields } from '#shared/diff/index.ts'
import { fieldsOf, formatPath, type KubeObject } from '#shared/kube/index.ts'
import { notSavedText, replaceSecretData } from '#shared/secrets/index.ts'
import { truncate } from '#shared/text/index.ts'

/** Annotations that hold a heartbeat, or a copy of the applied manifest. */
const ignoredPattern =
  /heartbeat|last-(applied|request-time)|^kapp\.k14s\.io\/original|^objectset\.rio\.cattle\.io\/applied/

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
  const content = withoutServerFields({ ...object, metadata, rules } as unknown as KubeObject)
  return JSON.stringify(replaceSecretData(content, () => notSavedText, { includeConfigMaps: true }))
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
