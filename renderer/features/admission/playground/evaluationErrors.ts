import type { EvaluatedExpression, KindSchema } from '#shared/ipc/index.ts'
import { at, fieldsOf } from '#shared/kube/index.ts'
import { nearestName } from '#shared/text/index.ts'

/** Strips the "expression '…' resulted in error" prefix from a message. */
export function stripErrorPrefix(message: string): string {
  return /^expression '.*' resulted in error: (.+)$/s.exec(message)?.[1] ?? message
}

/** Formats an evaluation error, adding a field suggestion or the operand types if available. */
export function formatEvaluationError(
  rawMessage: string,
  expression: Pick<EvaluatedExpression, 'source' | 'parts'>,
  schema: KindSchema | null,
): string {
  const message = stripErrorPrefix(rawMessage)
  const key = /no such key: (\w+)/.exec(message)?.[1]
  if (key !== undefined) {
    const suggestion = schema === null ? null : nearestName(key, fieldNames(schema))
    return suggestion === null ? message : `${message}. Did you mean ${suggestion}?`
  }
  if (message !== 'no such overload') return message
  const operands = describeOperandTypes(message, expression)
  return operands === null ? message : `${message}: ${operands}`
}

/** The operand types of the innermost failing subexpression, such as `string + int`. Null if unknown. */
function describeOperandTypes(
  message: string,
  { source, parts }: Pick<EvaluatedExpression, 'source' | 'parts'>,
): string | null {
  const failing = parts
    .filter(({ text }) => text === message)
    .toSorted((a, b) => a.end - a.start - (b.end - b.start))[0]
  if (failing === undefined) return null
  const descendants = parts.filter(
    part => part !== failing && part.start >= failing.start && part.end <= failing.end,
  )
  const [left, right] = descendants
    .filter(
      part =>
        !descendants.some(other => other !== part && other.start <= part.start && other.end >= part.end),
    )
    .toSorted((a, b) => a.start - b.start)
  if (left === undefined || right === undefined) return null
  const operator = source.slice(left.end, right.start).replace(/[()\s]/g, '')
  const types = [inferType(left.text), inferType(right.text)]
  if (types.includes(null) || !/^[^\w\s]{1,2}$/.test(operator)) return null
  return `${types[0]} ${operator} ${types[1]}`
}

/** Infers a value's CEL type from its literal text. */
function inferType(text: string): string | null {
  if (/^["']/.test(text)) return 'string'
  if (text === 'true' || text === 'false') return 'bool'
  if (text === 'null') return 'null'
  if (/^-?\d+$/.test(text)) return 'int'
  if (/^\d+u$/.test(text)) return 'uint'
  if (/^-?\d+\.\d+/.test(text)) return 'double'
  if (text.startsWith('[')) return 'list'
  return text.startsWith('{') ? 'map' : null
}

function fieldNames({ schemas }: KindSchema): ReadonlySet<string> {
  return new Set(Object.values(schemas).flatMap(schema => Object.keys(fieldsOf(at(schema, 'properties')))))
}
