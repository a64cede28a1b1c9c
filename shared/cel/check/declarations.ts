import type { Type } from './types.ts'

export interface Signature {
  /** True for `receiver.name(…)`; the receiver is then the first of `args`. */
  readonly member: boolean
  readonly args: readonly Type[]
  readonly result: Type
}

/** Looks up struct types and their fields. */
export interface TypeProvider {
  /** `name` must be fully qualified. */
  findStruct(name: string): Type | undefined
  findField(structName: string, field: string): Type | undefined
}

export interface Declarations {
  variable(name: string): Type | undefined
  /** Returns a function's overloads in resolution order. */
  signatures(name: string): readonly Signature[] | undefined
  /** Resolves a type identifier, such as `int` or `net.IP`. */
  findType(name: string): Type | undefined
  readonly provider: TypeProvider
}

export type Reference =
  | { readonly type: 'variable'; readonly name: string }
  /** A type used as a value. */
  | { readonly type: 'typeName'; readonly of: Type }
  | {
      readonly type: 'function'
      readonly name: string
      /** The overloads that match the argument types. */
      readonly overloads: readonly Signature[]
      /** False for a namespaced function such as `sets.contains(…)`. */
      readonly member: boolean
    }
