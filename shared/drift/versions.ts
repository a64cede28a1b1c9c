import type { WorkloadVersion } from './types.ts'

/** In display order. Doubts come first, because a narrow cell cuts off the end. */
const formats: Readonly<Record<WorkloadVersion['status'], (tags: string) => string>> = {
  unknown: () => 'Unknown',
  rollingOut: tags => `Unfinished rollout to ${tags}`,
  notReady: tags => `No ready Pods for ${tags}`,
  current: tags => tags,
  noStatus: tags => `${tags} (no status)`,
  scaledToZero: tags => `${tags} (scaled to 0)`,
  suspended: tags => `${tags} (suspended)`,
  absent: () => '',
}

/** What these workloads of one cluster run. */
export function describeVersions(
  versions: readonly WorkloadVersion[],
  field: 'tags' | 'images' = 'tags',
): string {
  const byStatus = Map.groupBy(versions, ({ status }): string => status)
  const phrases = Object.entries(formats).map(([status, format]) => {
    const values = byStatus.get(status)?.flatMap(version => version[field])
    return values ? format([...new Set(values)].join(', ') || 'no image') : ''
  })
  return phrases.filter(Boolean).join('; ') || 'Not installed'
}
