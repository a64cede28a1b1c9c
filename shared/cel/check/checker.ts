import { type Comprehension, type Expr, operators } from '../syntax/ast.ts'
import type { Issue } from '../syntax/issue.ts'
import type { Declarations, Reference, Signature } from './declarations.ts'
import {
  formatType,
  isDynamic,
  isSameType,
  moreGeneral,
  parametersOf,
  Substitutions,
  type Type,
  types,
  unify,
  unifyAll,
  unwrapOptionalType,
} from './types.ts'

export interface CheckedExpr {
  readonly expr: Expr
  /** Types by node ID. Unresolved type parameters become `dyn`. */
  readonly types: ReadonlyMap<number, Type>
  readonly references: ReadonlyMap<number, Reference>
  readonly issues: readonly Issue[]
  /** The type of the whole expression. */
  readonly type: Type
}

/** Type-checks an expression and resolves its references. */
export function check(expr: Expr, declarations: Declarations): CheckedExpr {
  return new Checker(declarations).run(expr)
}

interface Scope {
  readonly parent: Scope | null
  readonly variables: ReadonlyMap<string, Type>
}

class Checker {
  readonly #declarations: Declarations
  readonly #types = new Map<number, Type>()
  readonly #references = new Map<number, Reference>()
  readonly #issues: Issue[] = []
  #substitutions = new Substitutions()
  #scope: Scope | null = null
  #nextTypeVariable = 0

  constructor(declarations: Declarations) {
    this.#declarations = declarations
  }

  run(expr: Expr): CheckedExpr {
    this.#check(expr)
    const resolved = new Map<number, Type>()
    for (const [id, type] of this.#types) resolved.set(id, this.#substitutions.apply(type, true))
    return {
      expr,
      types: resolved,
      references: this.#references,
      issues: this.#issues,
      type: resolved.get(expr.id) ?? types.error,
    }
  }

  #check(expr: Expr): Type {
    const type = this.#inferType(expr)
    this.#types.set(expr.id, type)
    return type
  }

