// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable

import type { DiffRow, DiffSide } from '#shared/diff/index.ts'
import styles from './DiffView.module.css'
import { FoldedDiff } from './FoldedDiff.tsx'
import { diffLineParts, type LineParts } from './intraline.ts'
import { LineText } from './LineText.tsx'

export interface DiffViewProps {
  readonly rows: readonly DiffRow[]
  readonly beforeLabel: string
  readonly afterLabel: string
  /** The text shown if there are no differences. */
  readonly emptyDetail: string
}

const oneLinePerRow = (rows: readonly DiffRow[]) => rows

/** A side-by-side YAML diff with unchanged lines collapsed. */
export function DiffView({ rows, beforeLabel, afterLabel, emptyDetail }: DiffViewProps) {
  const header = (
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
  )
  return (
    <FoldedDiff {...{ rows, emptyDetail, header }} columnCount={2} toLines={oneLinePerRow}>
      {row => <Row row={row} />}
    </FoldedDiff>
  )
}

const signs = { same: '', changed: '', added: '+', removed: '−' } as const

function Row({ row }: { readonly row: DiffRow }) {
  const { before, after, kind } = row
  const parts =
    kind === 'changed' && before !== null && after !== null ? diffLineParts(before.text, after.text) : null
  return (
    <span className={styles.row} role="presentation">
      <SideCell side={before} kind={kind} parts={parts?.before ?? null} isBefore />
      <SideCell side={after} kind={kind} parts={parts?.after ?? null} isBefore={false} />
    </span>
  )
}

interface SideCellProps {
  readonly side: DiffSide | null
  readonly kind: DiffRow['kind']
  readonly parts: LineParts | null
  readonly isBefore: boolean
}

function SideCell({ side, kind, parts, isBefore }: SideCellProps) {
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
