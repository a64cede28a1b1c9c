import type { GroupVersionKind, JsonObject } from '#shared/kube/index.ts'
import { runOracle } from './oracleCache.ts'

/** An object to decode and, if `to` is set, convert to another version. */
export interface DefaultsQuery {
  readonly apiVersion: string
  readonly kind: string
  readonly object: unknown
  readonly to?: { readonly apiVersion: string; readonly kind: string }
}

export interface DefaultsResult {
  readonly object?: JsonObject
  readonly error?: string
}

/** Decodes and defaults objects with the upstream Go types. Results are in input order. */
export function runDefaultsOracle(
  binary: string,
  queries: readonly DefaultsQuery[],
): readonly DefaultsResult[] {
  const input = queries.map(query => JSON.stringify(query)).join('\n')
  return runOracle(binary, input)
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as DefaultsResult)
}

export function toGroupVersionKind({
  apiVersion,
  kind,
}: {
  apiVersion: string
  kind: string
}): GroupVersionKind {
  const slash = apiVersion.indexOf('/')
  return { group: apiVersion.slice(0, Math.max(0, slash)), version: apiVersion.slice(slash + 1), kind }
}

/** Lists up to five differences between two values, as `path: ours ≠ theirs`. */
export function findDifferences(
  ours: unknown,
  theirs: unknown,
  path = '',
  differences: string[] = [],
): readonly string[] {
  if (differences.length >= 5 || Object.is(ours, theirs)) return differences
  const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
  if (!isObject(ours) || !isObject(theirs) || Array.isArray(ours) !== Array.isArray(theirs)) {
    differences.push(
      `${path}: ${JSON.stringify(ours)?.slice(0, 300)} ≠ ${JSON.stringify(theirs)?.slice(0, 300)}`,
    )
    return differences
  }
  const left = new Map(Object.entries(ours))
  const right = new Map(Object.entries(theirs))
  for (const key of new Set([...left.keys(), ...right.keys()])) {
    findDifferences(left.get(key), right.get(key), `${path}.${key}`, differences)
  }
  return differences
}
