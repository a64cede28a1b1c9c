// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable

import { useMemo, useState } from 'react'
import { EmptyState } from '#renderer/components/ui/index.ts'
import { type DiffRow, type DiffSegment, foldUnchanged } from '#shared/diff/index.ts'
import { changeStarts } from './changeStarts.ts'
import styles from './DiffView.module.css'
import type { DiffViewProps } from './DiffView.tsx'
import { Fold } from './Fold.tsx'
import { differingParts, type LineParts } from './intraline.ts'
import { LineTable } from './LineTable.tsx'
import { LineText } from './LineText.tsx'

interface TextLine {
  readonly kind: 'same' | 'removed' | 'added'
  readonly text: string
  readonly parts: LineParts | null
}

type UnifiedLine = TextLine | { readonly kind: 'fold'; readonly segment: DiffSegment }

const signs = { same: '', removed: '−', added: '+' } as const

/** A single-column YAML diff with unchanged lines collapsed. */
export function UnifiedDiff({ rows, emptyDetail }: DiffViewProps) {
  const [expanded, setExpanded] = useState<ReadonlySet<number>>(new Set())
  const lines = useMemo(() => unifiedLines(rows, expanded), [rows, expanded])
  const changes = useMemo(
    () => changeStarts(lines.map(({ kind }) => kind === 'removed' || kind === 'added')),
    [lines],
  )
  if (rows.every(row => row.kind === 'same'))
    return <EmptyState title="No differences" detail={emptyDetail} />
  return (
    <LineTable label="Differences" count={lines.length} changes={changes}>
      {index => {
        const line = lines[index]
        if (line === undefined) return null
        if (line.kind === 'fold')
          return (
            <Fold
              segment={line.segment}
              onOpen={() => setExpanded(new Set(expanded).add(line.segment.from))}
            />
          )
        return (
          <span role="cell" className={`${styles.side} ${styles[line.kind]}`}>
            <span aria-hidden="true" />
            <span className={styles.sign}>{signs[line.kind]}</span>
            <LineText text={line.text} parts={line.parts} />
          </span>
        )
      }}
    </LineTable>
  )
}

function unifiedLines(rows: readonly DiffRow[], expanded: ReadonlySet<number>): readonly UnifiedLine[] {
  return foldUnchanged(rows).flatMap((segment): readonly UnifiedLine[] => {
    if (segment.type === 'fold' && !expanded.has(segment.from)) return [{ kind: 'fold', segment }]
    return textLines(rows.slice(segment.from, segment.to))
  })
}

/** Within each run of changes, removed lines come before added lines. */
function textLines(rows: readonly DiffRow[]): readonly UnifiedLine[] {
  const lines: TextLine[] = []
  let added: TextLine[] = []
  for (const { kind, before, after } of rows) {
    if (kind === 'same') {
      lines.push(...added, { kind, text: (after ?? before)?.text ?? '', parts: null })
      added = []
      continue
    }
    const parts = before !== null && after !== null ? differingParts(before.text, after.text) : null
    if (before !== null) lines.push({ kind: 'removed', text: before.text, parts: parts?.before ?? null })
    if (after !== null) added.push({ kind: 'added', text: after.text, parts: parts?.after ?? null })
  }
  return [...lines, ...added]
}
