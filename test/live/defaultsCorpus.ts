import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { sampleObjects } from '#main/offline/sample/index.ts'
import { isBuiltIn } from '#shared/apiserver/defaults/decode.ts'
import { sharedFolder } from '../support/sharedFolder.ts'
import { type DefaultsQuery, toGroupVersionKind } from './defaultsOracle.ts'

/** Manifests from public projects, stored outside the repository. */
const corpusDir = join(sharedFolder, 'corpus')
export const hasCorpus = existsSync(corpusDir)

function toQueries(object: unknown): readonly DefaultsQuery[] {
  if (typeof object !== 'object' || object === null) return []
  const { apiVersion, kind, items } = object as Record<string, unknown>
  if (kind === 'List' && Array.isArray(items)) return items.flatMap(toQueries)
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return []
  return isBuiltIn(toGroupVersionKind({ apiVersion, kind })) ? [{ apiVersion, kind, object }] : []
}

/** All objects of built-in kinds in the corpus. */
export function corpusQueries(): readonly DefaultsQuery[] {
  return readdirSync(corpusDir, { recursive: true, encoding: 'utf8' })
    .filter(file => /\.ya?ml$/.test(file))
    .flatMap(file => {
      const documents = parseAllDocuments(readFileSync(join(corpusDir, file), 'utf8'), { uniqueKeys: false })
      return documents.flatMap(document =>
        'toJS' in document && document.errors.length === 0 ? toQueries(document.toJS()) : [],
      )
    })
}

/** All objects of built-in kinds in the sample cluster. */
export function sampleQueries(): readonly DefaultsQuery[] {
  return sampleObjects(Date.UTC(2026, 0, 1)).flatMap(object => toQueries(JSON.parse(JSON.stringify(object))))
}
