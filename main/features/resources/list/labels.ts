import { listObjects, type OpenContexts } from '#main/cluster/api/index.ts'
import type { Contract, LabelSuggestions, ParamsOf } from '#shared/ipc/index.ts'
import { objectAt } from '#shared/kube/index.ts'

const sampleSize = 500
const maxKeys = 100
const maxValuesPerKey = 60

/**
 * Samples label keys and values from the first page of a list. Table rows do not store labels, because they
 * are large and only autocomplete needs them.
 * @throws AppError
 */
export async function fetchLabelSuggestions(
  contexts: OpenContexts,
  { context, resource }: ParamsOf<Contract['tables.labels']>,
  signal: AbortSignal,
): Promise<LabelSuggestions> {
  const purpose = `list the labels of ${resource.resource}`
  const options = { limit: sampleSize, metadataOnly: true, purpose, signal }
  const page = await listObjects(contexts.get(context).session, resource, options)
  return { labels: rankLabels(page.items.slice(0, sampleSize)) }
}

/** Returns the most frequent keys and values. Uses Maps because the keys are untrusted. */
export function rankLabels(items: readonly unknown[]): LabelSuggestions['labels'] {
  const countsByKey = new Map<string, Map<string, number>>()
  for (const item of items) {
    for (const [key, value] of Object.entries(objectAt(item, 'metadata', 'labels'))) {
      if (typeof value !== 'string') continue
      const valueCounts = countsByKey.get(key) ?? new Map<string, number>()
      countsByKey.set(key, valueCounts)
      valueCounts.set(value, (valueCounts.get(value) ?? 0) + 1)
    }
  }
  const sum = (valueCounts: ReadonlyMap<string, number>) =>
    [...valueCounts.values()].reduce((a, b) => a + b, 0)
  return [...countsByKey]
    .sort(([a, left], [b, right]) => sum(right) - sum(left) || (a < b ? -1 : 1))
    .slice(0, maxKeys)
    .map(([key, valueCounts]) => ({ key, values: topValues(valueCounts) }))
}

function topValues(valueCounts: ReadonlyMap<string, number>): readonly string[] {
  return [...valueCounts]
    .sort(([a, left], [b, right]) => right - left || (a < b ? -1 : 1))
    .slice(0, maxValuesPerKey)
    .map(([value]) => value)
}
