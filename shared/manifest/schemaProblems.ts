import type { SchemaSet } from '#shared/diff/index.ts'
import { readText } from './parse.ts'
import { type ManifestProblem, ProblemList } from './problems.ts'
import { schemaRoot } from './schema.ts'
import { SchemaCheck } from './schemaCheck.ts'

/**
 * What a document has that the schema of its kind does not take, at its place in the text: types,
 * unknown and missing fields, choices, patterns and bounds. The server has the last word.
 * @param isPartial what is missing is no problem: the text is applied to, or is a patch of, what has it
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

/** An empty list that collects the problems of one document. */
export function problemsIn(text: string, document: number): ProblemList {
  const problems = new ProblemList(readText(text).lines)
  problems.document = document
  return problems
}
