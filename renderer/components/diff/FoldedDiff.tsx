// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable
import { type ReactNode, useMemo, useState } from 'react'
import { Button, EmptyState } from '#renderer/components/ui/index.ts'
import { type DiffRow, type DiffSegment, foldUnchanged } from '#shared/diff/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './DiffView.module.css'
import { LineTable } from './LineTable.tsx'

interface FoldedDiffProps<Line> {
  readonly rows: readonly DiffRow[]
  readonly emptyDetail: string
  readonly columnCount: number
  readonly header?: ReactNode
  /** Converts consecutive visible rows to display lines. Must be referentially stable. */
  readonly toLines: (rows: readonly DiffRow[]) => readonly Line[]
  readonly children: (line: Line) => ReactNode
}

/** The lines of a diff, with a button in place of each long unchanged run. */
export function FoldedDiff<Line extends Pick<DiffRow, 'kind'>>(props: FoldedDiffProps<Line>) {
  const { rows, emptyDetail, columnCount, header, toLines, children } = props
  const [expanded, setExpanded] = useState<ReadonlySet<number>>(new Set())
  const { lines, changes: hunkStarts } = useMemo(() => {
    const lines = foldUnchanged(rows).flatMap<Line | DiffSegment>(segment =>
      segment.type === 'fold' && !expanded.has(segment.from)
        ? segment
        : toLines(rows.slice(segment.from, segment.to)),
    )
    const changed = lines.map(line => 'kind' in line && line.kind !== 'same')
    return { lines, changes: [...changed.keys()].filter(index => changed[index] && !changed[index - 1]) }
  }, [rows, expanded, toLines])
  if (rows.every(row => row.kind === 'same'))
    return <EmptyState title="No differences" detail={emptyDetail} />
  return (
    <LineTable label="Differences" count={lines.length} changeStarts={hunkStarts} header={header}>
      {index => {
        const line = lines[index]
        if (line === undefined) return null
        if ('kind' in line) return children(line)
        return (
          <span role="cell" aria-colspan={columnCount} className={styles.fold}>
            <Button variant="quiet" onPress={() => setExpanded(new Set(expanded).add(line.from))}>
              {pluralize(line.to - line.from, 'unchanged line')}
            </Button>
          </span>
        )
      }}
    </LineTable>
  )
}
