import type { SchemaSet } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ManifestProblem } from '#shared/manifest/problems.ts'
import { problemsIn } from '#shared/manifest/schemaProblems.ts'
import { describeIssue } from '#shared/policy/authoring/issues.ts'
import { checkExpressions, type ExpressionIssue, expressionGroups } from '#shared/policy/playground/index.ts'
import { nearestName } from '#shared/text/index.ts'
import { type CompletionSources, suggestionsFor } from './completion.ts'
import { documentPlaces, type ExpressionPlace, issueRange } from './places.ts'
import { type CelScope, type CelSetup, type KindName, matchedKinds } from './targets.ts'

/** Undefined while the schema is loading, and null if there is none. */
type SchemaLookup = (kind: KindName) => SchemaSet | null | undefined

/** Returns the CEL errors in one document, with their source ranges. */
export function celProblems(
  text: string,
  document: number,
  object: KubeObject,
  setup: CelSetup,
  schemaOf: SchemaLookup,
): { readonly problems: readonly ManifestProblem[]; readonly scopes: readonly CelScope[] } {
  const groups = expressionGroups(object)
  if (groups.length === 0) return { problems: [], scopes: [] }
  const places = documentPlaces(text, document)
  const problems = problemsIn(text, document)
  const scopes = groups.map(group => {
    const { prefix, paramKind, texts } = group
    const { kinds, skipped } = matchedKinds(group.rules, setup.resources)
    const typed = kinds.flatMap(name => {
      const schema = schemaOf(name)
      return schema ? [{ kind: name.kind, schema }] : []
    })
    const params = (paramKind && schemaOf(paramKind)) ?? null
    const variables = texts.flatMap(({ name }) => name ?? [])
    const own = places.filter(({ field }) => field.startsWith(prefix))
    for (const issue of checkExpressions(group, { minor: setup.minor, kinds: typed, params })) {
      const place = own.find(({ field }) => field === issue.field) ?? own[0]
      if (place === undefined) continue
      const schema = (typed.find(({ kind }) => issue.kinds?.includes(kind)) ?? typed[0])?.schema ?? null
      const isForAll = issue.kinds === null || typed.every(({ kind }) => issue.kinds?.includes(kind))
      const { message, range, fix } = explainIssue(issue, place, { functions: [], schema, params, variables })
      const prefixed = isForAll ? message : `${issue.kinds?.join(', ')}: ${message}`
      problems.add(issue.kinds === null ? 'error' : 'warning', prefixed, range, fix)
    }
    const withoutSchema = [...kinds, ...(paramKind ? [paramKind] : [])].filter(
      name => schemaOf(name) === null,
    )
    const unchecked = [...skipped, ...withoutSchema.map(({ kind }) => kind)]
    const reader = own.find(({ source }) => /\b(?:object|oldObject|params)\b/.test(source))
    if (unchecked.length > 0 && reader !== undefined)
      problems.add(
        'note',
        `Fields are not type-checked for ${unchecked.join(', ')}. Type checking needs a resource that is named in full and has a schema in this cluster.`,
        { from: reader.start - 1, to: reader.start },
      )
    return { document, prefix, kinds, paramKind, variables }
  })
  return { problems: problems.all(), scopes }
}

function explainIssue(
  { message: original, at, field }: ExpressionIssue,
  place: ExpressionPlace,
  sources: CompletionSources,
): {
  readonly message: string
  readonly range: { from: number; to: number }
  readonly fix?: ManifestProblem['fix']
} {
  // An expression written as a YAML alias has no location of its own.
  if (field !== place.field)
    return { message: `${field}: ${original}`, range: { from: place.start, to: place.end } }
  const message = describeIssue(original, place.source)
  const name = /^(?:undefined field|undeclared reference to) '(\w+)'/.exec(original)?.[1]
  const offset = name === undefined ? -1 : nameOffset(place.source, name, at)
  if (name === undefined || offset < 0) {
    const { start, end } = at < 0 ? { start: place.at(0), end: place.end } : issueRange(place, at)
    return { message, range: { from: start, to: end } }
  }
  const range = { from: place.at(offset), to: place.at(offset + name.length - 1) + 1 }
  const options = suggestionsFor(place.source.slice(0, offset), sources)?.options ?? []
  const nearest = nearestName(
    name,
    options.map(({ label }) => label),
  )
  if (nearest === null) return { message, range }
  const fix = { title: `Change to ${nearest}`, edits: [{ ...range, insert: nearest }] }
  return { message: `${message}. Did you mean ${nearest}?`, range, fix }
}

/** The checker points at a name, at the dot before it, or at the parenthesis of a call or of `has()`. */
function nameOffset(source: string, name: string, at: number): number {
  if (source[at] === '(' && source.endsWith(name, at)) return at - name.length
  const found = source.slice(Math.max(0, at)).search(new RegExp(`\\b${name}\\b`))
  return found < 0 ? -1 : Math.max(0, at) + found
}
