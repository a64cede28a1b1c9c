/** Static types and assignability. Source: cel-go 0.26, checker. */

export type SimpleKind =
  | 'bool'
  | 'int'
  | 'uint'
  | 'double'
  | 'string'
  | 'bytes'
  | 'null'
  | 'timestamp'
  | 'duration'
  | 'dyn'
  /** The type of an invalid expression. It matches every type, so errors do not cascade. */
  | 'error'

export type Type =
  | { readonly kind: SimpleKind }
  | { readonly kind: 'list'; readonly element: Type }
  | { readonly kind: 'map'; readonly key: Type; readonly value: Type }
  /** A type with fields, known to a `TypeProvider` by its name. */
  | { readonly kind: 'struct'; readonly name: string }
  /** A type with no accessible fields, such as `kubernetes.URL` or `optional_type(T)`. */
  | { readonly kind: 'opaque'; readonly name: string; readonly parameters: readonly Type[] }
  /** The type of a type value. For example, `int` has type `type(int)`. */
  | { readonly kind: 'type'; readonly of: Type | null }
  /** A type parameter of an overload, or an unresolved type variable. */
  | { readonly kind: 'param'; readonly name: string }

const simple = <K extends SimpleKind>(kind: K): { readonly kind: K } => ({ kind })

export const types = {
  bool: simple('bool'),
  int: simple('int'),
  uint: simple('uint'),
  double: simple('double'),
  string: simple('string'),
  bytes: simple('bytes'),
  null: simple('null'),
  timestamp: simple('timestamp'),
  duration: simple('duration'),
  dyn: simple('dyn'),
  error: simple('error'),
  list: (element: Type): Type => ({ kind: 'list', element }),
  map: (key: Type, value: Type): Type => ({ kind: 'map', key, value }),
  struct: (name: string): Type => ({ kind: 'struct', name }),
  opaque: (name: string, ...parameters: readonly Type[]): Type => ({ kind: 'opaque', name, parameters }),
  optional: (of: Type): Type => ({ kind: 'opaque', name: 'optional_type', parameters: [of] }),
  type: (of: Type | null): Type => ({ kind: 'type', of }),
  param: (name: string): Type => ({ kind: 'param', name }),
} as const

/** Formats a type for checker error messages. */
export function formatType(type: Type): string {
  switch (type.kind) {
    case 'error':
      return '!error!'
    case 'list':
      return `list(${formatType(type.element)})`
    case 'map':
      return `map(${formatType(type.key)}, ${formatType(type.value)})`
    case 'struct':
    case 'param':
      return type.name
    case 'opaque':
      return type.parameters.length === 0
        ? type.name
        : `${type.name}(${type.parameters.map(formatType).join(', ')})`
    case 'type':
      return type.of === null ? 'type' : `type(${formatType(type.of)})`
    default:
      return type.kind
  }
}

/** Runtime type names do not include type parameters. */
export function runtimeTypeName(type: Type): string {
  switch (type.kind) {
    case 'list':
    case 'map':
    case 'type':
      return type.kind
    case 'null':
      return 'null_type'
    case 'timestamp':
      return 'google.protobuf.Timestamp'
    case 'duration':
      return 'google.protobuf.Duration'
    case 'opaque':
    case 'struct':
    case 'param':
      return type.name
    default:
      return type.kind
  }
}

/** Formats a type with runtime names and parameters, as in result type errors. */
export function formatRuntimeType(type: Type): string {
  const parameters = parametersOf(type)
  const name = runtimeTypeName(type)
  return parameters.length === 0 ? name : `${name}(${parameters.map(formatRuntimeType).join(', ')})`
}

export const isSameType = (a: Type, b: Type): boolean =>
  a === b || (a.kind === b.kind && formatType(a) === formatType(b))

export const isDynamic = ({ kind }: Type): boolean => kind === 'dyn' || kind === 'error'

/** Returns null if the type is not optional. */
export function unwrapOptionalType(type: Type): Type | null {
  return type.kind === 'opaque' && type.name === 'optional_type' ? (type.parameters[0] ?? null) : null
}

export function parametersOf(type: Type): readonly Type[] {
  switch (type.kind) {
    case 'list':
      return [type.element]
    case 'map':
      return [type.key, type.value]
    case 'opaque':
      return type.parameters
    case 'type':
      return type.of === null ? [] : [type.of]
    default:
      return []
  }
}

