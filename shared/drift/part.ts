import type { LinkedObject } from '#shared/kinds/index.ts'
import {
  compareNames,
  type Fields,
  fieldsOf,
  isMapping,
  maxJsonDepth,
  parseJsonExact,
} from '#shared/kube/index.ts'
import type { Origin } from './origin.ts'

/** One object, reduced to the fields that have an effect. */
export interface Part {
  readonly link: LinkedObject
  readonly origin?: Origin | null
  /** The fields as JSON with sorted keys, so that equal text means equal effect. */
  readonly json: string
  /** Set if `json` has masks, which change with every start. Only for digests: it must never be shown. */
  readonly unmaskedJson?: string
  /** For a parameter: the fields that release c07f901f compared, if they are not the same. */
  readonly released?: Part
}

export function contentOf({ json }: Part): Fields {
  return fieldsOf(parseJsonExact(json))
}

export const toSortedJson = (value: unknown): string => JSON.stringify(sortKeys(value, 0) ?? null)

function sortKeys(value: unknown, depth: number): unknown {
  if (depth > maxJsonDepth) return null
  if (Array.isArray(value)) return value.map(item => sortKeys(item, depth + 1))
  if (!isMapping(value)) return value
  const keys = Object.keys(value).sort()
  return Object.fromEntries(keys.map(key => [key, sortKeys(value[key], depth + 1)]))
}

/** Sorts a list in which order and repetition have no effect. Named items are sorted by name. */
export function toSet<Item>(items: readonly Item[]): readonly Item[] {
  if (items.length < 2) return items
  const byText = new Map(items.map(item => [toSortedJson([fieldsOf(item).name, item]), item]))
  return [...byText].sort(([a], [b]) => compareNames(a, b)).map(([, item]) => item)
}
