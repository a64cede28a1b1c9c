import { isInt64 } from '#shared/apiserver/go/index.ts'
import { type Fields, isEqual, isMapping, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import { getPatternError, matchesPattern } from '#shared/manifest/patterns.ts'
import { checkCombinations } from './combinations.ts'
import type { Correlation } from './correlation.ts'
import {
  customFailure,
  enumFailure,
  type Failure,
  invalidFailure,
  requiredFailure,
  SchemaResult,
  tooLongFailure,
  tooManyFailure,
  typeFailure,
} from './failures.ts'
import { getEffectiveFormat, matchesFormat } from './formats.ts'
import { checkNumber, isNearInteger } from './numbers.ts'

/** The minor version that added range checks for numeric formats. */
const rangeChecksSinceMinor = 36

export interface CheckOptions {
  /** The API server's minor version, which determines the supported formats. */
  readonly minor: number
  /** The API server ignores `x-kubernetes-int-or-string` when it checks a CRD's default. */
  readonly isDefault?: boolean
}

/**
 * Validates a value like kube-openapi's `validation/validate`.
 * @param correlation Links to the old value, so that errors in unchanged values are ratcheted.
 */
export function checkSchema(
  schema: Fields,
  value: unknown,
  path: string,
  options: CheckOptions,
  correlation: Correlation | null = null,
  depth = 0,
): SchemaResult {
  const result = new SchemaValidator(schema, value, path, options, correlation, depth).run()
  return !result.isValid && correlation?.isUnchanged === true ? result.withoutFailures() : result
}

class SchemaValidator {
  readonly #schema: Fields
  readonly #value: unknown
  readonly #path: string
  readonly #options: CheckOptions
  readonly #correlation: Correlation | null
  readonly #depth: number
  readonly #types: readonly string[]
  readonly #format: string
  readonly #result = new SchemaResult()

  constructor(
    schema: Fields,
    value: unknown,
    path: string,
    options: CheckOptions,
    correlation: Correlation | null,
    depth: number,
  ) {
    this.#schema = schema
    this.#value = value
    this.#path = path
    this.#options = options
    this.#correlation = correlation
    this.#depth = depth
    this.#types = getSchemaTypes(schema, options)
    this.#format = getEffectiveFormat(this.#types, ownValue(schema, 'format'), options.minor)
  }

  run(): SchemaResult {
    const result = this.#result
    const value = this.#value
    if (this.#depth > maxJsonDepth) return result
    if (value === null || value === undefined) {
      this.#record(this.#checkNull(), 1)
      this.#record(this.#checkEnum(), 0)
      return result
    }
    // The match count ranks failed `anyOf` and `oneOf` branches. The increments are kube-openapi's.
    if (this.#types.length > 0 || this.#format !== '') this.#record(this.#checkType(), 2, 1)
    result.merge(checkCombinations(this.#schema, this.#path, branch => this.#checkBranch(branch)))
    result.matchCount += 1
    if (typeof value === 'string') {
      this.#record(this.#checkString(value), 1, 1)
      if (this.#format !== '' && matchesFormat(this.#format, value) !== null)
        this.#record(
          matchesFormat(this.#format, value) === false ? typeFailure(this.#path, this.#format, value) : null,
          1,
          1,
        )
    }
    if (typeof value === 'number' || typeof value === 'bigint') {
      const types = this.#options.minor >= rangeChecksSinceMinor ? this.#types : []
      result.merge(checkNumber(this.#schema, value, this.#path, types, this.#format))
      result.matchCount += 1
    }
    if (Array.isArray(value)) this.#checkList(value)
    this.#record(this.#checkEnum(), 1, 1)
    if (isMapping(value)) this.#checkObject(value)
    result.matchCount += 1
    return result
  }

  #record(failure: Failure | null, matchesOnPass: number, matchesOnFail = 0): void {
    if (failure !== null) this.#result.add(failure)
    this.#result.matchCount += failure === null ? matchesOnPass : matchesOnFail
  }

  /** Ratcheting does not apply inside `anyOf`, `oneOf`, `allOf` and `not`. */
  #checkBranch(schema: Fields): SchemaResult {
    return checkSchema(schema, this.#value, this.#path, this.#options, null, this.#depth + 1)
  }

  #checkNull(): Failure | null {
    if (this.#types.length === 0 || ownValue(this.#schema, 'nullable') === true) return null
    return typeFailure(this.#path, this.#types.join(','), 'null')
  }

  #checkType(): Failure | null {
    const value = this.#value
    const [type, format] = inferTypeAndFormat(value)
    const allowsType = (name: string): boolean => this.#types.includes(name)
    const isNumber = typeof value === 'number' || typeof value === 'bigint'
    const matchesType =
      allowsType(type) ||
      (isNumber && type === 'number' && isNearInteger(Number(value)) && allowsType('integer')) ||
      (type === 'integer' && allowsType('number'))
    const isStringOrList = typeof value === 'string' || Array.isArray(value)
    if (!isStringOrList && this.#format !== '' && !matchesType && format !== this.#format)
      return typeFailure(this.#path, this.#format, format)
    // kube-openapi accepts a list for a string with a format, because it treats both as bytes.
    if (!allowsType('number') && !allowsType('integer') && this.#format !== '' && isStringOrList) return null
    return matchesType ? null : typeFailure(this.#path, this.#types.join(','), type)
  }

  #checkString(text: string): Failure | null {
    const length = [...text].length
    const [maxLength, minLength] = [this.#getNumber('maxLength'), this.#getNumber('minLength')]
    const pattern = ownValue(this.#schema, 'pattern')
    if (maxLength !== null && length > maxLength) return tooLongFailure(this.#path, maxLength)
    if (minLength !== null && length < minLength)
      return invalidFailure(this.#path, text, `should be at least ${minLength} chars long`)
    if (typeof pattern !== 'string' || pattern === '') return null
    const error = getPatternError(pattern)
    if (error !== null)
      return invalidFailure(this.#path, text, `should match '${pattern}, but pattern is invalid: ${error}'`)
    return matchesPattern(pattern, text)
      ? null
      : invalidFailure(this.#path, text, `should match '${pattern}'`)
  }

  #checkEnum(): Failure | null {
    const values = ownValue(this.#schema, 'enum')
    if (!Array.isArray(values) || values.length === 0) return null
    return values.some(option => matchesEnumOption(this.#value, option))
      ? null
      : enumFailure(this.#path, this.#value, values)
  }

  #checkList(list: readonly unknown[]): void {
    const items = ownValue(this.#schema, 'items')
    if (isMapping(items))
      for (const [index, element] of list.entries())
        this.#checkChild(items, element, `${this.#path}[${index}]`, this.#correlation?.index(index) ?? null)
    const [min, max] = [this.#getNumber('minItems'), this.#getNumber('maxItems')]
    if (min !== null && list.length < min)
      this.#result.add(invalidFailure(this.#path, list.length, `should have at least ${min} items`))
    if (max !== null && list.length > max)
      this.#result.add(tooManyFailure(this.#path, 'items', list.length, max))
    const isUnique = ownValue(this.#schema, 'uniqueItems') !== true || !hasDuplicates(list)
    if (!isUnique) this.#result.add(invalidFailure(this.#path, '', "shouldn't contain duplicates"))
    this.#result.matchCount += 2
  }

  #checkObject(object: Fields): void {
    const count = Object.keys(object).length
    const [min, max] = [this.#getNumber('minProperties'), this.#getNumber('maxProperties')]
    if (min !== null && count < min)
      this.#result.add(invalidFailure(this.#path, count, `should have at least ${min} properties`))
    if (max !== null && count > max) this.#result.add(tooManyFailure(this.#path, 'properties', count, max))
    const declared = ownValue(this.#schema, 'properties')
    const properties = isMapping(declared) ? declared : {}
    this.#checkAdditional(object, properties)
    for (const [name, property] of Object.entries(properties))
      if (Object.hasOwn(object, name) && isMapping(property))
        this.#checkChild(
          property,
          ownValue(object, name),
          this.#path === '' ? name : `${this.#path}.${name}`,
          this.#getCorrelation(name),
        )
    const required = ownValue(this.#schema, 'required')
    for (const name of Array.isArray(required) ? required : [])
      if (typeof name === 'string' && !Object.hasOwn(object, name))
        this.#result.add(requiredFailure(`${this.#path}.${name}`))
    this.#result.matchCount += 1
  }

  #checkAdditional(object: Fields, properties: Fields): void {
    const additional = ownValue(this.#schema, 'additionalProperties')
    if (additional !== false && !isMapping(additional)) return
    for (const [name, field] of Object.entries(object)) {
      if (Object.hasOwn(properties, name)) continue
      const path = `${this.#path}.${name}`
      if (additional === false) {
        this.#result.add(customFailure(this.#path, name, `${path} in body is a forbidden property`))
      } else this.#checkChild(additional, field, path, this.#getCorrelation(name))
    }
  }

  /** The root `kind` and `apiVersion` are never ratcheted. */
  #getCorrelation(name: string): Correlation | null {
    if (this.#path === '' && (name === 'kind' || name === 'apiVersion')) return null
    return this.#correlation?.key(name) ?? null
  }

  #checkChild(schema: Fields, value: unknown, path: string, correlation: Correlation | null): void {
    this.#result.merge(checkSchema(schema, value, path, this.#options, correlation, this.#depth + 1))
  }

  #getNumber(name: string): number | null {
    const value = ownValue(this.#schema, name)
    return typeof value === 'number' ? value : null
  }
}

function getSchemaTypes(schema: Fields, { isDefault }: CheckOptions): readonly string[] {
  if (!isDefault && ownValue(schema, 'x-kubernetes-int-or-string') === true) return ['integer', 'string']
  const type = ownValue(schema, 'type')
  return typeof type === 'string' && type !== '' ? [type] : []
}

function inferTypeAndFormat(value: unknown): readonly [type: string, format: string] {
  if (typeof value === 'boolean') return ['boolean', '']
  if (typeof value === 'string') return ['string', '']
  if (Array.isArray(value)) return ['array', '']
  if (typeof value === 'bigint') return ['integer', 'int64']
  if (typeof value === 'number') return isInt64(value) ? ['integer', 'int64'] : ['number', 'float64']
  return ['object', '']
}

/** Mimics Go's conversions: floats truncate to integers, and integers convert to characters. */
function matchesEnumOption(value: unknown, option: unknown): boolean {
  if (option === null || value === null || value === undefined) return false
  if (typeof value === 'number' && typeof option === 'number')
    return isInt64(option) ? Math.trunc(value) === option : value === option
  if (typeof value === 'number' && typeof option === 'string')
    return isInt64(value) && value >= 0 && value <= 0x10ffff && String.fromCodePoint(value) === option
  return isEqual(value, option)
}

function hasDuplicates(list: readonly unknown[]): boolean {
  return list.some((element, index) => list.slice(0, index).some(previous => isEqual(previous, element)))
}
