import type { Settings } from '#shared/ipc/index.ts'
import { type Fields, fieldsOf } from '#shared/kube/index.ts'

/** Their schemas allow only numbers, booleans and fixed words. */
const safeKeys: readonly (keyof Settings)[] = ['theme', 'density', 'recordTimeline', 'editor']

/** These contain names, so only their size is reported. */
const countedKeys: readonly (keyof Settings)[] = [
  'kubeconfigPaths',
  'protectedContexts',
  'protectedIds',
  'confirmTyping',
  'contextAliases',
  'clusterGroups',
  'snapshots',
  'forwards',
  'windows',
  'shortcuts',
]

/** A setting that is in neither list is left out. A tab's address, for example, can contain a whole manifest. */
export function selectBundleSettings(settings: unknown): Fields {
  const fields = fieldsOf(settings)
  return {
    ...Object.fromEntries(safeKeys.map(key => [key, fields[key]])),
    counts: Object.fromEntries(countedKeys.map(key => [key, Object.keys(fields[key] ?? {}).length])),
  }
}
