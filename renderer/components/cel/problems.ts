import type { SchemaSet } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ManifestProblem } from '#shared/manifest/problems.ts'
import { createProblemList } from '#shared/manifest/schemaProblems.ts'
import { describeIssue } from '#shared/policy/authoring/issues.ts'
import {
  checkExpressions,
  type ExpressionIssue,
  getExpressionGroups,
} from '#shared/policy/playground/index.ts'
import { nearestName } from '#shared/text/index.ts'
import { type CompletionSources, getCelSuggestions } from './completion.ts'
import { type ExpressionLocation, findDocumentExpressions, issueRange } from './locations.ts'
import { type CelEditorContext, type CelScope, findMatchingKinds, type KindRef } from './targets.ts'

/** Undefined while the schema is loading, and null if there is none. */
type SchemaLookup = (kind: KindRef) => SchemaSet | null | undefined

/** Returns the CEL problems in one YAML document, and the completion scope of each policy or webhook. */
export function findCelProblems(
  text: string,
  documentIndex: number,
  object: KubeObject,
  context: CelEditorContext,
  getSchema: SchemaLookup,
): { readonly problems: readonly ManifestProblem[]; readonly scopes: readonly CelScope[] } {
  const groups = getExpressionGroups(object)
  if (groups.length === 0) return { problems: [], scopes: [] }
  const locations = findDocumentExpressions(text, documentIndex)
  const problems = createProblemList(text)
  const scopes = groups.map(group => {
    const { prefix: pathPrefix, paramKind, texts: expressions } = group
    const { kinds, skipped } = findMatchingKinds(group.rules, context.resources)
    const typedKinds = kinds.flatMap(name => {
      const schema = getSchema(name)
      return schema ? [{ kind: name.kind, schema }] : []
    })
    const params = (paramKind && getSchema(paramKind)) ?? null
    const variables = expressions.flatMap(({ name }) => name ?? [])
    const groupLocations = locations.filter(({ field }) => field.startsWith(pathPrefix))
    for (const issue of checkExpressions(group, { minor: context.minor, kinds: typedKinds, params })) {
      const location = groupLocations.find(({ field }) => field === issue.field) ?? groupLocations[0]
      if (location === undefined) continue
      const schema =
        (typedKinds.find(({ kind }) => issue.kinds?.includes(kind)) ?? typedKinds[0])?.schema ?? null
      const appliesToAllKinds =
        issue.kinds === null || typedKinds.every(({ kind }) => issue.kinds?.includes(kind))
      const sources = { functions: [], schema, params, variables }
      const { message, range, fix } = explainIssue(issue, location, sources)
      const prefixed = appliesToAllKinds ? message : `${issue.kinds?.join(', ')}: ${message}`
      problems.add(issue.kinds === null ? 'error' : 'warning', prefixed, range, fix)
    }
    const withoutSchema = [...kinds, ...(paramKind ? [paramKind] : [])].filter(
      name => getSchema(name) === null,
    )
    const unchecked = [...skipped, ...withoutSchema.map(({ kind }) => kind)]
    const firstObjectUse = groupLocations.find(({ source }) => /\b(?:object|oldObject|params)\b/.test(source))
    if (unchecked.length > 0 && firstObjectUse !== undefined)
      problems.add(
        'note',
        `Fields are not type-checked for ${unchecked.join(', ')}. Type checking needs a resource that is named in full and has a schema in this cluster.`,
        { from: firstObjectUse.start - 1, to: firstObjectUse.start },
      )
    return { documentIndex, pathPrefix, kinds, paramKind, variables }
  })
  return { problems: problems.getAll(), scopes }
}

function explainIssue(
  { message: rawMessage, offset: issueOffset, field }: ExpressionIssue,
  location: ExpressionLocation,
  sources: CompletionSources,
): {
  readonly message: string
  readonly range: { from: number; to: number }
  readonly fix?: ManifestProblem['fix']
} {
  // An expression written as a YAML alias has no location of its own.
  if (field !== location.field)
    return { message: `${field}: ${rawMessage}`, range: { from: location.start, to: location.end } }
  const message = describeIssue(rawMessage, location.source)
  const name = /^(?:undefined field|undeclared reference to) '(\w+)'/.exec(rawMessage)?.[1]
  const offset = name === undefined ? -1 : findNameOffset(location.source, name, issueOffset)
  if (name === undefined || offset < 0) {
    const { start, end } =
      issueOffset < 0
        ? { start: location.toTextOffset(0), end: location.end }
        : issueRange(location, issueOffset)
    return { message, range: { from: start, to: end } }
  }
  const range = {
    from: location.toTextOffset(offset),
    to: location.toTextOffset(offset + name.length - 1) + 1,
  }
  const options = getCelSuggestions(location.source.slice(0, offset), sources)?.options ?? []
  const labels = options.map(({ label }) => label)
  const nearest = nearestName(name, labels)
  if (nearest === null) return { message, range }
  const fix = { title: `Change to ${nearest}`, edits: [{ ...range, insert: nearest }] }
  return { message: `${message}. Did you mean ${nearest}?`, range, fix }
}

/** Finds `name` near an error position, which may be the name, a dot or an opening parenthesis. */
function findNameOffset(source: string, name: string, position: number): number {
  if (source[position] === '(' && source.endsWith(name, position)) return position - name.length
  const index = source.slice(Math.max(0, position)).search(new RegExp(`\\b${name}\\b`))
  return index < 0 ? -1 : Math.max(0, position) + index
}
