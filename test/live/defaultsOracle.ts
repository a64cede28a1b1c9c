import type { GroupVersionKind, JsonObject } from '#shared/kube/index.ts'
import { runOracle } from './oracleCache.ts'

/** An object to decode and, if `to` is set, convert to another version. */
export interface DefaultsQuestion {
  readonly apiVersion: string
  readonly kind: string
  readonly object: unknown
  readonly to?: { readonly apiVersion: string; readonly kind: string }
}

export interface DefaultsAnswer {
  readonly object?: JsonObject
  readonly error?: string
}

/** Decodes and defaults objects with the upstream Go types. Results are in input order. */
export function askDefaults(
  binary: string,
  questions: readonly DefaultsQuestion[],
): readonly DefaultsAnswer[] {
  const input = questions.map(question => JSON.stringify(question)).join('\n')
  return runOracle(binary, input)
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as DefaultsAnswer)
}

export function kindOf({ apiVersion, kind }: { apiVersion: string; kind: string }): GroupVersionKind {
  const slash = apiVersion.indexOf('/')
  return { group: apiVersion.slice(0, Math.max(0, slash)), version: apiVersion.slice(slash + 1), kind }
}

/** Lists up to five differences between two values, as `path: ours ≠ theirs`. */
export function differencesOf(
  ours: unknown,
  theirs: unknown,
  path = '',
  all: string[] = [],
): readonly string[] {
  if (all.length >= 5 || Object.is(ours, theirs)) return all
  const isDeep = (value: unknown): value is object => typeof value === 'object' && value !== null
  if (!isDeep(ours) || !isDeep(theirs) || Array.isArray(ours) !== Array.isArray(theirs)) {
    all.push(`${path}: ${JSON.stringify(ours)?.slice(0, 300)} ≠ ${JSON.stringify(theirs)?.slice(0, 300)}`)
    return all
  }
  const left = new Map(Object.entries(ours))
  const right = new Map(Object.entries(theirs))
  for (const key of new Set([...left.keys(), ...right.keys()])) {
    differencesOf(left.get(key), right.get(key), `${path}.${key}`, all)
  }
  return all
}
