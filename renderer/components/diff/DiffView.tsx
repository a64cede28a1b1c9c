// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable

import { useMemo, useState } from 'react'
import { EmptyState } from '#renderer/components/ui/index.ts'
import { type DiffRow, type DiffSegment, type DiffSide, foldUnchanged } from '#shared/diff/index.ts'
import { changeStarts } from './changeStarts.ts'
import styles from './DiffView.module.css'
import { Fold } from './Fold.tsx'
import { differingParts, type LineParts } from './intraline.ts'
import { LineTable } from './LineTable.tsx'
import { LineText } from './LineText.tsx'

export interface DiffViewProps {
  readonly rows: readonly DiffRow[]
  readonly beforeLabel: string
  readonly afterLabel: string
  /** The text shown if there are no differences. */
  readonly emptyDetail: string
}

type Line =
  | { readonly type: 'row'; readonly row: DiffRow }
  | { readonly type: 'fold'; readonly segment: DiffSegment }

/** A side-by-side YAML diff with unchanged lines collapsed. */
export function DiffView({ rows, beforeLabel, afterLabel, emptyDetail }: DiffViewProps) {
  const [expanded, setExpanded] = useState<ReadonlySet<number>>(new Set())
  const lines = useMemo(() => buildLines(rows, expanded), [rows, expanded])
  const changes = useMemo(
    () => changeStarts(lines.map(line => line.type === 'row' && line.row.kind !== 'same')),
    [lines],
  )
  if (rows.every(row => row.kind === 'same'))
    return <EmptyState title="No differences" detail={emptyDetail} />
  return (
    <LineTable
      label="Differences"
      count={lines.length}
      changes={changes}
      header={
        <div role="rowgroup" className="sticky-header">
          <div role="row" className={styles.row}>
            <span role="columnheader" className={styles.headerCell}>
              {beforeLabel}
            </span>
            <span role="columnheader" className={styles.headerCell}>
              {afterLabel}
            </span>
          </div>
        </div>
      }
    >
      {index => {
        const line = lines[index]
        if (line?.type === 'row') return <Row row={line.row} />
        return (
          line !== undefined && (
            <Fold
              segment={line.segment}
              span={2}
              onOpen={() => setExpanded(new Set(expanded).add(line.segment.from))}
            />
          )
        )
      }}
    </LineTable>
  )
}

function buildLines(rows: readonly DiffRow[], expanded: ReadonlySet<number>): readonly Line[] {
  return foldUnchanged(rows).flatMap((segment): readonly Line[] => {
    if (segment.type === 'fold' && !expanded.has(segment.from)) return [{ type: 'fold', segment }]
    return rows.slice(segment.from, segment.to).map(row => ({ type: 'row', row }))
  })
}

const signs = { same: '', changed: '', added: '+', removed: '−' } as const

function Row({ row }: { readonly row: DiffRow }) {
  const { before, after, kind } = row
  const parts =
    kind === 'changed' && before !== null && after !== null ? differingParts(before.text, after.text) : null
  return (
    <span className={styles.row} role="presentation">
      <Side side={before} kind={kind} parts={parts?.before ?? null} isBefore />
      <Side side={after} kind={kind} parts={parts?.after ?? null} isBefore={false} />
    </span>
  )
}

interface SideProps {
  readonly side: DiffSide | null
  readonly kind: DiffRow['kind']
  readonly parts: LineParts | null
  readonly isBefore: boolean
}

function Side({ side, kind, parts, isBefore }: SideProps) {
  const change = kind === 'same' ? 'same' : side === null ? 'absent' : isBefore ? 'removed' : 'added'
  const sign = change === 'absent' ? '' : signs[change]
  return (
    <span role="cell" className={`${styles.side} ${styles[change]}`}>
      <span className={styles.number} aria-hidden="true">
        {side?.number ?? ''}
      </span>
      <span className={styles.sign}>{sign}</span>
      <LineText text={side?.text ?? ''} parts={parts} />
    </span>
  )
}
