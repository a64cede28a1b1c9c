import { tokenizeCel } from '#shared/admission/model/celTokens.ts'
import type { KindSchema, KnownFunction } from '#shared/ipc/index.ts'
import { at, type Fields, fieldsOf, isMapping, textAt } from '#shared/kube/index.ts'

/** The names and schemas available to an expression. */
export interface CompletionSources {
  readonly functions: readonly KnownFunction[]
  /** The schema of `object` and `oldObject`. Null if no kind is selected or the schema is not loaded. */
  readonly schema: KindSchema | null
  /** The schema of `params`. Null if the policy has no paramKind or the schema is not loaded. */
  readonly params: KindSchema | null
  /** Names of the policy's own variables. */
  readonly variables: readonly string[]
}

export interface Suggestion {
  readonly label: string
  readonly detail: string
  readonly info: string
  readonly kind: 'variable' | 'field' | 'function'
}

export interface Suggestions {
  /** The offset in the input where the completion starts. */
  readonly from: number
  readonly options: readonly Suggestion[]
}

/** The number of characters before the cursor to tokenize. */
const maxLookbehind = 4000

/** Returns completions, given the expression text up to the cursor. */
export function getCelSuggestions(text: string, sources: CompletionSources): Suggestions | null {
  const start = Math.max(0, text.length - maxLookbehind)
  const tokens = tokenizeCel(text.slice(start)).filter(({ type }) => type !== 'space' && type !== 'comment')
  const last = tokens.at(-1)
  if (last === undefined) return { from: text.length, options: suggestGlobals(sources, []) }
  // There is nothing to complete in a literal.
  if (last.type === 'string' || last.type === 'number') return null
  const isName = /^[A-Za-z_]/.test(last.text) && text.endsWith(last.text)
  const precedingTokens = isName ? tokens.slice(0, -1) : tokens
  const from = isName ? text.length - last.text.length : text.length
  const lexemes = precedingTokens.map(token => token.text)
  const withoutOptional = lexemes.at(-1) === '?' && lexemes.at(-2) === '.' ? lexemes.slice(0, -1) : lexemes
  if (withoutOptional.at(-1) !== '.') {
    const canStartOperand = isName || /[([{,!&|?:=<>+\-*/%]$/.test(text.trimEnd())
    return canStartOperand ? { from, options: suggestGlobals(sources, lexemes) } : null
  }
  const node = inferType(withoutOptional.slice(0, -1), sources, 0)
  return { from, options: suggestMembers(node, sources) }
}

type InferredType =
  | { readonly type: 'schema'; readonly schema: Fields; readonly kindSchema: KindSchema }
  | { readonly type: 'record'; readonly fields: ReadonlyMap<string, string> }
  | { readonly type: 'variables' }
  | { readonly type: 'unknown' }

const unknownType: InferredType = { type: 'unknown' }

const requestFields = new Map([
  ['kind', 'group, version, kind'],
  ['resource', 'group, version, resource'],
  ['subResource', 'string'],
  ['requestKind', 'group, version, kind'],
  ['requestResource', 'group, version, resource'],
  ['requestSubResource', 'string'],
  ['name', 'string'],
  ['namespace', 'string'],
  ['operation', 'string'],
  ['userInfo', 'username, uid, groups, extra'],
  ['dryRun', 'bool'],
  ['options', 'object'],
])
const nestedRequestFields: ReadonlyMap<string, readonly string[]> = new Map([
  ['kind', ['group', 'version', 'kind']],
  ['requestKind', ['group', 'version', 'kind']],
  ['resource', ['group', 'version', 'resource']],
  ['requestResource', ['group', 'version', 'resource']],
  ['userInfo', ['username', 'uid', 'groups', 'extra']],
])
const namespaceFields = new Map([
  ['metadata', 'object'],
  ['spec', 'object'],
  ['status', 'object'],
])
const globalVariables: ReadonlyMap<string, string> = new Map([
  ['object', 'the incoming object; null on DELETE'],
  ['oldObject', 'the existing object; null on CREATE'],
  ['request', 'request attributes, such as operation, kind and user'],
  ['params', 'the binding’s parameter object'],
  ['namespaceObject', 'the object’s Namespace'],
  ['variables', 'the policy’s variables'],
  ['authorizer', 'checks the user’s permissions'],
])

function suggestGlobals({ functions }: CompletionSources, lexemes: readonly string[]): readonly Suggestion[] {
  const loopVariables = findLoopVariables(lexemes).map(
    ({ name }): Suggestion => ({ label: name, detail: 'item', info: '', kind: 'variable' }),
  )
  const variables = [...globalVariables].map(
    ([label, info]): Suggestion => ({ label, detail: '', info, kind: 'variable' }),
  )
  return [...loopVariables, ...variables, ...functions.filter(({ isMember }) => !isMember).map(toSuggestion)]
}

function toSuggestion({ name, signature }: KnownFunction): Suggestion {
  return { label: name, detail: signature, info: '', kind: 'function' }
}

/** Returns the variables of unclosed macros, innermost last, with the tokens before each macro call. */
function findLoopVariables(
  lexemes: readonly string[],
): readonly { readonly name: string; readonly list: readonly string[] }[] {
  const variables: { readonly name: string; readonly list: readonly string[] }[] = []
  const scopeStarts: (number | null)[] = []
  for (const [index, lexeme] of lexemes.entries()) {
    if (lexeme === '(') {
      const isLoop =
        lexemes[index - 2] === '.' && loopMacros.has(lexemes[index - 1] ?? '') && lexemes[index + 2] === ','
      const name = lexemes[index + 1] ?? ''
      scopeStarts.push(isLoop ? variables.length : null)
      if (isLoop && /^[A-Za-z_]\w*$/.test(name)) variables.push({ name, list: lexemes.slice(0, index - 2) })
    } else if (lexeme === ')') {
      const scopeStart = scopeStarts.pop()
      if (typeof scopeStart === 'number') variables.length = scopeStart
    }
  }
  return variables
}

const loopMacros = new Set(['all', 'exists', 'exists_one', 'existsOne', 'map', 'filter'])
const maxDepth = 8

/** Infers the type of the longest path at the end of the tokens. */
function inferType(lexemes: readonly string[], sources: CompletionSources, depth: number): InferredType {
  if (depth > maxDepth) return unknownType
  const [path, start] = parseTrailingPath(lexemes)
  const [root, ...segments] = path
  if (root === undefined) return unknownType
  const loop = findLoopVariables(lexemes.slice(0, start)).findLast(({ name }) => name === root)
  let node =
    loop === undefined
      ? resolveVariable(root, sources)
      : resolveItem(inferType(loop.list, sources, depth + 1))
  for (const segment of segments) node = segment === '[]' ? resolveItem(node) : resolveField(node, segment)
  return node
}

/** Parses a trailing `a.b[0].c` into `a`, `b`, `[]`, `c`, and returns the index of its first token. */
function parseTrailingPath(lexemes: readonly string[]): readonly [path: readonly string[], start: number] {
  const path: string[] = []
  let index = lexemes.length - 1
  while (index >= 0) {
    if (lexemes[index] === ']') {
      let depth = 0
      for (; index >= 0; index--) {
        if (lexemes[index] === ']') depth++
        if (lexemes[index] === '[' && --depth === 0) break
      }
      path.unshift('[]')
      index--
      continue
    }
    const lexeme = lexemes[index] ?? ''
    if (!/^[A-Za-z_]\w*$/.test(lexeme)) return [[], index + 1]
    path.unshift(lexeme)
    const isOptional = lexemes[index - 1] === '?' && lexemes[index - 2] === '.'
    if (lexemes[index - 1] !== '.' && !isOptional) return [path, index]
    index -= isOptional ? 3 : 2
  }
  return [[], 0]
}

function resolveVariable(name: string, { schema, params }: CompletionSources): InferredType {
  if (name === 'request') return { type: 'record', fields: requestFields }
  if (name === 'variables') return { type: 'variables' }
  if (name === 'namespaceObject') return { type: 'record', fields: namespaceFields }
  if (name === 'params') return resolveRoot(params)
  return name === 'object' || name === 'oldObject' ? resolveRoot(schema) : unknownType
}

function resolveRoot(kindSchema: KindSchema | null): InferredType {
  if (kindSchema === null) return unknownType
  return resolveSchema(at(kindSchema.schemas, kindSchema.root), kindSchema)
}

function resolveSchema(node: unknown, kindSchema: KindSchema): InferredType {
  let target = node
  for (let hops = 0; hops < 5 && isMapping(target); hops++) {
    const [first] = Array.isArray(target.allOf) ? target.allOf : []
    const ref = isMapping(first) ? first.$ref : target.$ref
    if (typeof ref !== 'string') break
    target = at(kindSchema.schemas, ref.slice(ref.lastIndexOf('/') + 1))
  }
  return isMapping(target) ? { type: 'schema', schema: target, kindSchema } : unknownType
}

function resolveField(node: InferredType, name: string): InferredType {
  if (node.type === 'record') {
    const fields = nestedRequestFields.get(name)
    if (fields === undefined) return unknownType
    return { type: 'record', fields: new Map(fields.map(field => [field, 'string'])) }
  }
  if (node.type !== 'schema') return unknownType
  const { properties, additionalProperties } = node.schema
  if (isMapping(properties) && Object.hasOwn(properties, name))
    return resolveSchema(properties[name], node.kindSchema)
  return resolveSchema(additionalProperties, node.kindSchema)
}

function resolveItem(node: InferredType): InferredType {
  if (node.type !== 'schema') return unknownType
  return resolveSchema(node.schema.items ?? node.schema.additionalProperties, node.kindSchema)
}

function suggestMembers(node: InferredType, sources: CompletionSources): readonly Suggestion[] {
  const field = (label: string, detail: string, info = ''): Suggestion => ({
    label,
    detail,
    info,
    kind: 'field',
  })
  const suggestMethods = (type: string | null) =>
    sources.functions
      .filter(fn => fn.isMember && (type === null || acceptsReceiver(fn, type)))
      .map(toSuggestion)
  switch (node.type) {
    case 'record':
      return [...node.fields].map(([name, detail]) => field(name, detail))
    case 'variables':
      return sources.variables.map(name => field(name, ''))
    case 'unknown':
      return suggestMethods(null)
    case 'schema': {
      const fields = Object.entries(fieldsOf(node.schema.properties)).map(([name, schema]) =>
        field(name, formatType(schema, node.kindSchema), getDescription(schema)),
      )
      return [...fields, ...suggestMethods(toCelType(node.schema))]
    }
  }
}

function formatType(schema: unknown, kindSchema: KindSchema): string {
  const node = resolveSchema(schema, kindSchema)
  if (node.type !== 'schema') return ''
  const { type, format } = node.schema
  return typeof type === 'string' ? (typeof format === 'string' ? `${type} (${format})` : type) : ''
}

function getDescription(schema: unknown): string {
  return textAt(schema, 'description').slice(0, 400)
}

/** Returns the base type name used in CEL signatures, or null for a dynamic type. */
function toCelType(schema: Fields): string | null {
  const { type, properties } = schema
  if (schema['x-kubernetes-int-or-string'] === true) return null
  const names = new Map([
    ['string', 'string'],
    ['integer', 'int'],
    ['number', 'double'],
    ['boolean', 'bool'],
    ['array', 'list'],
    ['object', 'map'],
  ])
  if (typeof type === 'string') return names.get(type) ?? null
  return isMapping(properties) ? 'map' : null
}

/** `dyn` and type parameters accept any receiver. */
function acceptsReceiver({ receivers }: KnownFunction, type: string): boolean {
  return receivers.some(
    receiver => receiver === 'dyn' || /^[A-Z]$/.test(receiver) || receiver.split('(')[0] === type,
  )
}
