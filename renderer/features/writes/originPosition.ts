import type { BreakOrigin } from '#shared/ipc/index.ts'
import { isMapping } from '#shared/kube/index.ts'
import { expandLists, type ManifestObject } from '#shared/manifest/lists.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { findPathRange, type PathRange } from '#shared/manifest/pathRange.ts'

/** Parsing a longer text would block the window. */
const maxTextLength = 2_000_000

/**
 * Finds the changed field in a draft, or the field's nearest parent that exists.
 * @param isPatch whether the text is a patch of one object, which need not name that object
 * @returns null if the draft does not contain the object
 */
export function findOriginPosition(text: string, origin: BreakOrigin, isPatch: boolean): PathRange | null {
  if (text.length > maxTextLength) return null
  const root = isPatch ? findPatch(text) : findObject(text, origin)
  if (root === undefined) return null
  for (let length = origin.path.length; length >= 0; length--) {
    const range = findPathRange(text, root.document, [...root.path, ...origin.path.slice(0, length)])
    if (range !== null) return range
  }
  return null
}

/** A JSON patch is a list of operations, which has no field paths. */
function findPatch(text: string): Omit<ManifestObject, 'object'> | undefined {
  const patch = parseManifest(text).documents.find(({ value }) => isMapping(value))
  return patch && { document: patch.index, path: [] }
}

function findObject(
  text: string,
  { object: { kind, namespace, name } }: BreakOrigin,
): ManifestObject | undefined {
  const candidates = expandLists(parseManifest(text).documents).filter(
    ({ object }) => object.kind === kind && object.metadata.name === name,
  )
  return (
    candidates.findLast(({ object }) => object.metadata.namespace === namespace) ??
    candidates.findLast(({ object }) => namespace === '' || !object.metadata.namespace)
  )
}
