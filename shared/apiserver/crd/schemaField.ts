import { at, listAt, textAt } from '#shared/kube/index.ts'
import { splitFieldPath } from '#shared/manifest/pathRange.ts'

/** The field of a CRD that defines an object's field, or its closest parent that is still defined. */
export function findSchemaField(crd: unknown, version: string, path: string): string {
  const versions = listAt(crd, 'spec', 'versions')
  const index = versions.findIndex(entry => textAt(entry, 'name') === version)
  if (index === -1) return version === '' ? '' : 'spec.versions'
  if (path === '') return `spec.versions[${index}]`
  const keys = ['schema', 'openAPIV3Schema']
  for (const segment of splitFieldPath(path)) {
    const choices = [['properties', String(segment)], ['items'], ['additionalProperties']]
    const next = choices.find(choice => at(versions[index], ...keys, ...choice) !== undefined)
    if (next === undefined) break
    keys.push(...next)
  }
  return `spec.versions[${index}]${keys.map(key => `["${key}"]`).join('')}`
}
