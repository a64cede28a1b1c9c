/** Matches an object against a pattern with anchors. Source: kyverno, pkg/engine/validate and pkg/engine/anchor. */
import { formatGoType, formatGoValue } from '#shared/apiserver/go/index.ts'
import type { ObjectPath } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { at, type Fields, isMapping, isSet, ownValue } from '#shared/kube/index.ts'
import { type Budget, Undetermined } from './budget.ts'
import { matchesValue } from './patternValue.ts'

export interface PatternMismatch {
  /**
   * `condition` is an unmet conditional or global anchor. It becomes `skip` when it makes a whole mapping or
   * list inapplicable. `error` is a failure that Kyverno reports without a path.
   */
  readonly type: 'fail' | 'negation' | 'condition' | 'skip' | 'error'
  readonly path: ObjectPath
  /** The part of the pattern that does not match, and the value at `path`. */
  readonly expected: unknown
  readonly actual: unknown
  /** The field must match `*`, but is not set. */
  readonly isMissing?: boolean
}

export const isSkipped = ({ type }: PatternMismatch): boolean => type === 'condition' || type === 'skip'

const formatPath = (path: ObjectPath): string => `/${path.map(key => `${key}/`).join('')}`

/** The path in Kyverno's messages. */
export const formatFailedPath = ({ path, isMissing }: PatternMismatch): string =>
  formatPath(isMissing ? path.slice(0, -1) : path)

/** Kyverno's message for a mismatch, which it shows instead of the path in an `error`. */
export function describeMismatch(mismatch: PatternMismatch): string {
  const { type, expected, actual, isMissing } = mismatch
  const path = formatFailedPath(mismatch)
  if (type === 'negation') return `negation anchor matched in resource: ${path} is not allowed`
  if (isMissing) return `${path}/${mismatch.path.at(-1)} not found`
  if (isMapping(expected))
    return `pattern and resource have different structures. Path: ${path}. Expected map[string]interface {}, found ${formatGoType(actual)}`
  if (!Array.isArray(expected))
    return `resource value '${formatGoValue(actual)}' does not match '${formatGoValue(expected)}' at path ${path}`
  if (!Array.isArray(actual))
    return `validation rule failed at path ${path}, resource does not satisfy the expected overlay pattern`
  return expected.length === 0 ? 'pattern Array empty' : `existence anchor validation failed at path ${path}`
}

/** `anchor` is null for a plain key, and empty for a conditional anchor. */
export function parseAnchor(text: string): { readonly anchor: string | null; readonly key: string } {
  const [, anchor = null, key = text] = /^([+<=X^]?)\((.+)\)$/.exec(text.trim()) ?? []
  return { anchor, key }
}

interface Entry extends ReturnType<typeof parseAnchor> {
  readonly text: string
  readonly pattern: unknown
}

const isAnchor = ({ anchor }: Pick<Entry, 'anchor'>): boolean => anchor !== null && anchor !== '+'

const hasAnchors = (pattern: unknown): boolean =>
  typeof pattern === 'object' &&
  Object.entries(pattern ?? {}).some(([key, item]) => isAnchor(parseAnchor(key)) || hasAnchors(item))

const entryCache = new WeakMap<Fields, { readonly anchors: Entry[]; readonly fields: Entry[] }>()

/** Returns the keys in Kyverno's order: anchors, then the fields that contain anchors, then the other fields. */
function getEntries(pattern: Fields): { readonly anchors: Entry[]; readonly fields: Entry[] } {
  return getOrCreate(entryCache, pattern, () => {
    const [anchors, fields]: [Entry[], Entry[]] = [[], []]
    for (const text of Object.keys(pattern).sort()) {
      const entry = { ...parseAnchor(text), text, pattern: pattern[text] }
      if (isAnchor(entry) && entry.anchor !== '<') anchors.push(entry)
      else if (entry.anchor === '<' || hasAnchors(entry.pattern)) fields.unshift(entry)
      else fields.push(entry)
    }
    return { anchors, fields }
  })
}

type Result = PatternMismatch | null

class PatternMatcher {
  readonly #budget: Budget
  readonly #hasInt64: boolean
  /** Whether the key of each conditional and existence anchor was found anywhere. */
  readonly #anchorKeys = new Map<string, boolean>()

  constructor(budget: Budget, hasInt64: boolean) {
    this.#budget = budget
    this.#hasInt64 = hasInt64
  }

