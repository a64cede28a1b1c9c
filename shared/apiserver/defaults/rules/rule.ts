import { emptyFields, type Fields, isObject, type Value } from '../read.ts'
import type { GoType } from '../table.ts'

/** Serializes a value of a Go type to JSON, without defaults. */
export type WriteJson = (value: Value, type: GoType) => string

/** Defaulting or conversion logic that static defaults cannot express. */
export interface Rule {
  /** Fields for which the table's static default is skipped. */
  readonly decides?: readonly string[]
  /** Mutates the struct. Runs after its static defaults and before nested structs are defaulted. */
  readonly apply: (fields: Fields, writeJson: WriteJson) => void
}

/** Returns a nested struct, creating it if necessary. */
export function inside(fields: Fields, name: string): Fields {
  const value = fields[name]
  if (isObject(value)) return value
  const made = emptyFields()
  fields[name] = made
  return made
}

/** Returns a nested struct or map, or undefined if it is absent. */
export function found(fields: Fields | undefined, name: string): Fields | undefined {
  const value = fields?.[name]
  return isObject(value) ? value : undefined
}

export function listed(fields: Fields | undefined, name: string): readonly Fields[] {
  const value = fields?.[name]
  return Array.isArray(value) ? (value as readonly Value[]).filter(isObject) : []
}

export const text = (value: Value | undefined): string => (typeof value === 'string' ? value : '')

export const isEmpty = (map: Fields | undefined): boolean =>
  map === undefined || Object.keys(map).length === 0

export function fill(fields: Fields, name: string, value: Value): void {
  fields[name] ??= value
}

export function copyMap(map: Fields): Fields {
  const copy = emptyFields()
  for (const key of Object.keys(map)) copy[key] = map[key] ?? null
  return copy
}

/** Removes annotations that the server's internal types store elsewhere. */
export function dropAnnotations(fields: Fields, names: readonly string[]): void {
  const annotations = found(found(fields, 'metadata'), 'annotations')
  if (annotations === undefined) return
  for (const name of names) delete annotations[name]
}

/** Marks fields whose defaults are set by the enclosing struct's rule. */
export const decidedOutside = (...decides: readonly string[]): Rule => ({ decides, apply: () => undefined })
