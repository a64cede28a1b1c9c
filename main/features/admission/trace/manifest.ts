import type { AppErrorBody } from '#shared/errors/index.ts'
import { findKindCaseError } from '#shared/kinds/index.ts'
import type { Fields } from '#shared/kube/index.ts'
import { readObjects } from '#shared/manifest/objects.ts'

/** An object and the 1-based line on which it starts. */
export interface ManifestObject {
  readonly object: Fields
  readonly line: number
}

/** Why a manifest is invalid. Lines and columns start at 1. */
export interface ManifestError {
  readonly error: AppErrorBody
  readonly line?: number
  readonly column?: number
  /** The invalid field, e.g. `metadata.namespace`. */
  readonly field?: string
}

export type ManifestResult =
  | { readonly type: 'objects'; readonly objects: readonly ManifestObject[] }
  | { readonly type: 'invalid'; readonly problem: ManifestError }

/** Parses a manifest into its objects, or an error with its position. */
export function readManifest(text: string): ManifestResult {
  const result = readObjects(text)
  for (const { object, line } of result.ok ? result.objects : []) {
    const error = findKindCaseError(object)
    if (error !== undefined) return invalidManifest(error, line)
  }
  if (result.ok)
    return { type: 'objects', objects: result.objects.map(({ object, line }) => ({ object, line })) }
  const { message, line, column } = result
  return { type: 'invalid', problem: { error: { kind: 'invalid', message }, line, column } }
}

/** The only object of a manifest. Zero or several objects are an error. */
export function getSingleObject(
  manifest: ManifestResult,
): ({ readonly type: 'object' } & ManifestObject) | Extract<ManifestResult, { type: 'invalid' }> {
  if (manifest.type === 'invalid') return manifest
  const [first, second] = manifest.objects
  if (first === undefined) return invalidManifest('The input contains no object.')
  if (second !== undefined)
    return invalidManifest(
      `The input contains ${manifest.objects.length} objects, but a request needs exactly one.`,
      second.line,
    )
  return { type: 'object', ...first }
}

export function invalidManifest(
  message: string,
  line?: number,
): Extract<ManifestResult, { type: 'invalid' }> {
  const position = line === undefined ? {} : { line, column: 1 }
  return { type: 'invalid', problem: { error: { kind: 'invalid', message }, ...position } }
}
