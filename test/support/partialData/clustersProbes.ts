import { type Probe, probe } from './probe.ts'

export const clustersProbes: readonly Probe[] = [
  probe(
    'clusters.summary',
    ({ context }) => ({ context, checkedAfter: Date.now() }),
    ({ checkedAt, ...counts }) => {
      const entries = Object.entries(counts)
      const isLoading = entries.some(
        ([, { count, gaps }]) => count === null || /still running/.test(`${gaps}`),
      )
      if (checkedAt === null || isLoading) return false
      // The page shows a count with gaps as a lower bound or as unknown.
      const claims = entries.map(([name, { count, gaps }]) => [name, gaps.length > 0 ? null : count])
      return { claims: Object.fromEntries(claims), gaps: entries.flatMap(([, { gaps }]) => gaps) }
    },
  ),
]