function withParameters(type: Type, parameters: readonly Type[]): Type {
  const [first, second] = parameters
  if (type.kind === 'opaque') return { ...type, parameters }
  if (first === undefined) return type
  if (type.kind === 'list') return types.list(first)
  if (type.kind === 'type') return types.type(first)
  return type.kind === 'map' && second !== undefined ? types.map(first, second) : type
}

/** Type parameter bindings. Immutable, so a failed unification needs no rollback. */
export class Substitutions {
  readonly #bindings: ReadonlyMap<string, Type>

  constructor(bindings: ReadonlyMap<string, Type> = new Map()) {
    this.#bindings = bindings
  }

  find(type: Type): Type | undefined {
    return type.kind === 'param' ? this.#bindings.get(type.name) : undefined
  }

  with(name: string, type: Type): Substitutions {
    return new Substitutions(new Map(this.#bindings).set(name, type))
  }

  /** Substitutes bound parameters. Unbound ones are kept, or become `dyn` with `unboundToDyn`. */
  apply(type: Type, unboundToDyn = false): Type {
    const bound = this.find(type)
    if (bound !== undefined) return this.apply(bound, unboundToDyn)
    if (type.kind === 'param') return unboundToDyn ? types.dyn : type
    const parameters = parametersOf(type)
    if (parameters.length === 0) return type
    return withParameters(
      type,
      parameters.map(parameter => this.apply(parameter, unboundToDyn)),
    )
  }
}

/** Returns the substitutions that make `source` assignable to `target`, or null. */
export function unify(substitutions: Substitutions, target: Type, source: Type): Substitutions | null {
  if (source.kind === 'param') {
    const result = bind(substitutions, target, source.name)
    if (result !== null) return result
    if (substitutions.find(source) !== undefined) return null
  }
  if (target.kind === 'param') return bind(substitutions, source, target.name)
  if (isDynamic(target) || isDynamic(source)) return substitutions
  if (target.kind === 'null' || source.kind === 'null')
    return isNullable(target.kind === 'null' ? source : target) ? substitutions : null
  if (target.kind !== source.kind) return null
  if (target.kind === 'type') return substitutions
  if ('name' in target && 'name' in source && target.name !== source.name) return null
  return unifyAll(substitutions, parametersOf(target), parametersOf(source))
}

export function unifyAll(
  substitutions: Substitutions,
  target: readonly Type[],
  source: readonly Type[],
): Substitutions | null {
  if (target.length !== source.length) return null
  let current: Substitutions | null = substitutions
  for (const [index, type] of target.entries()) {
    const sourceType = source[index]
    if (current === null || sourceType === undefined) return null
    current = unify(current, type, sourceType)
  }
  return current
}

const isNullable = ({ kind }: Type): boolean =>
  kind === 'null' || kind === 'opaque' || kind === 'struct' || kind === 'timestamp' || kind === 'duration'

/** Binds the parameter to `type`, or unifies `type` with its existing binding. */
function bind(substitutions: Substitutions, type: Type, name: string): Substitutions | null {
  if (type.kind === 'param' && type.name === name) return substitutions
  const bound = substitutions.find(types.param(name))
  if (bound === undefined) return occurs(substitutions, name, type) ? null : substitutions.with(name, type)
  if (isSameType(type, bound)) return substitutions
  const unified = unify(substitutions, type, bound)
  if (unified === null) return null
  const general = moreGeneral(type, bound)
  return occurs(unified, name, general) ? unified : unified.with(name, general)
}

/** The occurs check: a parameter cannot be bound to a type that contains it. */
function occurs(substitutions: Substitutions, name: string, type: Type): boolean {
  if (type.kind === 'param') {
    if (type.name === name) return true
    const bound = substitutions.find(type)
    return bound !== undefined && occurs(substitutions, name, bound)
  }
  return parametersOf(type).some(parameter => occurs(substitutions, name, parameter))
}

/** Returns the less specific of two compatible types. */
export function moreGeneral(a: Type, b: Type): Type {
  return isLessSpecific(a, b) ? a : b
}

function isLessSpecific(a: Type, b: Type): boolean {
  if (a.kind === 'dyn' || a.kind === 'param') return true
  if (b.kind === 'dyn' || b.kind === 'param' || a.kind !== b.kind) return false
  if (a.kind === 'type') return true
  const [aParams, bParams] = [parametersOf(a), parametersOf(b)]
  if (aParams.length === 0) return isSameType(a, b)
  if (a.kind === 'opaque' && b.kind === 'opaque' && a.name !== b.name) return false
  return (
    aParams.length === bParams.length &&
    aParams.every((parameter, index) => isLessSpecific(parameter, bParams[index] ?? types.dyn))
  )
}
