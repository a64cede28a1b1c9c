import { AppError, type AppErrorBody, appError } from '#shared/errors/index.ts'
import { isMapping, type ObjectMeta } from '#shared/kube/index.ts'
import { expandLists, type ManifestObject } from '#shared/manifest/lists.ts'
import { parseManifest, parsePatch } from '#shared/manifest/parse.ts'
import { findPathRange } from '#shared/manifest/pathRange.ts'
import type { ManifestProblem } from '#shared/manifest/problems.ts'

export interface LocatedObject extends Pick<ManifestObject, 'document' | 'path' | 'object'> {
  readonly line: number
  readonly column: number
}

export interface ParsedDocuments {
  readonly objects: readonly LocatedObject[]
  readonly problems: readonly ManifestProblem[]
  /** The raw value of each document, including non-objects such as patches. */
  readonly values: readonly unknown[]
  readonly nodeCount: number
}

export function readDocuments(text: string, isPatch = false): ParsedDocuments {
  const { documents, problems, nodeCount } = (isPatch ? parsePatch : parseManifest)(text)
  const objects = expandLists(documents).map(({ document, path, object }) => {
    const { line = 1, column = 1 } = findPathRange(text, document, path) ?? {}
    const metadata = (isMapping(object.metadata) ? object.metadata : {}) as ObjectMeta
    return { document, path, object: { ...object, metadata }, line, column }
  })
  const values = documents.filter(document => !document.isEmpty).map(({ value }) => value)
  return { objects, problems, nodeCount, values }
}

/** @throws AppError `invalid` if the manifest is empty or has errors, with the first error's position */
export function assertValidDocuments({ problems, objects, values }: ParsedDocuments): void {
  const errors = problems.filter(({ severity }) => severity === 'error')
  const [first] = errors
  if (first !== undefined) throw new AppError(toParseError(first, errors.length))
  if (objects.length === 0 && values.length === 0)
    throw appError('invalid', 'The manifest contains no objects.', 'NoObjects')
}

function toParseError({ line, column, message }: ManifestProblem, count: number): AppErrorBody {
  const suffix = count > 1 ? ` (${count - 1} more ${count === 2 ? 'error' : 'errors'})` : ''
  return {
    kind: 'invalid',
    reason: 'UnreadableText',
    message: `Line ${line}, column ${column}: ${message}${suffix}`,
  }
}
