import type { ReactNode } from 'react'
import { Banner } from '#renderer/components/ui/index.ts'

type GapListProps = Readonly<{ summary: string; lines: readonly string[]; isOpen?: boolean }>

/** Lists every reason why a result is incomplete. Several reasons fold under `summary`. */
export function GapList({ summary, lines, isOpen }: GapListProps): ReactNode {
  if (lines.length === 0) return null
  if (lines.length === 1) return <Banner tone="unknown">{`Incomplete. ${lines[0]}`}</Banner>
  return (
    <Banner tone="unknown">
      <details open={isOpen}>
        <summary>{summary}</summary>
        {lines.map(line => (
          <p key={line}>{line}</p>
        ))}
      </details>
    </Banner>
  )
}
