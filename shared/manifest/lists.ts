import { isMapping, type KubeObject } from '#shared/kube/index.ts'

/** An object and its location in a manifest. */
export interface ManifestObject {
  readonly document: number
  /** Empty, or the path to a List item. */
  readonly path: readonly (string | number)[]
  readonly object: KubeObject
}

/** Flattens Lists, such as `List` or `PodList`, into objects. Missing metadata becomes `{}`. */
export function expandLists(
  documents: readonly { readonly index: number; readonly object: KubeObject | null }[],
): readonly ManifestObject[] {
  return documents.flatMap(({ index: document, object: root }) =>
    [...listItems(root)].flatMap(({ path, value }) => {
      const object = asKubeObject(value)
      return object === null
        ? []
        : [{ document, path, object: { ...object, metadata: object.metadata ?? {} } }]
    }),
  )
}

/** Stricter than kubectl, which treats any object with `items` as a List, even a custom resource. */
export function isList({ kind, items }: Readonly<Record<string, unknown>>): boolean {
  if (typeof kind !== 'string') return false
  if (kind.endsWith('List')) return items === null || Array.isArray(items)
  return Array.isArray(items) && items.length > 0 && items.every(item => asKubeObject(item) !== null)
}

/** The items of a List, including nested Lists, or else the value itself. */
export function* listItems(
  value: unknown,
  path: ManifestObject['path'] = [],
): Generator<{ readonly path: ManifestObject['path']; readonly value: unknown }> {
  if (!isMapping(value) || !isList(value)) {
    yield { path, value }
    return
  }
  // The API server omits apiVersion and kind from the items of a typed list, such as a PodList.
  const kind = String(value.kind).slice(0, -'List'.length)
  for (const [index, item] of ((value.items ?? []) as readonly unknown[]).entries()) {
    const isUntyped = isMapping(item) && !item.kind && kind !== ''
    const typed = isUntyped ? { ...item, apiVersion: item.apiVersion || value.apiVersion, kind } : item
    yield* listItems(typed, [...path, 'items', index])
  }
}

export function asKubeObject(value: unknown): KubeObject | null {
  const hasTypeMeta =
    isMapping(value) &&
    [value.apiVersion, value.kind].every(field => typeof field === 'string' && field !== '')
  return hasTypeMeta ? (value as KubeObject) : null
}