  #inferType(expr: Expr): Type {
    switch (expr.kind) {
      case 'literal':
        return types[expr.literal.type]
      case 'ident':
        return this.#resolveName(expr, expr.name) ?? this.#reportUndeclared(expr.offset, expr.name)
      case 'select':
        return this.#checkSelect(expr)
      case 'call':
        return this.#checkCall(expr)
      case 'list':
        return this.#checkList(expr)
      case 'map':
        return this.#checkMap(expr)
      case 'struct':
        return this.#checkStruct(expr)
      case 'comprehension':
        return this.#checkComprehension(expr)
    }
  }

  /** Resolves a variable or type name. Returns null if it is undeclared. */
  #resolveName(expr: Expr, rawName: string): Type | null {
    const name = rawName.startsWith('.') ? rawName.slice(1) : rawName
    const variableType = this.#findVariable(name)
    if (variableType !== undefined) {
      this.#references.set(expr.id, { type: 'variable', name })
      return variableType
    }
    const namedType = this.#declarations.provider.findStruct(name) ?? this.#declarations.findType(name)
    if (namedType === undefined) return null
    this.#references.set(expr.id, { type: 'typeName', of: namedType })
    return types.type(namedType)
  }

  #findVariable(name: string): Type | undefined {
    for (let scope = this.#scope; scope !== null; scope = scope.parent) {
      const type = scope.variables.get(name)
      if (type !== undefined) return type
    }
    return this.#declarations.variable(name)
  }

  #checkSelect(expr: Expr & { kind: 'select' }): Type {
    const qualified = expr.testOnly ? null : qualifiedName(expr)
    const namedType = qualified === null ? null : this.#resolveName(expr, qualified)
    if (namedType !== null) return namedType
    const fieldType = this.#checkField(expr, expr.operand, expr.field, false)
    return expr.testOnly ? types.bool : this.#substitutions.apply(fieldType)
  }

  #checkField(expr: Expr, operand: Expr, field: string, optional: boolean): Type {
    const rawOperandType = this.#check(operand)
    const operandType = this.#substitutions.apply(rawOperandType)
    const inner = unwrapOptionalType(operandType)
    const fieldType = this.#getFieldType(expr.offset, inner ?? operandType, field)
    return inner !== null || optional ? types.optional(fieldType) : fieldType
  }

  #getFieldType(offset: number, type: Type, field: string): Type {
    switch (type.kind) {
      case 'map':
        return type.value
      case 'struct': {
        const fieldType = this.#declarations.provider.findField(type.name, field)
        if (fieldType === undefined && this.#declarations.provider.findStruct(type.name) === undefined)
          return this.#reportError(offset, `unexpected failed resolution of '${type.name}'`)
        return fieldType ?? this.#reportError(offset, `undefined field '${field}'`)
      }
      case 'param':
        // Bind the unresolved type parameter to `dyn`.
        this.#tryAssign(types.dyn, type)
        return types.dyn
      default:
        if (!isDynamic(type))
          this.#reportError(
            offset,
            `type '${formatType(this.#substitutions.apply(type))}' does not support field selection`,
          )
        return types.dyn
    }
  }

  #checkCall(expr: Expr & { kind: 'call' }): Type {
    if (expr.name === operators.optSelect) return this.#checkOptionalSelect(expr)
    for (const argument of expr.args) this.#check(argument)
    const name = expr.name.startsWith('.') ? expr.name.slice(1) : expr.name
    if (expr.target === null) return this.#checkFunction(expr, name, null)
    // `sets.contains(a, b)` is a namespaced function if one exists, otherwise a method call.
    const prefix = qualifiedName(expr.target)
    if (prefix !== null) {
      const qualified = `${prefix.replace(/^\./, '')}.${name}`
      if (this.#declarations.signatures(qualified) !== undefined)
        return this.#checkFunction(expr, qualified, null)
    }
    this.#check(expr.target)
    return this.#checkFunction(expr, name, expr.target)
  }

  #checkFunction(expr: Expr & { kind: 'call' }, name: string, target: Expr | null): Type {
    const signatures = this.#declarations.signatures(name)
    if (signatures === undefined) return this.#reportUndeclared(expr.offset, name)
    const operands = target === null ? expr.args : [target, ...expr.args]
    const argTypes = operands.map(operand => this.#types.get(operand.id) ?? types.error)
    const isLogical = name === operators.and || name === operators.or
    const resolution = isLogical
      ? this.#checkLogical(operands, argTypes, signatures)
      : this.#resolveOverload(signatures, argTypes, target !== null)
    if (resolution === null) {
      if (!isLogical) this.#reportNoOverload(expr.offset, name, argTypes, target !== null)
      return types.error
    }
    const { overloads, result } = resolution
    this.#references.set(expr.id, { type: 'function', name, overloads, member: target !== null })
    return result
  }

  #checkLogical(
    operands: readonly Expr[],
    argTypes: readonly Type[],
    signatures: readonly Signature[],
  ): Resolution | null {
    let isValid = true
    for (const [index, type] of argTypes.entries()) {
      if (this.#tryAssign(types.bool, type)) continue
      this.#reportMismatch(operands[index]?.offset ?? -1, types.bool, type)
      isValid = false
    }
    return isValid ? { overloads: signatures, result: types.bool } : null
  }

  #resolveOverload(
    signatures: readonly Signature[],
    argTypes: readonly Type[],
    isMember: boolean,
  ): Resolution | null {
    const overloads: Signature[] = []
    let result: Type | null = null
    for (const signature of signatures) {
      if (signature.member !== isMember) continue
      const instance = this.#instantiate(signature)
      const substitutions = unifyAll(this.#substitutions, argTypes, instance.args)
      if (substitutions === null) continue
      this.#substitutions = substitutions
      overloads.push(signature)
      const candidate = substitutions.apply(instance.result)
      if (result === null) result = candidate
      else if (result.kind !== 'dyn' && !isSameType(candidate, result)) result = types.dyn
    }
    return result === null ? null : { overloads, result }
  }

  /** Replaces the signature's type parameters with fresh type variables. */
  #instantiate({ args, result }: Signature): { readonly args: readonly Type[]; readonly result: Type } {
    const variables = new Map<string, Type>()
    const collect = (type: Type): void => {
      if (type.kind === 'param') {
        if (!variables.has(type.name)) variables.set(type.name, this.#newTypeVariable())
      } else for (const inner of parametersOf(type)) collect(inner)
    }
    for (const type of [result, ...args]) collect(type)
    if (variables.size === 0) return { args, result }
    const substitutions = new Substitutions(variables)
    return {
      args: args.map(type => substitutions.apply(type)),
      result: substitutions.apply(result),
    }
  }

  #checkOptionalSelect(expr: Expr & { kind: 'call' }): Type {
    const [operand, name] = expr.args
    if (operand === undefined || name?.kind !== 'literal' || name.literal.type !== 'string')
      return this.#reportError(expr.offset, 'unsupported optional field selection')
    const result = this.#checkField(expr, operand, name.literal.value, true)
    this.#types.set(name.id, types.string)
    this.#references.set(expr.id, {
      type: 'function',
      name: operators.optSelect,
      overloads: [],
      member: false,
    })
    return this.#substitutions.apply(result)
  }

  #checkList({ elements, optional }: Expr & { kind: 'list' }): Type {
    let joined: Type | null = null
    for (const [index, element] of elements.entries()) {
      const type = this.#check(element)
      const elementType = optional.includes(index) ? this.#unwrapOptional(element, type) : type
      joined = this.#joinTypes(joined, elementType)
    }
    return types.list(joined ?? this.#newTypeVariable())
  }

  #checkMap({ entries }: Expr & { kind: 'map' }): Type {
    let key: Type | null = null
    let value: Type | null = null
    for (const entry of entries) {
      key = this.#joinTypes(key, this.#check(entry.key))
      const type = this.#check(entry.value)
      const valueType = entry.optional ? this.#unwrapOptional(entry.value, type) : type
      value = this.#joinTypes(value, valueType)
    }
    return types.map(key ?? this.#newTypeVariable(), value ?? this.#newTypeVariable())
  }

  /** Returns the element type of an optional entry. */
  #unwrapOptional(expr: Expr, type: Type): Type {
    const inner = unwrapOptionalType(type)
    if (inner === null && type.kind !== 'dyn') this.#reportMismatch(expr.offset, types.optional(type), type)
    return inner ?? type
  }

  #joinTypes(previous: Type | null, current: Type): Type {
    if (previous === null) return current
    return this.#tryAssign(previous, current) ? moreGeneral(previous, current) : types.dyn
  }

  #checkStruct(expr: Expr & { kind: 'struct' }): Type {
    const name = expr.typeName.startsWith('.') ? expr.typeName.slice(1) : expr.typeName
    const type = this.#declarations.provider.findStruct(name)
    if (type === undefined) {
      const nonStructType = this.#resolveName(expr, name)
      if (nonStructType === null) return this.#reportUndeclared(expr.offset, expr.typeName)
      return this.#reportError(
        expr.offset,
        `'${formatType(nonStructType.kind === 'type' ? (nonStructType.of ?? nonStructType) : nonStructType)}' is not a message type`,
      )
    }
    this.#references.set(expr.id, { type: 'typeName', of: type })
    for (const field of expr.fields) {
      const actual = this.#check(field.value)
      const value = field.optional ? this.#unwrapOptional(field.value, actual) : actual
      const expected =
        this.#declarations.provider.findField(name, field.field) ??
        this.#reportError(field.offset, `undefined field '${field.field}'`)
      if (!this.#tryAssign(expected, value))
        this.#reportError(
          field.offset,
          `expected type of field '${field.field}' is '${formatType(expected)}' but provided type is '${formatType(value)}'`,
        )
    }
    return type
  }

  #checkComprehension(expr: Comprehension): Type {
    const rawRangeType = this.#check(expr.range)
    const range = this.#substitutions.apply(rawRangeType)
    const accumulatorType = this.#check(expr.initial)
    this.#scope = { parent: this.#scope, variables: new Map([[expr.accumulator, accumulatorType]]) }
    const [first, second] = this.#getIterationTypes(expr, range)
    const variables = new Map([[expr.variable, first]])
    if (expr.secondVariable !== null) variables.set(expr.secondVariable, second)
    this.#scope = { parent: this.#scope, variables }
    this.#expectType(expr.condition, types.bool)
    this.#expectType(expr.step, accumulatorType)
    this.#leaveScope()
    const result = this.#check(expr.result)
    this.#leaveScope()
    return this.#substitutions.apply(result)
  }

  #leaveScope(): void {
    this.#scope = this.#scope?.parent ?? null
  }

  /** Returns the types of a comprehension's first and second iteration variables. */
  #getIterationTypes({ range, secondVariable }: Comprehension, type: Type): readonly [Type, Type] {
    switch (type.kind) {
      case 'list':
        return secondVariable === null ? [type.element, types.error] : [types.int, type.element]
      case 'map':
        return [type.key, type.value]
      case 'dyn':
      case 'error':
      case 'param':
        this.#tryAssign(types.dyn, type)
        return [types.dyn, types.dyn]
      default:
        this.#reportError(
          range.offset,
          `expression of type '${formatType(this.#substitutions.apply(type))}' cannot be range of a comprehension (must be list, map, or dynamic)`,
        )
        return [types.error, types.error]
    }
  }

  #expectType(expr: Expr, expected: Type): void {
    const type = this.#check(expr)
    if (!this.#tryAssign(expected, type)) this.#reportMismatch(expr.offset, expected, type)
  }

  /** Returns whether the types are compatible, and if so records the new type variable bindings. */
  #tryAssign(expected: Type, actual: Type): boolean {
    const substitutions = unify(this.#substitutions, expected, actual)
    if (substitutions === null) return false
    this.#substitutions = substitutions
    return true
  }

  #newTypeVariable(): Type {
    return types.param(`_var${this.#nextTypeVariable++}`)
  }

  #reportNoOverload(offset: number, name: string, argTypes: readonly Type[], isMember: boolean): void {
    const typeNames = argTypes.map(type => formatType(this.#substitutions.apply(type, true)))
    const signature = isMember
      ? `${typeNames[0]}.(${typeNames.slice(1).join(', ')})`
      : `(${typeNames.join(', ')})`
    this.#reportError(offset, `found no matching overload for '${name}' applied to '${signature}'`)
  }

  #reportMismatch(offset: number, expected: Type, actual: Type): void {
    this.#reportError(offset, `expected type '${formatType(expected)}' but found '${formatType(actual)}'`)
  }

  #reportUndeclared(offset: number, name: string): Type {
    return this.#reportError(offset, `undeclared reference to '${name}' (in container '')`)
  }

  #reportError(offset: number, message: string): Type {
    this.#issues.push({ message, offset })
    return types.error
  }
}

interface Resolution {
  readonly overloads: readonly Signature[]
  readonly result: Type
}

/** Returns null unless the expression is a dotted name such as `a.b.c`. */
function qualifiedName(expr: Expr): string | null {
  if (expr.kind === 'ident') return expr.name
  if (expr.kind !== 'select' || expr.testOnly) return null
  const prefix = qualifiedName(expr.operand)
  return prefix === null ? null : `${prefix}.${expr.field}`
}
