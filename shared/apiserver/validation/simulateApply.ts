import { at, fieldsOf, isMapping } from '#shared/kube/index.ts'

const keyOf = (item: unknown): unknown => at(item, 'mountPath') ?? at(item, 'name')

/** Approximates applying a manifest to a stored object. Omitted fields keep their stored values. */
export function simulateApply(manifest: unknown, stored: unknown, fieldName = ''): unknown {
  if (isMapping(manifest)) {
    const merged = Object.entries(manifest).map(([key, value]) => [
      key,
      simulateApply(value, at(stored, key), key),
    ])
    return { ...fieldsOf(stored), ...Object.fromEntries(merged) }
  }
  if (!Array.isArray(manifest) || !Array.isArray(stored)) return manifest ?? stored
  if (fieldName === 'tolerations') return [...stored, ...manifest]
  if (manifest.length >= stored.length)
    return manifest.map((item, index) => simulateApply(item, stored[index]))
  // The stored list can be longer because admission added items, such as a sidecar or token volume.
  const byKey = new Map(manifest.map(item => [keyOf(item), item]))
  const storedKeys = new Set(stored.map(keyOf))
  if (byKey.has(undefined) || ![...byKey.keys()].every(key => storedKeys.has(key))) return manifest
  return stored.map(item => simulateApply(byKey.get(keyOf(item)), item))
}
