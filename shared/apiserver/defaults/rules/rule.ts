import { emptyFields, type Fields, isObject, type Value } from '../read.ts'
import type { GoType } from '../table.ts'

/** Serializes a value of a Go type to JSON, without defaults. */
export type WriteJson = (value: Value, type: GoType) => string

/** Defaulting or conversion logic that static defaults cannot express. */
export interface DefaultingRule {
  /** Fields for which the table's static default is skipped. */
  readonly overrides?: readonly string[]
  /** Mutates the struct. Runs after its static defaults and before nested structs are defaulted. */
  readonly apply: (fields: Fields, writeJson: WriteJson) => void
}

/** Returns a nested struct, creating it if necessary. */
export function ensureChild(fields: Fields, name: string): Fields {
  const value = fields[name]
  if (isObject(value)) return value
  const child = emptyFields()
  fields[name] = child
  return child
}

/** Returns a nested struct or map, or undefined if it is absent. */
export function getChild(fields: Fields | undefined, name: string): Fields | undefined {
  const value = fields?.[name]
  return isObject(value) ? value : undefined
}

export function getChildren(fields: Fields | undefined, name: string): readonly Fields[] {
  const value = fields?.[name]
  return Array.isArray(value) ? (value as readonly Value[]).filter(isObject) : []
}

export const isEmpty = (map: Fields | undefined): boolean =>
  map === undefined || Object.keys(map).length === 0

export function setDefault(fields: Fields, name: string, value: Value): void {
  fields[name] ??= value
}

export const copyMap = (map: Fields): Fields => Object.assign(emptyFields(), map)

/** Removes annotations that the server's internal types store elsewhere. */
export function dropAnnotations(fields: Fields, names: readonly string[]): void {
  const annotations = getChild(getChild(fields, 'metadata'), 'annotations')
  if (annotations === undefined) return
  for (const name of names) delete annotations[name]
}

/** Marks fields whose defaults are set by the enclosing struct's rule. */
export const defaultedByParent = (...overrides: readonly string[]): DefaultingRule => ({
  overrides,
  apply: () => undefined,
})
