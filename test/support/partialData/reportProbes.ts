import { type Probe, probe } from './probe.ts'
import { toClaims } from './probeResult.ts'

export const reportProbes: readonly Probe[] = [
  probe(
    'report.build',
    ({ context }) => ({ contexts: [context], format: 'markdown' as const }),
    ({ file }) =>
      file !== undefined && {
        // A section heading has a plain count only if the section is complete.
        claims: toClaims(
          [...file.text.matchAll(/^### (.+): (.+)$/gm)],
          ([, title]) => title,
          ([, , count = '']) => (/^\d+$/.test(count) ? count : 'unknown'),
        ),
        gaps: file.incomplete,
      },
  ),
]
