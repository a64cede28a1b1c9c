import { getOrCreate } from '#shared/async/index.ts'
import type { TypeProvider } from '../check/declarations.ts'
import { type Type, types } from '../check/types.ts'
import type { CompiledExpression, Evaluation } from '../environment.ts'
import { CelError, OpaqueValue, type Result } from '../values/value.ts'

export const variablesType = types.struct('kubernetes.variables')

/** The policy variables declared so far, with their types. */
export class DeclaredVariables implements TypeProvider {
  readonly #expressions = new Map<string, CompiledExpression>()

  get names(): readonly string[] {
    return [...this.#expressions.keys()]
  }

  add(name: string, compiled: CompiledExpression): void {
    this.#expressions.set(name, compiled)
  }

  find(name: string): CompiledExpression | undefined {
    return this.#expressions.get(name)
  }

  findStruct(name: string): Type | undefined {
    return name === 'kubernetes.variables' ? variablesType : undefined
  }

  findField(struct: string, field: string): Type | undefined {
    const compiled = struct === 'kubernetes.variables' ? this.#expressions.get(field) : undefined
    return compiled === undefined ? undefined : declaredType(compiled)
  }
}

const primitiveKinds = new Set<Type['kind']>([
  ...(['bool', 'bytes', 'double', 'duration', 'int', 'null'] as const),
  ...(['string', 'timestamp', 'uint'] as const),
])

/** Primitive types, and lists and maps of them, are preserved. Other types become `dyn`. */
function declaredType({ issues, type }: CompiledExpression): Type {
  return issues.length > 0 ? types.dyn : widenType(type)
}

function widenType(type: Type): Type {
  if (primitiveKinds.has(type.kind)) return type
  if (type.kind === 'list') return types.list(widenType(type.element))
  if (type.kind === 'map') return types.map(widenType(type.key), widenType(type.value))
  return types.dyn
}

/** Evaluates each variable on first use and charges its cost to the expression that used it. */
export class LazyVariables extends OpaqueValue {
  readonly type = variablesType
  readonly #declared: DeclaredVariables
  readonly #evaluate: (compiled: CompiledExpression) => Evaluation
  #cache: Map<string, Result> | undefined
  #cost = 0

  constructor(declared: DeclaredVariables, evaluate: (compiled: CompiledExpression) => Evaluation) {
    super()
    this.#declared = declared
    this.#evaluate = evaluate
  }

  equals(other: OpaqueValue): boolean {
    return other === this
  }

  override get equalityCost(): null {
    return null
  }

  override get size(): number {
    return this.#declared.names.length
  }

  override field(name: string): Result | undefined {
    const compiled = this.#declared.find(name)
    if (compiled === undefined) return undefined
    this.#cache ??= new Map()
    return getOrCreate(this.#cache, name, () => this.#evaluateVariable(name, compiled))
  }

  #evaluateVariable(name: string, compiled: CompiledExpression): Result {
    const prefix = `composited variable "${name}" fails` // The API server's wording.
    if (compiled.issues.length > 0) return new CelError(`${prefix} to compile: ${compiled.message}`)
    const { result, cost } = this.#evaluate(compiled)
    this.#cost += cost
    return result instanceof CelError ? new CelError(`${prefix} to evaluate: ${result.message}`) : result
  }

  /** Returns and resets the accumulated cost. */
  takeCost(): number {
    const cost = this.#cost
    this.#cost = 0
    return cost
  }

  override toString(): string {
    return `{${this.#declared.names.join(', ')}}`
  }
}
