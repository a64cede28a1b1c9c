import type { SchemaSet } from '#shared/diff/index.ts'
import { readText } from './parse.ts'
import { type ManifestProblem, ProblemList } from './problems.ts'
import { schemaRoot } from './schema.ts'
import { SchemaCheck } from './schemaCheck.ts'

/**
 * Validates a document against its schema: types, unknown and missing fields, enums, patterns and bounds. The
 * API server's validation remains authoritative.
 * @param isPartial skips required fields, for an apply or patch to an existing object
 */
export function schemaProblems(
  text: string,
  document: number,
  schema: SchemaSet,
  { isPartial = false }: { readonly isPartial?: boolean } = {},
): readonly ManifestProblem[] {
  const tree = readText(text).trees[document]
  const place = schemaRoot(schema)
  if (tree === undefined || tree.root === null || tree.isBroken || place === null) return []
  const problems = problemsIn(text, document)
  new SchemaCheck(problems, isPartial).check(tree.root, place, '')
  return problems.all()
}

export function problemsIn(text: string, document: number): ProblemList {
  const problems = new ProblemList(readText(text).lines)
  problems.document = document
  return problems
}
