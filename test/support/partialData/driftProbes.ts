import { type Probe, probe } from './probe.ts'
import { toClaims } from './probeResult.ts'

export const driftProbes: readonly Probe[] = [
  probe(
    'drift.matrix',
    ({ reference, context }) => ({
      contexts: [reference, context],
      includeSame: true,
      include: ['applications', 'roles'] as const,
    }),
    ({ isLoading, items, incomplete }) =>
      !isLoading && {
        claims: toClaims(
          items,
          ({ id }) => id,
          ({ cells }) => cells[0]?.state,
        ),
        gaps: incomplete.map(({ message }) => message),
      },
  ),
]
