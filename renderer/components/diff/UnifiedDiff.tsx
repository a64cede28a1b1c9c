// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable

import type { DiffRow } from '#shared/diff/index.ts'
import styles from './DiffView.module.css'
import type { DiffViewProps } from './DiffView.tsx'
import { FoldedDiff } from './FoldedDiff.tsx'
import { diffLineParts, type LineParts } from './intraline.ts'
import { LineText } from './LineText.tsx'

interface TextLine {
  readonly kind: 'same' | 'removed' | 'added'
  readonly text: string
  readonly parts: LineParts | null
}

const signs = { same: '', removed: '−', added: '+' } as const

/** A single-column YAML diff with unchanged lines collapsed. */
export function UnifiedDiff({ rows, emptyDetail }: DiffViewProps) {
  return (
    <FoldedDiff rows={rows} emptyDetail={emptyDetail} columnCount={1} toLines={toTextLines}>
      {line => (
        <span role="cell" className={`${styles.side} ${styles[line.kind]}`}>
          <span aria-hidden="true" />
          <span className={styles.sign}>{signs[line.kind]}</span>
          <LineText text={line.text} parts={line.parts} />
        </span>
      )}
    </FoldedDiff>
  )
}

/** Within each run of changes, removed lines come before added lines. */
function toTextLines(rows: readonly DiffRow[]): readonly TextLine[] {
  const lines: TextLine[] = []
  let added: TextLine[] = []
  for (const { kind, before, after } of rows) {
    if (kind === 'same') {
      lines.push(...added, { kind, text: (after ?? before)?.text ?? '', parts: null })
      added = []
      continue
    }
    const parts = before !== null && after !== null ? diffLineParts(before.text, after.text) : null
    if (before !== null) lines.push({ kind: 'removed', text: before.text, parts: parts?.before ?? null })
    if (after !== null) added.push({ kind: 'added', text: after.text, parts: parts?.after ?? null })
  }
  return [...lines, ...added]
}
