import type { SchemaSet } from '#shared/diff/index.ts'
import { parseTextCached } from './parse.ts'
import { type ManifestProblem, ProblemList } from './problems.ts'
import { schemaRoot } from './schema.ts'
import { SchemaChecker } from './schemaChecker.ts'

/**
 * Validates a document against its schema: types, unknown and missing fields, enums, patterns and bounds. The
 * API server's validation remains authoritative.
 * @param isPartial skips required fields, for an apply or patch to an existing object
 */
export function schemaProblems(
  text: string,
  documentIndex: number,
  schema: SchemaSet,
  { isPartial = false }: { readonly isPartial?: boolean } = {},
): readonly ManifestProblem[] {
  const tree = parseTextCached(text).trees[documentIndex]
  const rootSchema = schemaRoot(schema)
  if (tree === undefined || tree.root === null || tree.hasParseError || rootSchema === null) return []
  const problems = createProblemList(text)
  new SchemaChecker(problems, isPartial).check(tree.root, rootSchema, '')
  return problems.getAll()
}

export function createProblemList(text: string): ProblemList {
  return new ProblemList(parseTextCached(text).lines)
}
