import type { TypeProvider } from '../check/declarations.ts'
import { type Type, types } from '../check/types.ts'
import { isLiteralList } from '../values/containers.ts'
import { equal } from '../values/equality.ts'
import { CelError, MapValue, OpaqueValue, type Result, unwrapOptional, type Value } from '../values/value.ts'

/**
 * The `Object` and `JSONPatch` types of mutating policies. Any `Object` field compiles, and type names are
 * checked against field paths when the patch is applied.
 */
export const objectType = types.struct('Object')
export const jsonPatchType = types.struct('JSONPatch')

const isObjectTypeName = (name: string): boolean => name === 'Object' || name.startsWith('Object.')

const patchFields: ReadonlyMap<string, Type> = new Map<string, Type>([
  ['op', types.string],
  ['path', types.string],
  ['from', types.string],
  ['value', types.dyn],
])

export const patchTypes: TypeProvider = {
  findStruct: name => (isObjectTypeName(name) || name === 'JSONPatch' ? types.struct(name) : undefined),
  findField: (struct, field) =>
    isObjectTypeName(struct) ? types.dyn : struct === 'JSONPatch' ? patchFields.get(field) : undefined,
}

/** A value of `Object` or a nested type such as `Object.spec`. */
export class ObjectValue extends OpaqueValue {
  readonly type: Type
  readonly typeName: string
  readonly fields: ReadonlyMap<string, Value>

  constructor(typeName: string, fields: ReadonlyMap<string, Value>) {
    super()
    this.type = types.struct(typeName)
    this.typeName = typeName
    this.fields = fields
  }

  equals(other: OpaqueValue): boolean {
    return (
      other instanceof ObjectValue &&
      other.typeName === this.typeName &&
      hasSameFields(this.fields, other.fields)
    )
  }

  override get equalityCost(): null {
    return null
  }

  override isComparableWith(): boolean {
    return true
  }

  override isSet(name: string): boolean {
    return this.fields.has(name)
  }

  override field(name: string): Value {
    return this.fields.get(name) ?? null
  }

  override toString(): string {
    return `${this.typeName}{…}`
  }
}

/** One operation of a JSON patch. */
export class JsonPatchValue extends OpaqueValue {
  readonly type = jsonPatchType
  readonly op: string
  readonly path: string
  readonly from: string
  readonly value: Value | undefined

  constructor(op: string, path: string, from: string, value: Value | undefined) {
    super()
    this.op = op
    this.path = path
    this.from = from
    this.value = value
  }

  equals(other: OpaqueValue): boolean {
    if (!(other instanceof JsonPatchValue)) return false
    const hasSameOpAndPaths = other.op === this.op && other.path === this.path && other.from === this.from
    if (!hasSameOpAndPaths || this.value === undefined || other.value === undefined)
      return hasSameOpAndPaths && this.value === other.value
    return equal(this.value, other.value)
  }

  override get equalityCost(): null {
    return null
  }

  override isComparableWith(): boolean {
    return true
  }

  override isSet(name: string): boolean {
    const value = this.field(name)
    return name === 'value' ? this.value !== undefined : value !== undefined && value !== ''
  }

  override field(name: string): Value | undefined {
    if (name === 'value') return this.value ?? null
    return name === 'op' || name === 'path' || name === 'from' ? this[name] : undefined
  }

  override toString(): string {
    return `JSONPatch{op: ${this.op}, path: ${this.path}}`
  }
}

function hasSameFields(a: ReadonlyMap<string, Value>, b: ReadonlyMap<string, Value>): boolean {
  if (a.size !== b.size) return false
  for (const [name, value] of a) {
    const otherValue = b.get(name)
    if (otherValue === undefined || !equal(value, otherValue)) return false
  }
  return true
}

export function constructPatch(type: Type, fields: ReadonlyMap<string, Value>): Result {
  const name = type.kind === 'struct' ? type.name : ''
  if (isObjectTypeName(name)) return new ObjectValue(name, fields)
  const stringFields: string[] = []
  for (const field of ['op', 'path', 'from']) {
    const value = fields.get(field) ?? ''
    if (typeof value !== 'string')
      return new CelError(`unexpected type ${goTypeName(value)} for JSONPatchType '${field}' field`)
    stringFields.push(value)
  }
  const [op = '', path = '', from = ''] = stringFields
  return new JsonPatchValue(op, path, from, fields.get('value'))
}

function goTypeName(value: Value): string {
  if (typeof value === 'bigint') return 'int64'
  if (typeof value === 'number') return 'float64'
  return typeof value === 'boolean' ? 'bool' : value === null ? 'structpb.NullValue' : 'ref.Val'
}

/**
 * Returns an error for each type name that does not match its field path. For example, `Object.spec{…}` is
 * valid only under `spec`. Like the API server, skips objects inside optionals and concatenated lists.
 */
export function findTypeNameErrors(value: ObjectValue): readonly string[] {
  const errors: string[] = []
  checkTypeNames(value, value.typeName, errors)
  return errors
}

function checkTypeNames(value: Value, path: string, errors: string[]): void {
  if (value instanceof ObjectValue) {
    if (value.typeName !== path)
      errors.push(
        `unexpected type name "${value.typeName}", expected "${path}", which matches field name path from root Object type`,
      )
    for (const [name, field] of value.fields) checkTypeNames(field, `${path}.${name}`, errors)
    return
  }
  const unwrapped = unwrapOptional(value)
  if (isLiteralList(unwrapped)) for (const element of unwrapped) checkTypeNames(element, path, errors)
  else if (unwrapped instanceof MapValue && !unwrapped.isNative)
    for (const key of unwrapped.keys()) checkTypeNames(unwrapped.get(key) ?? null, path, errors)
}
