import { getBase64Error, isInt64, unmarshalError } from '#shared/apiserver/go/index.ts'
import { isDate, isMapping, isNumeric, ownValue } from '#shared/kube/index.ts'
import { parseQuantity } from '#shared/quantity/parse.ts'
import type { StructuralSchema } from './structuralSchema.ts'

/** Go types with their own `UnmarshalJSON`. Each decoder returns its error message, or null if valid. */
const customDecoders: ReadonlyMap<string, (value: unknown) => string | null> = new Map([
  ['resource.Quantity', decodeQuantity],
  ['intstr.IntOrString', decodeIntOrString],
  ['v1.Time', decodeTime],
  ['v1.MicroTime', decodeTime],
  ['v1.Duration', decodeDuration],
  ['runtime.RawExtension', () => null],
  ['v1.FieldsV1', () => null],
  ['v1.JSON', () => null],
  ['v1.JSONSchemaPropsOrArray', () => null],
  ['v1.JSONSchemaPropsOrBool', () => null],
  ['v1.JSONSchemaPropsOrStringArray', () => null],
])

/** Shortens `io.k8s.api.core.v1.Container` to `v1.Container`. */
const goName = ({ name }: StructuralSchema): string => name.split('.').slice(-2).join('.')

export const findCustomDecoder = (schema: StructuralSchema) =>
  customDecoders.get(schema.json.format === 'date-time' ? 'v1.Time' : goName(schema))

function goTypeOf(schema: StructuralSchema | null | undefined): string {
  if (schema && findCustomDecoder(schema)) return goName(schema)
  switch (schema?.type) {
    case 'object':
      return schema.name || schema.json.properties
        ? goName(schema)
        : `map[string]${goTypeOf(schema.additional)}`
    case 'array':
      return `[]${goTypeOf(schema.items)}`
    case 'string':
      return schema.json.format === 'byte' ? '[]uint8' : goName(schema) || 'string'
    case 'integer':
      return schema.json.format === 'int32' ? 'int32' : 'int64'
    case 'number':
      return 'float64'
    case 'boolean':
      return 'bool'
    default:
      return 'interface {}'
  }
}

function isInteger(value: unknown, format: unknown): boolean {
  if (typeof value === 'bigint') return format !== 'int32' && value === BigInt.asIntN(64, value)
  return typeof value === 'number' && (format === 'int32' ? value === (value | 0) : isInt64(value))
}

const typeChecks: Readonly<Record<string, (value: unknown, format: unknown) => boolean>> = {
  object: isMapping,
  array: Array.isArray,
  string: value => typeof value === 'string',
  boolean: value => typeof value === 'boolean',
  number: isNumeric,
  integer: isInteger,
}

/** Null if the value has the schema's type. Does not check children. */
export function getTypeError(schema: StructuralSchema, value: unknown, field: string): string | null {
  const { type, json } = schema
  if (ownValue(typeChecks, type)?.(value, json.format) === false)
    return unmarshalError(value, goTypeOf(schema), field)
  return type === 'string' && json.format === 'byte' ? getBase64Error(String(value)) : null
}

function decodeIntOrString(value: unknown): string | null {
  return typeof value === 'string' || isInteger(value, 'int32') ? null : unmarshalError(value, 'int32')
}

const invalidQuantityMessage =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"

function decodeQuantity(value: unknown): string | null {
  if (typeof value === 'number' || typeof value === 'bigint' || value === '') return null
  if (typeof value !== 'string') return invalidQuantityMessage
  const isValid = /^[+-]?(\d+(\.\d*)?|\.\d+)(m|n|u|k|M|G|T|P|E|[KMGTPE]i|[eE][+-]?\d+)?$/.test(value)
  // The API server also trims spaces, and reads a suffix without a number as zero.
  if (isValid || parseQuantity(value) !== null) return null
  // A well-formed quantity with an unknown suffix has a different error message.
  return /^[+-]?[0-9.]+([eEinumkKMGTP]+[-+]?[0-9]*|[-+][0-9]*)?$/.test(value) &&
    /^[+-]?(\d+(\.\d*)?|\.\d+)/.test(value)
    ? "unable to parse quantity's suffix"
    : invalidQuantityMessage
}

function decodeTime(value: unknown): string | null {
  if (typeof value !== 'string') return unmarshalError(value, 'string')
  const [, date = '', hours = '', minutes = '', seconds = ''] =
    /^(\d{4}-\d{2}-\d{2})T(\d{2}):(\d{2}):(\d{2})(?:[.,]\d+)?(?:Z|[+-]\d{2}:\d{2})$/.exec(value) ?? []
  if (isDate(date) && hours <= '23' && minutes <= '59' && seconds <= '59') return null
  const layout = '2006-01-02T15:04:05Z07:00'
  const startsWithYear = /^\d{4}/.test(value)
  return startsWithYear
    ? `parsing time "${value}" as "${layout}": it is no time of that form`
    : `parsing time "${value}" as "${layout}": cannot parse "${value}" as "2006"`
}

function decodeDuration(value: unknown): string | null {
  if (typeof value !== 'string') return unmarshalError(value, 'string')
  const isValid = /^[+-]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$/.test(value)
  return isValid ? null : `time: invalid duration "${value}"`
}
