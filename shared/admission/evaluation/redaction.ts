import {
  type CompiledExpression,
  childrenOf,
  describeValue,
  type Expr,
  isError,
  type Result,
  UintValue,
  type Value,
} from '#shared/cel/index.ts'
import type { AdmissionInput } from '#shared/cel/kubernetes/index.ts'
import { fieldsOf } from '#shared/kube/index.ts'

/** Formats an expression's values, redacting anything derived from a Secret. */
export interface ValueFormatter {
  /** Formats the value of a subexpression. */
  formatValue(value: Result, expr: Expr): string
  /** Formats the value of the whole expression. */
  formatResult(value: Value): string
  /** Redacts an error message. */
  formatMessage(message: string): string
  /** Whether the expression's result may contain Secret data. */
  readonly isSensitive: boolean
}

/** Shown in parentheses after a subexpression. */
const hiddenLabel = 'hidden'
/** Replaces text derived from a Secret. */
export const hiddenText = '(hidden: may contain a Secret value)'
/** Numbers this short are shown, which covers every possible Secret size. */
const maxVisibleDigits = 7

const objectVariables = ['object', 'oldObject', 'params'] as const
/** Variables that cannot contain Secret data. */
const publicVariables = ['request', 'authorizer', 'namespaceObject']
/** Secret fields that are safe to show. */
const publicFields = new Set(['apiVersion', 'immutable', 'kind', 'type'])
const publicMetadata = new Set([
  'creationTimestamp',
  'deletionTimestamp',
  'finalizers',
  'generateName',
  'generation',
  'labels',
  'name',
  'namespace',
  'ownerReferences',
  'resourceVersion',
  'uid',
])

/**
 * If an expression reads a Secret's sensitive fields, the formatter hides every value that could leak them,
 * even in transformed form. Booleans and small numbers stay visible.
 */
export function createValueFormatter(input: AdmissionInput, compiled: CompiledExpression): ValueFormatter {
  const { expr, source } = compiled
  const secretVariables = objectVariables.filter(name => isSecretVariable(name, input))
  if (secretVariables.length === 0 || expr === undefined) return plainFormatter
  const publicNames = new Set([
    ...publicVariables,
    ...objectVariables.filter(name => !secretVariables.includes(name)),
  ])
  for (const name of findBoundNames(expr)) publicNames.delete(name)
  const isSensitive = readsSensitiveData(expr, publicNames, new Set(secretVariables))
  return {
    isSensitive,
    formatValue: (value, part) => {
      if (!readsSensitiveData(part, publicNames, new Set(secretVariables)))
        return plainFormatter.formatValue(value, part)
      return isError(value) ? redactMessage(value.message, source) : (formatSafeValue(value) ?? hiddenLabel)
    },
    formatResult: value =>
      isSensitive ? (formatSafeValue(value) ?? `(${hiddenLabel})`) : describeValue(value),
    formatMessage: message => (isSensitive ? redactMessage(message, source) : message),
  }
}

const plainFormatter: ValueFormatter = {
  isSensitive: false,
  formatValue: value => (isError(value) ? value.message : describeValue(value)),
  formatResult: describeValue,
  formatMessage: message => message,
}

function isSecretVariable(name: (typeof objectVariables)[number], input: AdmissionInput): boolean {
  const object = input[name]
  if (object === null) return false
  const { kind, apiVersion } = fieldsOf(object)
  if (kind === 'Secret' && (apiVersion === 'v1' || apiVersion === undefined)) return true
  const requestKind = input.request.kind
  return name !== 'params' && requestKind.group === '' && requestKind.kind === 'Secret'
}

/** Macro variables can shadow a public variable of the same name. */
function findBoundNames(expr: Expr): readonly string[] {
  const names: string[] = []
  const stack = [expr]
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (next.kind === 'comprehension') names.push(next.variable, next.secondVariable ?? '', next.accumulator)
    stack.push(...childrenOf(next))
  }
  return names
}

function readsSensitiveData(
  root: Expr,
  publicNames: ReadonlySet<string>,
  secretVariables: ReadonlySet<string>,
): boolean {
  const stack = [root]
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (next.kind === 'ident') {
      if (!publicNames.has(next.name)) return true
    } else if (!isPublicPath(next, secretVariables)) stack.push(...childrenOf(next))
  }
  return false
}

/** Whether the expression selects a safe Secret field, such as `object.metadata.name`. */
function isPublicPath(expr: Expr, secretVariables: ReadonlySet<string>): boolean {
  const fields: string[] = []
  let node = expr
  for (; node.kind === 'select'; node = node.operand) fields.unshift(node.field)
  if (node.kind !== 'ident' || !secretVariables.has(node.name)) return false
  const [first = '', second = ''] = fields
  return first === 'metadata' ? publicMetadata.has(second) : fields.length === 1 && publicFields.has(first)
}

/** Formats null, booleans and small numbers. Returns null for any other value. */
function formatSafeValue(value: Value): string | null {
  if (value === null || typeof value === 'boolean') return describeValue(value)
  if (typeof value !== 'number' && typeof value !== 'bigint' && !(value instanceof UintValue)) return null
  const text = describeValue(value)
  return (text.match(/\d/g) ?? []).length <= maxVisibleDigits ? text : null
}

/** Error messages that cannot contain evaluated data. */
const safeErrorPattern =
  /^(?:no such overload(?:: [^'"]*)?|(?:division|modulus) by zero|(?:unsigned )?integer overflow|index out of range: -?\d{1,7}|index -?\d{1,7} out of range|invalid substring range\. start: -?\d{1,7}, end: -?\d{1,7}|type conversion error from '[\w.]+' to '[\w.]+'|optional\.none\(\) dereference|operation cancelled: actual cost limit exceeded|unable to parse numeric part of quantity|quantities must match the regular expression '\S+')$/

function redactMessage(message: string, source: string): string {
  let rest = message
  let prefixes = ''
  for (;;) {
    const prefix = findSafePrefix(rest, source)
    if (prefix === '') break
    prefixes += prefix
    rest = rest.slice(prefix.length)
  }
  const key = /^no such key: (.+)$/s.exec(rest)?.[1]
  const isSafe = safeErrorPattern.test(rest) || (key !== undefined && appearsInSource(key, source))
  return prefixes + (isSafe ? rest : hiddenText)
}

function findSafePrefix(message: string, source: string): string {
  const expressionPrefix = `expression '${source}' resulted in error: `
  if (message.startsWith(expressionPrefix)) return expressionPrefix
  return (
    /^composited variable "[A-Za-z_][A-Za-z0-9_]*" fails to (?:evaluate|compile): /.exec(message)?.[0] ?? ''
  )
}

const appearsInSource = (key: string, source: string): boolean =>
  source.includes(`.${key}`) || source.includes(`'${key}'`) || source.includes(`"${key}"`)
