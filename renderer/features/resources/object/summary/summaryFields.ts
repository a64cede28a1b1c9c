import type { Tone } from '#shared/ipc/index.ts'
import type { GroupKind } from '#shared/kinds/index.ts'
import { type ContextId, timeAt } from '#shared/kube/index.ts'

/** One piece of a field's value. A field is a labeled row in an object's summary, such as `Phase: Running`. */
export type FieldPart =
  | { readonly type: 'text'; readonly text: string }
  /** Monospace text, such as a name or an expression. */
  | { readonly type: 'code'; readonly text: string }
  | { readonly type: 'chip'; readonly text: string; readonly tone: Tone | null }
  | { readonly type: 'time'; readonly timestamp: number }
  | { readonly type: 'link'; readonly kind: GroupKind; readonly namespace: string; readonly name: string }
  /** A link to another view. */
  | { readonly type: 'view'; readonly text: string; readonly getUrl: (context: ContextId) => string }

export interface Field {
  readonly label: string
  readonly parts: readonly FieldPart[]
}

export interface SummaryTable {
  readonly title: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (readonly FieldPart[])[])[]
}

/** The summary of one object. */
export interface Summary {
  readonly fields: readonly Field[]
  readonly tables: readonly SummaryTable[]
  /** Comes before the fields. */
  readonly leadTable?: SummaryTable
}

export const textPart = (value: string): FieldPart => ({ type: 'text', text: value })
export const codePart = (value: string): FieldPart => ({ type: 'code', text: value })
export const chipPart = (value: string, tone: Tone | null = null): FieldPart => ({
  type: 'chip',
  text: value,
  tone,
})
export const linkPart = (kind: GroupKind, namespace: string, name: string): FieldPart => ({
  type: 'link',
  kind,
  namespace,
  name,
})

export const optionalLink = (kind: GroupKind, namespace: string, name: string): FieldPart | null =>
  name === '' ? null : linkPart(kind, namespace, name)
export const viewLink = (value: string, getUrl: (context: ContextId) => string): FieldPart => ({
  type: 'view',
  text: value,
  getUrl,
})

/** Returns a part that shows a timestamp's age, or null if the value is not a timestamp. */
export function time(value: unknown): FieldPart | null {
  const timestamp = timeAt(value)
  return timestamp === 0 ? null : { type: 'time', timestamp }
}

/** A string or a number as text. Empty for other values. */
export function scalarText(value: unknown): string {
  return ['string', 'number', 'bigint'].includes(typeof value) ? String(value) : ''
}

/** Returns a single field, or an empty array if all parts are null. */
export function toField(label: string, ...parts: readonly (FieldPart | null)[]): readonly Field[] {
  const nonNullParts = parts.filter(part => part !== null)
  return nonNullParts.length === 0 ? [] : [{ label, parts: nonNullParts }]
}

/** Converts a scalar to a part. Returns null for empty strings and non-scalar values. */
export function scalarPart(value: unknown): FieldPart | null {
  if (typeof value === 'string') return value === '' ? null : codePart(value)
  if (['number', 'bigint', 'boolean'].includes(typeof value)) return textPart(String(value))
  return null
}

/** File modes are stored in decimal but usually read in octal: `420 (0644)`. */
export function formatFileMode(mode: number): string {
  return `${mode} (0${mode.toString(8)})`
}

/** Builds one field per label, omitting those with no parts. */
export function toFields(
  partsByLabel: Record<string, FieldPart | null | readonly (FieldPart | null)[]>,
): readonly Field[] {
  return Object.entries(partsByLabel).flatMap(([label, parts]) => toField(label, ...[parts].flat()))
}
