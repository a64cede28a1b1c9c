import { findCelProblems } from '#renderer/components/cel/problems.ts'
import type { CelEditorContext, CelScope, KindRef } from '#renderer/components/cel/targets.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { parseManifest, parsePatch } from '#shared/manifest/parse.ts'
import type { ManifestProblem } from '#shared/manifest/problems.ts'
import { schemaProblems } from '#shared/manifest/schemaProblems.ts'
import { schemaKey } from './schemaKey.ts'

/** A `partial` manifest may omit required fields. A `patch` need not be a Kubernetes object. */
export type ValidationMode = 'full' | 'partial' | 'patch'

export interface ValidationResult {
  readonly problems: readonly ManifestProblem[]
  /** The kinds whose schemas are needed. */
  readonly kinds: readonly { readonly apiVersion: string; readonly kind: string }[]
  readonly scopes: readonly CelScope[]
}

/** Checks syntax, then validates against the loaded schemas. */
export function validateManifest(
  text: string,
  schemas: ReadonlyMap<string, SchemaSet | null>,
  mode: ValidationMode,
  cel: CelEditorContext | null,
): ValidationResult {
  if (mode === 'patch') return { problems: parsePatch(text).problems, kinds: [], scopes: [] }
  const isPartial = mode === 'partial'
  const { documents, problems } = parseManifest(text)
  const allProblems = [...problems]
  const kinds = new Map<string, KindRef>()
  const scopes: CelScope[] = []
  const getSchema = ({ apiVersion, kind }: KindRef): SchemaSet | null | undefined => {
    const key = schemaKey(apiVersion, kind)
    kinds.set(key, { apiVersion, kind })
    return schemas.get(key)
  }
  for (const { index, object } of documents) {
    if (object === null) continue
    const schema = getSchema(object)
    if (schema) allProblems.push(...schemaProblems(text, index, schema, { isPartial }))
    if (cel === null) continue
    const celResult = findCelProblems(text, index, object, cel, getSchema)
    allProblems.push(...celResult.problems)
    scopes.push(...celResult.scopes)
  }
  return { problems: deduplicate(allProblems), kinds: [...kinds.values()], scopes }
}

const severityRank = { error: 0, warning: 1, note: 2 } as const

/** Keeps only the most severe problem at each offset, since the others restate it. */
function deduplicate(problems: readonly ManifestProblem[]): readonly ManifestProblem[] {
  const sorted = problems.toSorted(
    (a, b) => a.from - b.from || severityRank[a.severity] - severityRank[b.severity],
  )
  return sorted.filter(({ from }, index) => from !== sorted[index - 1]?.from)
}
