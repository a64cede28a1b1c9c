import { Buffer } from 'node:buffer'
import { formatRuntimeType } from '#shared/cel/check/types.ts'
import type { CompiledExpression, Evaluation } from '#shared/cel/environment.ts'
import { printDouble } from '#shared/cel/values/numbers.ts'
import {
  CelError,
  DurationValue,
  ListValue,
  MapValue,
  OptionalValue,
  TimestampValue,
  TypeValue,
  typeNameOf,
  UintValue,
  type Value,
} from '#shared/cel/values/value.ts'
import { runOracle } from './oracleCache.ts'

/** The result of an expression, in the Go oracle's output format. */
export interface CelResult {
  readonly issues?: string
  readonly type?: string
  readonly value?: unknown
  readonly error?: string
  readonly cost: number
}

/** An expression and a server version. `isNew` is true for an expression that is not yet stored. */
export interface CelQuery {
  readonly expr: string
  readonly version: string
  readonly isNew: boolean
}

/** Evaluates expressions with the Go oracle. `object` is JSON text, to preserve large integers. */
export function evaluateInOracle(
  binary: string,
  object: string,
  queries: readonly CelQuery[],
): readonly CelResult[] {
  const singleLine = object.replaceAll(/\n\s*/g, '')
  const input = queries
    .map(({ expr, version, isNew }) => {
      const head = JSON.stringify({ expr, version, new: isNew })
      return `${head.slice(0, -1)},"object":${singleLine}}`
    })
    .join('\n')
  return runOracle(binary, input)
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as CelResult)
}

/** Evaluates an expression locally and returns the result in the oracle's format. */
export function evaluateLocally(
  compiled: CompiledExpression,
  evaluate: (compiled: CompiledExpression) => Evaluation,
): CelResult {
  if (compiled.issues.length > 0) return { issues: compiled.message, cost: 0 }
  const { result, cost } = evaluate(compiled)
  const type = formatRuntimeType(compiled.type)
  return result instanceof CelError
    ? { type, error: result.message, cost }
    : { type, value: toOracleValue(result), cost }
}

/** Describes each field that differs between two results. */
export function diffResults(expected: CelResult, actual: CelResult): readonly string[] {
  if (expected.issues !== undefined || actual.issues !== undefined)
    return expected.issues === actual.issues
      ? []
      : [`issues: ${expected.issues}\n  but got: ${actual.issues}`]
  return (['value', 'error', 'cost', 'type'] as const).flatMap(field => {
    const [expectedJson, actualJson] = [JSON.stringify(expected[field]), JSON.stringify(actual[field])]
    return expectedJson === actualJson ? [] : [`${field}: ${expectedJson} but got: ${actualJson}`]
  })
}

function toOracleValue(value: Value): unknown {
  if (value === null) return { null: true }
  if (typeof value === 'bigint') return { int: String(value) }
  if (typeof value === 'number') return { double: printDouble(value) }
  if (typeof value !== 'object') return value
  if (value instanceof UintValue) return { uint: String(value.value) }
  if (value instanceof Uint8Array) return { bytes: Buffer.from(value).toString('base64') }
  if (value instanceof TimestampValue) return { timestamp: String(BigInt.asIntN(64, value.nanoseconds)) }
  if (value instanceof DurationValue) return { duration: String(value.nanoseconds) }
  if (value instanceof TypeValue) return { type: value.name }
  if (value instanceof OptionalValue)
    return { optional: value.value === undefined ? null : [toOracleValue(value.value)] }
  if (value instanceof ListValue) return { list: [...value].map(toOracleValue) }
  if (value instanceof MapValue) return { map: sortedEntries(value) }
  return { opaque: typeNameOf(value), text: String(value) }
}

/** Sorts entries by key, because CEL maps are unordered. */
function sortedEntries(map: MapValue): readonly unknown[] {
  const compare = (a: unknown, b: unknown): number => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)
  return [...map.keys()]
    .map(key => [toOracleValue(key), toOracleValue(map.get(key) ?? null)] as const)
    .sort((a, b) => compare(a[0], b[0]))
}
