/** Hides Helm values and Secret data. Keys stay visible, and a diff still shows which of them changed. */

import { at, isEqual, isMapping, listOf, mapValues } from '#shared/kube/index.ts'
import { hiddenChangedText, hiddenText, replaceSecretData } from '#shared/secrets/index.ts'

export type Mask = (value: unknown, previous?: unknown) => unknown

/**
 * Hides every scalar and list.
 * @param previous the other side of a diff. Values that differ from it are marked as changed.
 */
export function maskValues(value: unknown, previous?: unknown): unknown {
  if (isMapping(value)) return mapValues(value, (field, key) => maskValues(field, at(previous, key)))
  return previous === undefined || isEqual(value, previous) ? hiddenText : hiddenChangedText
}

/** Uses the same masks as `maskValues`, because a worker's fingerprints would match no others. */
export function maskObject(value: unknown, previous?: unknown): unknown {
  const getChild = (parent: unknown, key: string | number): unknown =>
    typeof key === 'number' ? listOf(parent)[key] : at(parent, key)
  return replaceSecretData(value, (data, { path }) => maskValues(data, path.reduce(getChild, previous)))
}
