// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable

import { useEffect, useMemo, useRef, useState } from 'react'
import { hangingIndent, LineTable } from '#renderer/components/diff/LineTable.tsx'
import { Button } from '#renderer/components/ui/index.ts'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import type { FieldMark } from './fields.ts'
import styles from './ObjectLines.module.css'
import { type DiffLine, foldLines, getLineMarks } from './objectDiff.ts'
import { getStepTitle, isPolicyOrWebhook } from './steps.ts'

interface ObjectLinesProps {
  readonly lines: readonly DiffLine[]
  /** The object after the changes. */
  readonly object: unknown
  readonly steps: readonly TraceStep[]
  readonly marks: readonly FieldMark[]
  /** Highlights default values like other changes. */
  readonly showDefaults: boolean
}

const lineHeight = 20
const signs = { same: ' ', added: '+', removed: '−' } as const

/** An object as YAML, with its changes and violations labeled by admission step. Other lines are folded. */
export function ObjectLines({ lines, object, steps, marks, showDefaults }: ObjectLinesProps) {
  const [expandedFolds, setExpandedFolds] = useState<ReadonlySet<number>>(new Set())
  const containerRef = useRef<HTMLDivElement>(null)
  const lineMarks = useMemo(() => getLineMarks(lines, object, marks), [lines, object, marks])
  const rows = useMemo(() => {
    // Built-in changes would push violations, and the changes of policies and webhooks, out of view.
    const foldsBuiltIns =
      lineMarks.size > 0 ||
      lines.some(line => {
        const step = steps[line.step ?? -1]
        return step !== undefined && isPolicyOrWebhook(step)
      })
    const staysUnfolded = (line: DiffLine, index: number): boolean => {
      const step = steps[line.step ?? -1]
      if (lineMarks.has(index)) return true
      if (step === undefined) return false
      return showDefaults || (foldsBuiltIns ? isPolicyOrWebhook(step) : step.phase !== 'schema')
    }
    return foldLines(lines, staysUnfolded).flatMap(({ type, from, to }) =>
      type === 'fold' && !expandedFolds.has(from)
        ? [{ index: from, foldedCount: to - from }]
        : Array.from({ length: to - from }, (_, offset) => ({ index: from + offset, foldedCount: 0 })),
    )
  }, [lines, steps, lineMarks, expandedFolds, showDefaults])
  const [firstMarkedLine] = lineMarks.keys()
  // biome-ignore lint/correctness/useExhaustiveDependencies: opening a fold must not scroll
  useEffect(() => {
    const table = containerRef.current?.querySelector('[role=table]')
    const row = rows.findIndex(({ index }) => index === firstMarkedLine)
    if (table && row >= 0) table.scrollTop = (row + 1) * lineHeight - table.clientHeight / 2
  }, [firstMarkedLine])
  return (
    <div ref={containerRef} className="pane">
      <LineTable label="Object changes" count={rows.length}>
        {row => {
          const { index = 0, foldedCount = 0 } = rows[row] ?? {}
          const line = lines[index]
          if (line === undefined || foldedCount > 0)
            return (
              <span role="cell" className={styles.fold}>
                <Button variant="quiet" onPress={() => setExpandedFolds(new Set(expandedFolds).add(index))}>
                  {`… ${foldedCount} more lines`}
                </Button>
              </span>
            )
          const step = steps[line.step ?? -1]
          const previous = rows[row - 1]?.foldedCount === 0 ? lines[index - 1] : undefined
          const startsChange =
            previous?.step !== line.step || previous.kind !== line.kind || lineMarks.has(index - 1)
          const mark = lineMarks.get(index)
          const isDefault = step?.phase === 'schema' && !showDefaults && line.kind === 'added'
          const label = mark?.label ?? (step !== undefined && startsChange ? getChangeSource(step, line) : '')
          const variant = mark === undefined ? (isDefault ? 'default' : line.kind) : mark.variant
          return <Line line={line} variant={variant} label={label} />
        }}
      </LineTable>
    </div>
  )
}

function getChangeSource(step: TraceStep, { kind }: DiffLine): string {
  if (step.phase === 'schema') return kind === 'added' ? 'default' : 'schema'
  return step.change?.candidates?.join(' or ') ?? getStepTitle(step)
}

interface LineProps {
  readonly line: DiffLine
  readonly variant: string
  readonly label: string
}

function Line({ line: { kind, text }, variant, label }: LineProps) {
  return (
    <span role="presentation" className={styles.line} data-variant={variant}>
      <span role="cell" className={styles.sign}>
        <span aria-hidden="true">
          {variant === 'denied' ? '■' : variant === 'warned' ? '▲' : signs[kind]}
        </span>
        <span className="visually-hidden">{variant === 'same' ? '' : variant}</span>
      </span>
      <span role="cell" className={styles.text} style={hangingIndent(text)}>
        {text}
      </span>
      <span role="cell" className={styles.label} title={label}>
        {label}
      </span>
    </span>
  )
}
