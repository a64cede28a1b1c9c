import type { Field } from '#shared/apiserver/validation/field.ts'
import type { Result } from '#shared/apiserver/validation/rules.ts'
import { at, objectsAt, stringsOf } from '#shared/kube/index.ts'

const storageVersionsOf = (crd: unknown): readonly string[] =>
  stringsOf(objectsAt(crd, 'spec', 'versions').map(({ name, storage }) => storage === true && name))

/** `status.storedVersions` after a create or an update. Source: `customresourcedefinition/strategy.go`. */
export function getStoredVersions(crd: unknown, old: unknown): readonly string[] {
  const recorded = stringsOf(at(old, 'status', 'storedVersions'))
  const stored = recorded.length > 0 ? recorded : storageVersionsOf(old)
  const [storage] = storageVersionsOf(crd)
  return storage === undefined || stored.includes(storage) ? stored : [...stored, storage]
}

export function validateStoredVersions(crd: Field): Result {
  const stored = getStoredVersions(crd.value, crd.old)
  const list = crd.get('status.storedVersions').withValue(stored)
  if (list.isEmpty) return list.invalid('must have at least one stored version', null)
  const names = crd.get('spec.versions').items.map(version => version.get('name').text)
  const describeMissing = (name: string): string =>
    `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`
  return [
    storageVersionsOf(crd.value).map(
      name => !stored.includes(name) && list.invalid(`must have the storage version ${name}`),
    ),
    list.items.map(item => !item.is(...names) && item.invalid(describeMissing(item.text))),
  ]
}
