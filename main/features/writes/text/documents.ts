import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { isMapping, type ObjectMeta } from '#shared/kube/index.ts'
import { expandLists, type ManifestObject } from '#shared/manifest/lists.ts'
import { parseManifest, parsePatch } from '#shared/manifest/parse.ts'
import { rangeOf } from '#shared/manifest/place.ts'
import type { ManifestProblem } from '#shared/manifest/problems.ts'

export interface PlacedObject extends Pick<ManifestObject, 'document' | 'path' | 'object'> {
  readonly line: number
  readonly column: number
}

export interface ReadDocuments {
  readonly objects: readonly PlacedObject[]
  readonly problems: readonly ManifestProblem[]
  /** The raw value of each document, including non-objects such as patches. */
  readonly values: readonly unknown[]
  readonly nodeCount: number
}

export function readDocuments(text: string, isPatch = false): ReadDocuments {
  const { documents, problems, nodeCount } = (isPatch ? parsePatch : parseManifest)(text)
  const objects = expandLists(documents).map(({ document, path, object }) => {
    const place = rangeOf(text, document, path)
    const metadata = (isMapping(object.metadata) ? object.metadata : {}) as ObjectMeta
    return {
      document,
      path,
      object: { ...object, metadata },
      line: place?.line ?? 1,
      column: place?.column ?? 1,
    }
  })
  return {
    objects,
    problems,
    nodeCount,
    values: documents.filter(each => !each.isEmpty).map(({ value }) => value),
  }
}

/** @throws AppError `invalid` if the manifest is empty or has errors, with the first error's position */
export function refuseUnreadable({ problems, objects, values }: ReadDocuments): void {
  const errors = problems.filter(({ severity }) => severity === 'error')
  const [first] = errors
  if (first !== undefined) throw new AppError(unreadable(first, errors.length))
  if (objects.length === 0 && values.length === 0)
    throw new AppError({ kind: 'invalid', reason: 'NoObjects', message: 'The manifest contains no objects.' })
}

function unreadable({ line, column, message }: ManifestProblem, count: number): AppErrorBody {
  const more = count > 1 ? ` (${count - 1} more ${count === 2 ? 'error' : 'errors'})` : ''
  return {
    kind: 'invalid',
    reason: 'UnreadableText',
    message: `Line ${line}, column ${column}: ${message}${more}`,
  }
}

/** Finds the source position of a server field path such as `spec.template.spec.containers[0].image`. */
export function placeOfServerField(
  text: string,
  document: number,
  path: readonly (string | number)[],
  field: string,
): { readonly line: number; readonly column: number } | null {
  const steps = [...field.matchAll(/\[(\d+)\]|\["?([^\]"]+)"?\]|([^.[\]]+)/g)].map(([, index, key, name]) =>
    index === undefined ? (key ?? name ?? '') : Number(index),
  )
  for (let length = steps.length; length > 0; length--) {
    const place = rangeOf(text, document, [...path, ...steps.slice(0, length)])
    if (place !== null) return { line: place.line, column: place.column }
  }
  return null
}
