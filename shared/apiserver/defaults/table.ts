import type { Json } from '#shared/kube/index.ts'
import tableJson from './builtIn.gen.json' with { type: 'json' }

/**
 * The Go types of the built-in kinds, from a generated table. Structs are parsed lazily, because most are
 * never used.
 * In the table, `varied`, `clocked` and `gated` list the defaults that depend on the parent struct, the
 * current time and a feature gate.
 */

/** The parts of a Go type that affect its JSON form. */
export type GoType =
  /** `typeName` is set for named string types. */
  | { readonly kind: 'string'; readonly typeName?: string }
  | { readonly kind: 'bool' | 'int32' | 'int64' | 'uint8' | 'float' | 'bytes' }
  | { readonly kind: 'time' | 'microTime' | 'quantity' | 'intOrString' | 'raw' }
  /** A ResourceList. Quantities are rounded up to milli units. */
  | { readonly kind: 'resources' }
  /** JSON schema unions: a schema, or else a list of schemas, a bool or a list of strings. */
  | { readonly kind: 'schemaOrList' | 'schemaOrBool' | 'schemaOrStringArray' }
  | { readonly kind: 'pointer' | 'list' | 'map'; readonly element: GoType }
  | { readonly kind: 'struct'; readonly name: string }

export interface Field {
  readonly name: string
  /** Includes embedded struct names, as Go's error messages do: `VolumeSource.hostPath`. */
  readonly path: string
  /** Corresponds to `omitempty`, `omitzero`, or neither. */
  readonly omitWhen: 'empty' | 'zero' | 'never'
  readonly type: GoType
}

/** Identical structs from different API versions share one name. */
export interface Struct {
  readonly name: string
  readonly fields: readonly Field[]
  readonly byName: ReadonlyMap<string, Field>
  /** Defaults that apply wherever the struct is used. */
  readonly defaults: readonly (readonly [Field, Json])[]
  /** Pairs of field name and note, for defaults that depend on feature gates or the clock. */
  readonly assumptions: readonly (readonly [string, string])[]
}

interface TypeTable {
  readonly version: string
  readonly kinds: Readonly<Record<string, string>>
  readonly types: Readonly<Record<string, string>>
  readonly defaults: Readonly<Record<string, Readonly<Record<string, Json>>>>
  readonly varied: Readonly<Record<string, string>>
  readonly clocked: Readonly<Record<string, string>>
  readonly gated: Readonly<Record<string, Readonly<Record<string, string>>>>
}

const table: TypeTable = tableJson as unknown as TypeTable

/** The Kubernetes release that the table was generated from, such as `v1.36.3`. */
export const defaultsVersion: string = table.version

/** Fields whose default varies with the parent struct. Defaulting rules handle these. */
export const parentDependentFields: Readonly<Record<string, string>> = table.varied

const typeCodes: Readonly<Record<string, GoType>> = {
  s: { kind: 'string' },
  b: { kind: 'bool' },
  i: { kind: 'int32' },
  l: { kind: 'int64' },
  u: { kind: 'uint8' },
  f: { kind: 'float' },
  y: { kind: 'bytes' },
  T: { kind: 'time' },
  M: { kind: 'microTime' },
  Q: { kind: 'quantity' },
  L: { kind: 'resources' },
  I: { kind: 'intOrString' },
  R: { kind: 'raw' },
  A: { kind: 'schemaOrList' },
  B: { kind: 'schemaOrBool' },
  C: { kind: 'schemaOrStringArray' },
}

const containerCodes: Readonly<Record<string, 'pointer' | 'list' | 'map'>> = {
  '*': 'pointer',
  '[': 'list',
  '{': 'map',
}
const omitCodes: Readonly<Record<string, Field['omitWhen']>> = { '?': 'empty', '~': 'zero', '=': 'never' }

function readType(text: string): GoType {
  const prefix = text.charAt(0)
  const kind = containerCodes[prefix]
  if (kind !== undefined) return { kind, element: readType(text.slice(1)) }
  if (prefix === '(') return { kind: 'struct', name: text.slice(1, -1) }
  if (text.startsWith('s:')) return { kind: 'string', typeName: text.slice(2) }
  const scalar = typeCodes[text]
  if (scalar === undefined) throw new Error(`invalid type ${text}`)
  return scalar
}

function readField(text: string): Field {
  const separator = text.search(/[?~=]/)
  const omitWhen = omitCodes[text.charAt(separator)]
  if (omitWhen === undefined) throw new Error(`invalid field ${text}`)
  const path = text.slice(0, separator)
  return {
    name: path.slice(path.lastIndexOf('.') + 1),
    path,
    omitWhen,
    type: readType(text.slice(separator + 1)),
  }
}

function getAssumptions(name: string): readonly (readonly [string, string])[] {
  const gated = Object.entries(table.gated[name] ?? {}).map(([field, featureGate]): [string, string] => [
    field,
    `The default value of ${field} (${name}) assumes that feature gate ${featureGate} uses its default setting in Kubernetes ${table.version}.`,
  ])
  const timeDependent = (table.clocked[name] ?? '')
    .split(' ')
    .filter(field => field !== '')
    .map((field): [string, string] => [
      field,
      `The API server sets ${field} (${name}) to the time of the request. The trace does not show this field.`,
    ])
  return [...gated, ...timeDependent]
}

const structs = new Map<string, Struct>()

/** Throws if the name is not in the table. */
export function getStruct(name: string): Struct {
  const cached = structs.get(name)
  if (cached !== undefined) return cached
  const text = Object.hasOwn(table.types, name) ? table.types[name] : undefined
  if (text === undefined) throw new Error(`unknown type ${name}`)
  const fields = text === '' ? [] : text.split(' ').map(readField)
  const defaults = table.defaults[name] ?? {}
  const struct: Struct = {
    name,
    fields,
    byName: new Map(fields.map(field => [field.name, field])),
    defaults: fields.flatMap((field): [Field, Json][] => {
      const value = Object.hasOwn(defaults, field.name) ? defaults[field.name] : undefined
      return value === undefined ? [] : [[field, value]]
    }),
    assumptions: getAssumptions(name),
  }
  structs.set(name, struct)
  return struct
}

const structNames = new Map<string, string>()

/** Returns undefined if the kind is not built in. */
export function findStructName(apiVersion: string, kind: string): string | undefined {
  if (structNames.size === 0) {
    for (const [version, names] of Object.entries(table.kinds)) {
      for (const entry of names.split(' ')) {
        const [name = '', struct = name] = entry.split('=')
        structNames.set(`${version} ${name}`, struct)
      }
    }
  }
  return structNames.get(`${apiVersion} ${kind}`)
}

export function listBuiltInKinds(): readonly { readonly apiVersion: string; readonly kind: string }[] {
  return Object.entries(table.kinds).flatMap(([apiVersion, names]) =>
    names.split(' ').map(entry => ({ apiVersion, kind: entry.split('=')[0] ?? entry })),
  )
}
