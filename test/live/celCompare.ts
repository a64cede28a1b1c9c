import { Buffer } from 'node:buffer'
import { typeText } from '#shared/cel/check/types.ts'
import type { Compiled, Evaluation } from '#shared/cel/environment.ts'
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
export interface Answer {
  readonly issues?: string
  readonly type?: string
  readonly value?: unknown
  readonly error?: string
  readonly cost: number
}

/** An expression and a server version. `isNew` is true for an expression that is not yet stored. */
export interface Question {
  readonly expr: string
  readonly version: string
  readonly isNew: boolean
}

/** Evaluates expressions with the Go oracle. `object` is JSON text, to preserve large integers. */
export function askOracle(binary: string, object: string, questions: readonly Question[]): readonly Answer[] {
  const flat = object.replaceAll(/\n\s*/g, '')
  const input = questions
    .map(({ expr, version, isNew }) => {
      const head = JSON.stringify({ expr, version, new: isNew })
      return `${head.slice(0, -1)},"object":${flat}}`
    })
    .join('\n')
  return runOracle(binary, input)
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as Answer)
}

/** Evaluates an expression locally and returns the result in the oracle's format. */
export function ownAnswer(compiled: Compiled, evaluate: (compiled: Compiled) => Evaluation): Answer {
  if (compiled.issues.length > 0) return { issues: compiled.message, cost: 0 }
  const { result, cost } = evaluate(compiled)
  const type = typeText(compiled.type)
  return result instanceof CelError
    ? { type, error: result.message, cost }
    : { type, value: shown(result), cost }
}

/** Describes each field that differs between two results. */
export function differences(wanted: Answer, own: Answer): readonly string[] {
  if (wanted.issues !== undefined || own.issues !== undefined)
    return wanted.issues === own.issues ? [] : [`issues: ${wanted.issues}\n  but ours: ${own.issues}`]
  return (['value', 'error', 'cost', 'type'] as const).flatMap(part => {
    const [theirs, ours] = [JSON.stringify(wanted[part]), JSON.stringify(own[part])]
    return theirs === ours ? [] : [`${part}: ${theirs} but ours: ${ours}`]
  })
}

function shown(value: Value): unknown {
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
    return { optional: value.value === undefined ? null : [shown(value.value)] }
  if (value instanceof ListValue) return { list: [...value].map(shown) }
  if (value instanceof MapValue) return { map: entries(value) }
  return { opaque: typeNameOf(value), text: String(value) }
}

/** Sorts entries by key, because CEL maps are unordered. */
function entries(map: MapValue): readonly unknown[] {
  const order = (one: unknown, other: unknown): number =>
    JSON.stringify(one) < JSON.stringify(other) ? -1 : 1
  return [...map.keys()]
    .map(key => [shown(key), shown(map.get(key) ?? null)] as const)
    .sort((one, other) => order(one[0], other[0]))
}
