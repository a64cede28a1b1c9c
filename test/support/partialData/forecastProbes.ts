import { type Probe, probe } from './probe.ts'
import { toClaims } from './probeResult.ts'

export const forecastProbes: readonly Probe[] = [
  probe(
    'forecast.risks',
    ({ context }) => ({ context }),
    ({ complete, risks, gaps }) => complete && { claims: toClaims(risks, ({ id }) => id), gaps },
  ),
  probe(
    'forecast.outage',
    ({ context }) => ({ context, target: { type: 'node' as const, name: 'mill-a2' } }),
    ({ complete, during, lasting, recovery, gaps }) =>
      complete && {
        claims: {
          recovery,
          ...toClaims(during, ({ id }) => ['during', id]),
          ...toClaims(lasting, ({ id }) => ['lasting', id]),
        },
        gaps,
      },
  ),
]
