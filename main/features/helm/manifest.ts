/** The YAML documents of a release's manifest or hooks. */

import { printYaml } from '#shared/diff/index.ts'
import { type AppError, appError } from '#shared/errors/index.ts'
import { at, fieldsOf, isMapping, type KubeObject, textAt } from '#shared/kube/index.ts'
import { LimitTracker } from '#shared/manifest/limits.ts'
import { listItems } from '#shared/manifest/lists.ts'
import { parsePatch } from '#shared/manifest/parse.ts'
import { findOversizedFile } from '#shared/manifest/syntax/stream.ts'
import { containsSecretData } from '#shared/secrets/index.ts'
import { formatLimit, releaseLimits } from './limits.ts'
import { maskObject } from './mask.ts'

export interface ManifestObjects {
  readonly objects: readonly KubeObject[]
  readonly invalidDocumentCount: number
}

/**
 * Each part keeps its separator, so joining the parts gives the original text.
 * @throws AppError if the documents together are too large to parse
 */
function splitDocuments(manifest: string): readonly string[] {
  const texts = manifest.split(/^(?=---(?:\s|$))/m, releaseLimits.documents + 1)
  if (texts.length > releaseLimits.documents) throw tooLargeError(formatLimit('documents'))
  if (findOversizedFile(texts.map(text => ({ text }))) !== undefined)
    throw tooLargeError(formatLimit('nodes'))
  return texts
}

function tooLargeError(limit: string): AppError {
  const message = `Cannot read the release: its manifest exceeds the limit of ${limit}. Read it with Helm instead.`
  return appError('invalid', message, 'LimitExceeded')
}

/** Null for invalid YAML or a document without a kind. As in Helm, the last of two duplicate keys wins. */
function parseDocument(text: string, budget: LimitTracker): readonly unknown[] | null {
  const values = parsePatch(text, budget).documents.map(({ value }) => value)
  if (budget.isExceeded)
    throw tooLargeError(`${formatLimit('nodes')} or ${formatLimit('characters')} after alias expansion`)
  // Without a separator, a Secret merges into the next object, and its data would not be masked.
  if (/^kind:\s*["']?Secret\b/m.test(text) && !values.some(value => textAt(value, 'kind') === 'Secret'))
    return null
  const hasKinds = values.every(value => value === null || textAt(value, 'kind') !== '')
  return hasKinds ? values.filter(isMapping) : null
}

function isKubeObject(value: unknown): value is KubeObject {
  return [['apiVersion'], ['kind'], ['metadata', 'name']].every(path => textAt(value, ...path) !== '')
}

/** A hook can have a `generateName` instead of a name. */
function withName(value: unknown): unknown {
  const name = textAt(value, 'metadata', 'name') || textAt(value, 'metadata', 'generateName')
  return { ...fieldsOf(value), metadata: { ...fieldsOf(at(value, 'metadata')), name } }
}

export function parseManifestObjects(manifest: string): ManifestObjects {
  const objects: KubeObject[] = []
  const budget = new LimitTracker()
  let invalidDocumentCount = 0
  for (const text of splitDocuments(manifest)) {
    const items = parseDocument(text, budget)?.flatMap(root =>
      [...listItems(root)].map(({ value }) => withName(value)),
    )
    if (items === undefined || !items.every(isKubeObject)) invalidDocumentCount++
    for (const item of items ?? []) if (isKubeObject(item)) objects.push(item)
  }
  return { objects, invalidDocumentCount }
}

/** Documents without a Secret keep their exact text. An invalid document could hold a Secret, so it is hidden. */
export function maskManifest(manifest: string): string {
  const budget = new LimitTracker()
  return splitDocuments(manifest)
    .map(text => {
      const values = parseDocument(text, budget)
      // A Secret without data can still have some in a comment, or under a duplicate key.
      const hasSecret = containsSecretData(values) || /"kind":"Secret(List)?"/.test(JSON.stringify(values))
      if (values !== null && !hasSecret) return text
      const header = /^---\n# Source: .*\n/.exec(text)?.[0] ?? '---\n'
      if (values === null) return `${header}# This document is hidden because it is not a valid manifest.\n`
      return header + values.map(value => printYaml(maskObject(value))).join('---\n')
    })
    .join('')
}
