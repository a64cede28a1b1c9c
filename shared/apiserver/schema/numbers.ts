import { formatGoNumber, isInt64 } from '#shared/apiserver/go/index.ts'
import { type Fields, ownValue } from '#shared/kube/index.ts'
import { customFailure, type Failure, invalidFailure, rootFailure, SchemaResult } from './failures.ts'

/** Checks bounds and `multipleOf` with kube-openapi's messages. Limits are truncated for integer values. */
export function checkNumber(
  schema: Fields,
  value: number | bigint,
  path: string,
  types: readonly string[],
  schemaFormat: string,
): SchemaResult {
  const result = new SchemaResult()
  const [soleType] = types.length === 1 ? types : []
  const type = soleType === 'integer' || soleType === 'number' ? soleType : ''
  const format = type === '' ? '' : schemaFormat
  const formatContext = { type, format, path }
  const valueFailure = checkFitsFormat(value, 'Checked', formatContext)
  if (valueFailure !== null) result.add(valueFailure)
  const checkBound = (
    keyword: string,
    label: string,
    compare: (limit: number, isInteger: boolean) => Failure | null,
  ): void => {
    const limit = ownValue(schema, keyword)
    if (typeof limit !== 'number') return
    const limitFailure = checkFitsFormat(limit, label, formatContext)
    if (limitFailure !== null) result.add(limitFailure)
    const isInteger = limitFailure === null && isWholeNumber(value)
    const failure = compare(isInteger ? Math.trunc(limit) : limit, isInteger)
    if (failure !== null) result.add(failure)
  }
  checkBound('multipleOf', 'MultipleOf', (factor, isInteger) =>
    checkMultipleOf(value, factor, isInteger, path),
  )
  checkBound('minimum', 'Minimum boundary', minimum => {
    const isExclusive = ownValue(schema, 'exclusiveMinimum') === true
    const isValid = isExclusive ? value > minimum : value >= minimum
    const detail = isExclusive ? 'should be greater than' : 'should be greater than or equal to'
    return isValid ? null : invalidFailure(path, value, `${detail} ${formatGoNumber(minimum)}`)
  })
  checkBound('maximum', 'Maximum boundary', maximum => {
    const isExclusive = ownValue(schema, 'exclusiveMaximum') === true
    const isValid = isExclusive ? value < maximum : value <= maximum
    const detail = isExclusive ? 'should be less than' : 'should be less than or equal to'
    return isValid ? null : invalidFailure(path, value, `${detail} ${formatGoNumber(maximum)}`)
  })
  result.matchCount += 1
  return result
}

const isWholeNumber = (value: number | bigint): boolean => typeof value === 'bigint' || isInt64(value)

function checkMultipleOf(
  value: number | bigint,
  factor: number,
  isInteger: boolean,
  path: string,
): Failure | null {
  if (factor <= 0) {
    return customFailure(
      path,
      factor,
      `factor MultipleOf declared for ${path} must be positive: ${formatGoNumber(factor)}`,
    )
  }
  const number = Number(value)
  const isMultiple = isInteger
    ? number % factor === 0
    : isNearInteger(factor < 1 ? (1 / factor) * number : number / factor)
  return isMultiple ? null : invalidFailure(path, value, `should be a multiple of ${formatGoNumber(factor)}`)
}

interface FormatContext {
  readonly type: string
  readonly format: string
  readonly path: string
}

function checkFitsFormat(
  value: number | bigint,
  label: string,
  { type, format, path }: FormatContext,
): Failure | null {
  if (type !== 'integer') {
    const isValid = format !== 'float' || Number.isFinite(Math.fround(Number(value)))
    return isValid
      ? null
      : rootFailure(`${label} value must be of type ${type} with format ${format} in ${path}`)
  }
  const isValid = isWholeNumber(value) && (format !== 'int32' || (value >= -(2 ** 31) && value < 2 ** 31))
  if (isValid) return null
  const formatText = format === '' ? '(default format)' : `with format ${format}`
  return rootFailure(`${label} value must be of type integer ${formatText} in ${path}`)
}

/** Whether a number is an integer within floating-point error. */
export function isNearInteger(value: number): boolean {
  if (!Number.isFinite(value) || Math.abs(value) > Number.MAX_SAFE_INTEGER) return false
  const truncated = Math.trunc(value)
  if (value === truncated) return true
  if (value < 0) return false
  return truncated !== 0 && Math.abs(value - truncated) / (value + truncated) < 1e-9
}
