/** Compares a live object with its manifest. Only the fields that the manifest sets count. */

import { isBuiltIn, withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { compare, diffLines, pairItems } from '#shared/diff/index.ts'
import type { HelmDrift } from '#shared/ipc/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isEqual,
  isMapping,
  isScalar,
  type KubeObject,
  listOf,
  mapValues,
  objectOf,
  parseApiVersion,
  quantityToNumber,
} from '#shared/kube/index.ts'
import { maskObject } from './mask.ts'

/** Lists whose order changes their meaning. */
const orderedLists = ['args', 'command']
/** Keyed lists that controllers and webhooks are not expected to extend. */
const exactMatchLists = ['subjects']
/** Fields whose empty value selects everything or allows nothing. */
const meaningfulIfEmpty = /^(?!nodeSelector)(\w*[sS]elector|ingress|egress|rules|subjects)$/
const quantityMaps = ['requests', 'limits', 'hard']

/** An explicit `false` in the manifest that the API server omits when storing the object. */
const omittedFalse = Symbol('false')

const isZeroValue = (value: unknown): boolean => value === '' || value === 0 || value === false

export function detectDrift(manifest: KubeObject, live: KubeObject, revealSecrets: boolean): HelmDrift {
  const kind = { ...parseApiVersion(manifest.apiVersion), kind: manifest.kind }
  const declared = getDeclaredFields(manifest)
  const decoded = withDefaults(kind, objectOf(declared)).object
  let expected = toStoredForm(declared, decoded)
  let actual = new LiveProjector(!isBuiltIn(kind)).project(expected, live, '', '')
  // An added field can make a NetworkPolicy more permissive, so compare its whole spec.
  if (kind.group === 'networking.k8s.io' && kind.kind === 'NetworkPolicy') {
    expected = { ...fieldsOf(expected), spec: decoded.spec }
    actual = { ...fieldsOf(actual), spec: withDefaults(kind, objectOf(live)).object.spec }
  }
  if (isEqual(expected, actual)) return { state: 'inSync' }
  const [before, after] = [expected, actual].map(restoreFalse)
  const diff = revealSecrets ? compare(before, after) : compare(maskObject(before), maskObject(after, before))
  return { state: 'drifted', rows: diffLines(diff) }
}

function restoreFalse(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(restoreFalse)
  if (!isMapping(value)) return value === omittedFalse ? false : value
  return mapValues(value, restoreFalse)
}

/** Drops fields that a client cannot set, and merges a Secret's `stringData` into `data`. */
function getDeclaredFields({ status: _status, metadata, ...rest }: KubeObject): Fields {
  const { name, annotations, finalizers } = metadata
  // Helm overwrites this label.
  const labels = { ...fieldsOf(metadata.labels), 'app.kubernetes.io/managed-by': null }
  const declared = { ...rest, metadata: { name, labels, annotations, finalizers } }
  if (rest.kind === 'ClusterRole' && rest.aggregationRule) return { ...declared, rules: null }
  if (rest.kind !== 'Secret' || rest.apiVersion !== 'v1') return declared
  const encoded = Object.entries(fieldsOf(rest.stringData)).map(([key, text]) => [
    key,
    Buffer.from(String(text ?? '')).toString('base64'),
  ])
  return { ...declared, stringData: null, data: { ...fieldsOf(rest.data), ...Object.fromEntries(encoded) } }
}

/**
 * Converts a manifest value to its stored form, without defaults. Returns undefined if it sets nothing.
 * @param decoded the same value as decoded by the API server, with canonical quantities and defaults
 */
