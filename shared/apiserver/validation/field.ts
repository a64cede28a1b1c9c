import {
  duplicate,
  type FieldProblem,
  forbidden,
  invalid,
  required,
} from '#shared/apiserver/schema/problem.ts'
import { at, fieldsOf, isMapping, listOf, stringOf } from '#shared/kube/index.ts'
import type { Quantity } from '#shared/quantity/quantity.ts'
import { toQuantity } from '#shared/quantity/resourceList.ts'

/** Request details that are available to validation rules. */
export interface ValidationContext {
  readonly minor: number
  readonly isUpdate: boolean
  readonly isDryRun: boolean
  /** Collects the assumptions about server settings that failed rules relied on. */
  readonly assumptions: Set<string>
}

/** Absent, or an empty string, list or map. */
export const isEmpty = (value: unknown): boolean =>
  (value ?? '') === '' || (typeof value === 'object' && Object.keys(value ?? {}).length === 0)

/** A value in the validated object, with the path that the API server reports for it. */
export class Field {
  readonly value: unknown
  /** The value at the same path in the stored object. */
  readonly old: unknown
  readonly path: string
  readonly context: ValidationContext
  readonly parent: Field

  constructor(value: unknown, old: unknown, path: string, context: ValidationContext, parent?: Field) {
    this.value = value ?? undefined
    this.old = old ?? undefined
    this.path = path
    this.context = context
    this.parent = parent ?? this
  }

  get root(): Field {
    return this.parent === this ? this : this.parent.root
  }

  get isSet(): boolean {
    return this.value !== undefined
  }

  get isEmpty(): boolean {
    return isEmpty(this.value)
  }

  get text(): string {
    return stringOf(this.value)
  }

  /** NaN if the value is not a number, so every comparison with it is false. */
  get number(): number {
    return typeof this.value === 'number' || typeof this.value === 'bigint' ? Number(this.value) : Number.NaN
  }

  get quantity(): Quantity | null {
    return toQuantity(this.value)
  }

  get items(): readonly Field[] {
    const old = listOf(this.old)
    return listOf(this.value).map((item, index) => this.#child(item, old[index], `${this.path}[${index}]`))
  }

  get keys(): readonly string[] {
    return Object.keys(fieldsOf(this.value))
  }

  /** Returns a child field. `path` may be a dotted path. */
  get(path: string): Field {
    const dot = path.indexOf('.')
    if (dot >= 0) return this.get(path.slice(0, dot)).get(path.slice(dot + 1))
    return this.#child(at(this.value, path), at(this.old, path), this.path ? `${this.path}.${path}` : path)
  }

  /** An entry of a map. */
  entry(key: string): Field {
    return this.#child(at(this.value, key), at(this.old, key), `${this.path}[${key}]`)
  }

  has(name: string): boolean {
    return isMapping(this.value) && (at(this.value, name) ?? null) !== null
  }

  is(...values: readonly unknown[]): boolean {
    return values.includes(this.value)
  }

  withValue(value: unknown): Field {
    return new Field(value, this.old, this.path, this.context, this.parent)
  }

  /** The API server reports some fields under a path that differs from the JSON path. */
  withPath(path: string): Field {
    return new Field(this.value, this.old, path, this.context, this.parent)
  }

  invalid(detail: string, displayValue: unknown = this.value): FieldProblem {
    return invalid(this.path, displayValue, detail)
  }

  required(detail = ''): FieldProblem {
    return required(this.path, detail)
  }

  forbidden(detail: string): FieldProblem {
    return forbidden(this.path, detail)
  }

  duplicate(displayValue: unknown = this.value): FieldProblem {
    return duplicate(this.path, displayValue)
  }

  #child(value: unknown, old: unknown, path: string): Field {
    return new Field(value, old, path, this.context, this)
  }
}

/** @param old The stored object, or null for a create. */
export const rootField = (object: unknown, old: unknown, minor: number): Field =>
  new Field(object, old, '', { minor, isUpdate: old !== null, isDryRun: false, assumptions: new Set() })
