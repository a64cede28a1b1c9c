import { type Probe, probe } from './probe.ts'
import { toClaims } from './probeResult.ts'

export const timelineProbes: readonly Probe[] = [
  probe(
    'timeline.changes',
    ({ context }) => ({ context, durationMs: 24 * 3_600_000, namespace: '' }),
    ({ isLoading, changes, incomplete }) =>
      !isLoading && {
        claims: toClaims(changes, ({ object, time, type }) => [object.kind, object.name, time, type]),
        gaps: incomplete,
      },
  ),
]