function toStoredForm(declared: unknown, decoded: unknown, field = ''): unknown {
  const keepEmpty = meaningfulIfEmpty.test(field)
  if (isMapping(declared)) {
    const entries = Object.entries(declared)
      .map(([key, value]) => [key, toStoredForm(value, at(decoded, key), key)])
      .filter(([, value]) => value !== undefined)
    return entries.length === 0 && !(keepEmpty && decoded) ? undefined : Object.fromEntries(entries)
  }
  if (Array.isArray(declared)) {
    const items = declared.map((item, index) => toStoredForm(item, listOf(decoded)[index]) ?? {})
    return items.length === 0 && !keepEmpty ? undefined : items
  }
  if (declared === null) return undefined
  // The API server drops or defaults most zero values. Of those, only `false` is still compared.
  if (isZeroValue(declared) && String(decoded) !== String(declared))
    return declared === false ? omittedFalse : undefined
  return typeof decoded === 'string' ? decoded : declared
}

/** Reduces a live value to the expected fields. Equivalent values are replaced by the expected ones. */
class LiveProjector {
  /** Operators write custom resources back without zero values and with canonical quantities. */
  readonly #isCustomResource: boolean

  constructor(isCustomResource: boolean) {
    this.#isCustomResource = isCustomResource
  }

  project(expected: unknown, live: unknown, field: string, parentField: string): unknown {
    if (isEqual(expected, [])) return live ?? expected
    if (isEqual(expected, {}) && /selector$/i.test(field))
      return (live || this.#isCustomResource) && toStoredForm(live, live) === undefined ? expected : live
    if (isMapping(expected) && (isMapping(live) || live === undefined || live === null)) {
      const entries = Object.entries(expected)
        .map(([key, value]) => [key, this.project(value, at(live, key), key, field)])
        .filter(([, value]) => value !== undefined)
      return entries.length === 0 && !isMapping(live) ? undefined : Object.fromEntries(entries)
    }
    if (Array.isArray(expected) && Array.isArray(live)) return this.#projectList(expected, live, field)
    return this.#isEquivalent(expected, live, parentField) ? expected : live
  }

  #isEquivalent(expected: unknown, live: unknown, parentField: string): boolean {
    if (expected === omittedFalse) return live === undefined || live === false
    if (!this.#isCustomResource) return false
    if (live === undefined) return isZeroValue(expected)
    if (!quantityMaps.includes(parentField) || !isScalar(live)) return false
    const [left, right] = [expected, live].map(value => quantityToNumber(String(value))?.toPrecision(15))
    return left !== undefined && left === right
  }

  /** Ignores extra items in keyed lists, because webhooks and controllers add items such as sidecars. */
  #projectList(expected: readonly unknown[], live: readonly unknown[], field: string): readonly unknown[] {
    if (orderedLists.includes(field)) return live
    if (field === 'finalizers') return expected.filter(item => live.includes(item))
    const { pairs, isKeyed } = pairItems(expected, live, null)
    if (!isKeyed || exactMatchLists.includes(field)) return this.#projectUnkeyedList(expected, live, field)
    const liveIndexes = new Map(pairs.map(({ from, to }) => [from, to]))
    return expected.flatMap((item, index) => {
      const liveIndex = liveIndexes.get(index) ?? null
      return liveIndex === null ? [] : [this.project(item, live[liveIndex], field, '')]
    })
  }

  /** Ignores the order. Live items without a match count as changed or added. */
  #projectUnkeyedList(
    expected: readonly unknown[],
    live: readonly unknown[],
    field: string,
  ): readonly unknown[] {
    const project = (item: unknown, liveItem: unknown): unknown => this.project(item, liveItem, field, '')
    // Match the largest items first, so that an item with fewer fields does not match the live item of a more
    // specific one.
    const bySize = expected
      .map((item, index) => ({ item, index, size: JSON.stringify([item]).length }))
      .sort((a, b) => b.size - a.size)
    const unmatched = [...live]
    const matched = new Set<number>()
    for (const { item, index } of bySize) {
      const liveIndex = unmatched.findIndex(liveItem => isEqual(item, project(item, liveItem)))
      if (liveIndex < 0) continue
      unmatched.splice(liveIndex, 1)
      matched.add(index)
    }
    const items = expected.flatMap((item, index) =>
      matched.has(index) ? [item] : unmatched.splice(0, 1).map(liveItem => project(item, liveItem)),
    )
    return [...items, ...unmatched]
  }
}
