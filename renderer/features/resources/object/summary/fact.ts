import type { Tone } from '#shared/ipc/index.ts'
import type { KindName } from '#shared/kinds/index.ts'
import { type ContextId, timeAt } from '#shared/kube/index.ts'

/** One piece of a fact's value. A fact is a labeled row in an object's summary, such as `Phase: Running`. */
export type FactPart =
  | { readonly type: 'text'; readonly text: string }
  /** Monospace text, such as a name or an expression. */
  | { readonly type: 'code'; readonly text: string }
  | { readonly type: 'chip'; readonly text: string; readonly tone: Tone | null }
  | { readonly type: 'time'; readonly timestamp: number }
  | { readonly type: 'link'; readonly kind: KindName; readonly namespace: string; readonly name: string }
  /** A link to another view. */
  | { readonly type: 'view'; readonly text: string; readonly getUrl: (context: ContextId) => string }

export interface Fact {
  readonly term: string
  readonly parts: readonly FactPart[]
}

export interface FactTable {
  readonly title: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (readonly FactPart[])[])[]
}

/** The summary of one object. */
export interface Facts {
  readonly facts: readonly Fact[]
  readonly tables: readonly FactTable[]
}

export const text = (value: string): FactPart => ({ type: 'text', text: value })
export const code = (value: string): FactPart => ({ type: 'code', text: value })
export const chip = (value: string, tone: Tone | null = null): FactPart => ({
  type: 'chip',
  text: value,
  tone,
})
export const link = (kind: KindName, namespace: string, name: string): FactPart => ({
  type: 'link',
  kind,
  namespace,
  name,
})

export const optionalLink = (kind: KindName, namespace: string, name: string): FactPart | null =>
  name === '' ? null : link(kind, namespace, name)
export const viewLink = (value: string, getUrl: (context: ContextId) => string): FactPart => ({
  type: 'view',
  text: value,
  getUrl,
})

/** Returns a part that shows a timestamp's age, or null if the value is not a timestamp. */
export function time(value: unknown): FactPart | null {
  const timestamp = timeAt(value)
  return timestamp === 0 ? null : { type: 'time', timestamp }
}

/** A string or a number as text. Empty for other values. */
export function scalarText(value: unknown): string {
  return ['string', 'number', 'bigint'].includes(typeof value) ? String(value) : ''
}

/** Returns a single fact, or an empty array if all parts are null. */
export function fact(term: string, ...parts: readonly (FactPart | null)[]): readonly Fact[] {
  const present = parts.filter(part => part !== null)
  return present.length === 0 ? [] : [{ term, parts: present }]
}

/** Converts a scalar to a part. Returns null for empty strings and non-scalar values. */
export function scalar(value: unknown): FactPart | null {
  if (typeof value === 'string') return value === '' ? null : code(value)
  if (['number', 'bigint', 'boolean'].includes(typeof value)) return text(String(value))
  return null
}

/** File modes are stored in decimal but usually read in octal: `420 (0644)`. */
export function formatFileMode(mode: number): string {
  return `${mode} (0${mode.toString(8)})`
}

/** Builds facts from a map of terms. Terms without any part are left out. */
export function toFacts(
  terms: Record<string, FactPart | null | readonly (FactPart | null)[]>,
): readonly Fact[] {
  return Object.entries(terms).flatMap(([term, parts]) => fact(term, ...[parts].flat()))
}
