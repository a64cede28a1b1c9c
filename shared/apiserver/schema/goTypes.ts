import { isInt64 } from '#shared/apiserver/go/index.ts'
import { type Fields, isMapping, ownValue } from '#shared/kube/index.ts'
import { parseQuantity } from '#shared/quantity/parse.ts'
import { isDate } from './formats.ts'

/** The Go representation of a schema's values. */
export type GoKind =
  | { readonly kind: 'struct'; readonly name: string; readonly type: string }
  | {
      readonly kind: 'map' | 'list' | 'text' | 'number' | 'integer' | 'boolean' | 'bytes'
      readonly type: string
    }
  /** The type has a custom JSON decoder. */
  | { readonly kind: 'own'; readonly decode: (value: unknown) => string | null }
  | { readonly kind: 'anything' }

/** Keyed by the last two segments of the schema name. */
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
export const goName = (schemaName: string): string => schemaName.split('.').slice(-2).join('.')

/** @param schemaName The referenced schema's name, or empty for an inline schema. */
export function goKind(schema: Fields, schemaName: string, itemType: (schema: Fields) => string): GoKind {
  const name = goName(schemaName)
  const decode = schemaName === '' ? undefined : customDecoders.get(name)
  if (decode !== undefined) return { kind: 'own', decode }
  const [type, format] = [ownValue(schema, 'type'), ownValue(schema, 'format')]
  switch (type) {
    case 'object': {
      if (isMapping(ownValue(schema, 'properties')))
        return { kind: 'struct', name: name.split('.').at(-1) ?? '', type: name }
      const additional = ownValue(schema, 'additionalProperties')
      if (schemaName !== '')
        return isMapping(additional)
          ? { kind: 'map', type: name }
          : { kind: 'struct', name: name.split('.').at(-1) ?? '', type: name }
      return {
        kind: 'map',
        type: `map[string]${isMapping(additional) ? itemType(additional) : 'interface {}'}`,
      }
    }
    case 'array': {
      const items = ownValue(schema, 'items')
      return { kind: 'list', type: `[]${isMapping(items) ? itemType(items) : 'interface {}'}` }
    }
    case 'string':
      if (format === 'byte') return { kind: 'bytes', type: '[]uint8' }
      if (format === 'date-time') return { kind: 'own', decode: decodeTime }
      return { kind: 'text', type: schemaName === '' ? 'string' : name }
    case 'integer':
      return { kind: 'integer', type: format === 'int32' ? 'int32' : 'int64' }
    case 'number':
      return { kind: 'number', type: 'float64' }
    case 'boolean':
      return { kind: 'boolean', type: 'bool' }
    default:
      return { kind: 'anything' }
  }
}

/** Returns the type name that Go's JSON decoder uses in errors. */
export function jsonKind(value: unknown): string {
  if (typeof value === 'string') return 'string'
  if (typeof value === 'boolean') return 'bool'
  if (Array.isArray(value)) return 'array'
  return typeof value === 'object' ? 'object' : 'number'
}

const unmarshalError = (value: unknown, type: string): string =>
  `json: cannot unmarshal ${jsonKind(value)} into Go value of type ${type}`

function decodeIntOrString(value: unknown): string | null {
  if (typeof value === 'string') return null
  if (typeof value !== 'number') return unmarshalError(value, 'int32')
  const isValid = isInt64(value) && value >= -(2 ** 31) && value < 2 ** 31
  return isValid ? null : `json: cannot unmarshal number ${value} into Go value of type int32`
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
  const failedElement = /^\d{4}/.test(value) ? null : '2006'
  return failedElement === null
    ? `parsing time "${value}" as "${layout}": it is no time of that form`
    : `parsing time "${value}" as "${layout}": cannot parse "${value}" as "2006"`
}

function decodeDuration(value: unknown): string | null {
  if (typeof value !== 'string') return unmarshalError(value, 'string')
  const isValid = /^[+-]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$/.test(value)
  return isValid ? null : `time: invalid duration "${value}"`
}
