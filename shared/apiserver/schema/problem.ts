import { formatGoNumber, joinErrors, toGoJson } from '#shared/apiserver/go/index.ts'
import type { StatusCause, TraceStatus } from '#shared/apiserver/request/types.ts'
import { quoteGo } from '#shared/text/index.ts'

/** How the API server handles unknown fields. */
export type FieldValidation = 'Strict' | 'Warn' | 'Ignore'

/** The `reason` of a status cause. */
export type ProblemReason = keyof typeof reasonLabels

export interface FieldProblem {
  /**
   * `decode` fails with 400. `strict` is an unknown field, which is a 400 under Strict and a warning under
   * Warn. `validation` errors are combined into one 422.
   */
  readonly stage: 'decode' | 'strict' | 'validation'
  /** Null unless the stage is `validation`. */
  readonly reason: ProblemReason | null
  /** A path such as `spec.containers[0].image`, or `<nil>` for the root. */
  readonly field: string
  /** The full message including the field, such as `spec.x: Required value`. */
  readonly message: string
}

/** Pass as the value to leave it out of the message. */
export const omitValue: unique symbol = Symbol('omitted')

const reasonLabels = {
  FieldValueRequired: 'Required value',
  FieldValueInvalid: 'Invalid value',
  FieldValueTypeInvalid: 'Invalid value',
  FieldValueNotFound: 'Not found',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueTooLong: 'Too long',
  FieldValueTooMany: 'Too many',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueForbidden: 'Forbidden',
  InternalError: 'Internal error',
}

/** @param field Empty for the root, which the API server prints as `<nil>`. */
export function problem(reason: ProblemReason, field: string, value: unknown, detail: string): FieldProblem {
  const hasValue = value !== omitValue
  const body =
    reasonLabels[reason] + (hasValue ? `: ${formatValue(value)}` : '') + (detail === '' ? '' : `: ${detail}`)
  const path = field === '' ? '<nil>' : field
  return { stage: 'validation', reason, field: path, message: `${path}: ${body}` }
}

function formatValue(value: unknown): string {
  if (typeof value === 'string') return quoteGo(value)
  if (typeof value === 'number' || typeof value === 'bigint') return formatGoNumber(value)
  return toGoJson(value)
}

export const required = (field: string, detail = ''): FieldProblem =>
  problem('FieldValueRequired', field, omitValue, detail)

export const invalid = (field: string, value: unknown, detail: string): FieldProblem =>
  problem('FieldValueInvalid', field, value, detail)

export const forbidden = (field: string, detail: string): FieldProblem =>
  problem('FieldValueForbidden', field, omitValue, detail)

export const internalFieldError = (field: string, detail: string): FieldProblem =>
  problem('InternalError', field, omitValue, detail)

export const duplicate = (field: string, value: unknown): FieldProblem =>
  problem('FieldValueDuplicate', field, value, '')

export const notFound = (field: string, value: unknown): FieldProblem =>
  problem('FieldValueNotFound', field, value, '')

export function notSupported(field: string, value: unknown, supported: readonly string[]): FieldProblem {
  const detail = supported.length === 0 ? '' : `supported values: ${supported.map(quoteGo).join(', ')}`
  return problem('FieldValueNotSupported', field, value, detail)
}

export function tooLong(field: string, maxBytes: number): FieldProblem {
  return problem(
    'FieldValueTooLong',
    field,
    omitValue,
    `may not be more than ${maxBytes} ${maxBytes === 1 ? 'byte' : 'bytes'}`,
  )
}

export function tooMany(field: string, count: number, max: number): FieldProblem {
  return problem(
    'FieldValueTooMany',
    field,
    count,
    `must have at most ${max} ${max === 1 ? 'item' : 'items'}`,
  )
}

export const unknownField = (field: string): FieldProblem => ({
  stage: 'strict',
  reason: null,
  field,
  message: `unknown field ${quoteGo(field)}`,
})

export const undecodable = (field: string, message: string): FieldProblem => ({
  stage: 'decode',
  reason: null,
  field,
  message,
})

/** The object that a status refers to. */
export interface StatusTarget {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly name: string
}

/** Builds the API server's error status. Returns null if the object is accepted. */
export function toErrorStatus(
  problems: readonly FieldProblem[],
  { group, version, kind, name }: StatusTarget,
  fieldValidation: FieldValidation = 'Warn',
): TraceStatus | null {
  const badRequest = (text: string): TraceStatus => ({
    code: 400,
    reason: 'BadRequest',
    message: `${kind} in version "${version}" cannot be handled as a ${kind}: ${text}`,
  })
  const decodeError = problems.find(({ stage }) => stage === 'decode')
  if (decodeError !== undefined) return badRequest(decodeError.message)
  const strictErrors = problems.filter(({ stage }) => stage === 'strict')
  if (fieldValidation === 'Strict' && strictErrors.length > 0)
    return badRequest(`strict decoding error: ${strictErrors.map(({ message }) => message).join(', ')}`)
  const validationErrors = problems.filter(({ stage }) => stage === 'validation')
  const messages = [...new Set(validationErrors.map(error => error.message))]
  if (messages.length === 0) return null
  const groupKind = group === '' ? kind : `${kind}.${group}`
  return {
    code: 422,
    reason: 'Invalid',
    message: `${groupKind} ${quoteGo(name)} is invalid: ${joinErrors(messages)}`,
    causes: validationErrors.map(toStatusCause),
  }
}

/** A cause has a separate `field`, so the prefix is removed from the message. */
export function toStatusCause({ reason, field, message }: FieldProblem): StatusCause {
  const prefix = `${field}: `
  return {
    ...(reason === null ? {} : { reason }),
    message: message.startsWith(prefix) ? message.slice(prefix.length) : message,
    field,
  }
}

/** Returns the response warnings for unknown fields. */
export function getUnknownFieldWarnings(
  problems: readonly FieldProblem[],
  fieldValidation: FieldValidation = 'Warn',
): readonly string[] {
  if (fieldValidation !== 'Warn') return []
  return problems.filter(({ stage }) => stage === 'strict').map(({ message }) => message)
}