  run(value: unknown, pattern: unknown): Result {
    const mismatch = this.#match(value, pattern, [])
    const isKeyMissing = [...this.#anchorKeys.values()].includes(false)
    return mismatch?.type === 'fail' && isKeyMissing ? { ...mismatch, type: 'error' } : mismatch
  }

  #match(actual: unknown, expected: unknown, path: ObjectPath): Result {
    this.#budget.spend(1, path.length)
    if (isMapping(expected) && isMapping(actual)) return this.#matchMapping(actual, expected, path)
    const mismatch = { type: 'fail', path, expected, actual } as const
    if (isMapping(expected)) return mismatch
    if (!Array.isArray(expected))
      return [actual].flat().every(item => this.#matchLeaf(item, expected)) ? null : mismatch
    const [first] = expected
    if (!Array.isArray(actual) || first === undefined) return mismatch
    if (Array.isArray(first))
      throw new Undetermined('Gatehouse does not evaluate a pattern for a list of lists.')
    return isMapping(first) ? this.#matchItems(actual, first, path) : this.#match(actual, first, path)
  }

  #matchLeaf(value: unknown, pattern: unknown): boolean {
    const isInt64 = this.#hasInt64 && Number.isInteger(value)
    return matchesValue(isInt64 ? BigInt(value as number) : value, pattern, this.#budget)
  }

  #matchItems(items: readonly unknown[], pattern: Fields, path: ObjectPath): Result {
    let skipped: Result = null
    let isApplied = false
    for (const [index, item] of items.entries()) {
      const mismatch = this.#match(item, pattern, [...path, index])
      if (mismatch === null) isApplied = true
      else if (isSkipped(mismatch)) skipped ??= { ...mismatch, type: 'skip' }
      else return mismatch
    }
    return isApplied ? null : skipped
  }

  #matchMapping(mapping: Fields, pattern: Fields, path: ObjectPath): Result {
    const { anchors, fields } = getEntries(this.#expandLabelKeys(mapping, pattern, path))
    for (const { anchor, key, text } of anchors)
      if (anchor === '' || anchor === '^')
        this.#anchorKeys.set(text, this.#anchorKeys.get(text) || Object.hasOwn(mapping, key))
    let skipped: Result = null
    let [isApplied, isConditionUnmet] = [false, false]
    for (const entry of anchors) {
      const mismatch = this.#matchEntry(mapping, entry, path)
      isConditionUnmet ||= mismatch?.type === 'condition'
      if (mismatch === null) isApplied = true
      else if (isSkipped(mismatch)) skipped ??= mismatch
      else if (!isConditionUnmet) return mismatch
    }
    if (skipped !== null && (!isApplied || isConditionUnmet)) return { ...skipped, type: 'skip' }
    for (const entry of fields) {
      const mismatch = this.#matchEntry(mapping, entry, path)
      if (mismatch !== null) return mismatch
    }
    return null
  }

  #matchEntry(mapping: Fields, entry: Entry, parent: ObjectPath): Result {
    const { anchor, pattern: expected } = entry
    const key = isAnchor(entry) ? entry.key : entry.text
    const [actual, path] = [ownValue(mapping, key), [...parent, key]]
    const stop = (type: PatternMismatch['type']): PatternMismatch => ({ type, path, expected, actual })
    if (!isAnchor(entry) && expected === '*')
      return isSet(mapping, key) ? null : { ...stop('fail'), isMissing: true }
    if (!isAnchor(entry)) return this.#match(actual, expected, path)
    if (actual === undefined) return anchor === '' ? stop('condition') : null
    if (anchor === 'X') return stop('negation')
    if (anchor !== '^') {
      const mismatch = this.#match(actual, expected, path)
      return mismatch === null || anchor === '=' ? mismatch : { ...mismatch, type: 'condition' }
    }
    if (!Array.isArray(actual) || !Array.isArray(expected) || !expected.every(isMapping))
      throw new Undetermined('An existence anchor is used on something other than a list of mappings.')
    const exists = (pattern: unknown): boolean =>
      actual.some((item, index) => this.#match(item, pattern, [...path, index]) === null)
    return expected.every(exists) ? null : stop('fail')
  }

  /** Replaces wildcard keys of labels and annotations with a key of the object. Drops values other than strings. */
  #expandLabelKeys(mapping: Fields, pattern: Fields, path: ObjectPath): Fields {
    if (path.at(-2) !== 'metadata' || !['labels', 'annotations'].includes(String(path.at(-1)))) return pattern
    const entries = Object.entries(pattern).filter(([, value]) => typeof value === 'string')
    if (entries.length === Object.keys(pattern).length && !entries.some(([text]) => /[*?]/.test(text)))
      return pattern
    return Object.fromEntries(
      entries.map(([text, value]) => {
        const { anchor, key } = parseAnchor(text)
        const names = Object.keys(mapping).filter(name => this.#budget.matches(key, name))
        if (anchor !== 'X' && new Set(names.map(name => this.#matchLeaf(at(mapping, name), value))).size > 1)
          throw new Undetermined(
            'A wildcard matches keys with different results, and Kyverno picks one at random.',
          )
        const name = names[0] ?? key
        return [anchor === null ? name : `${anchor}(${name})`, value]
      }),
    )
  }
}

/**
 * Returns null if the value matches.
 * @param hasInt64 Kyverno holds the value's integers as int64, which changes how they match strings
 */
export const matchPattern = (value: unknown, pattern: unknown, budget: Budget, hasInt64: boolean): Result =>
  new PatternMatcher(budget, hasInt64).run(value, pattern)
