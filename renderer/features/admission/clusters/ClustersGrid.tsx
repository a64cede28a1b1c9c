import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { DataTable, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import { BreakableName } from '#renderer/components/view/BreakableName.tsx'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getRowForKey } from '#renderer/platform/keys/rowKeys.ts'
import { findContextEntry, useContextLabels } from '#renderer/platform/live/index.ts'
import styles from './Clusters.module.css'
import {
  type ComparedCluster,
  type ComparisonCell,
  type ComparisonRow,
  type RowKind,
  rowKinds,
  type SelectedCell,
} from './matrix.ts'

export interface ClustersGridProps {
  readonly rows: readonly ComparisonRow[]
  readonly clusters: readonly ComparedCluster[]
  readonly selected: SelectedCell | null
  readonly onSelect: (cell: SelectedCell | null) => void
}

const groupTitles: Readonly<Record<RowKind, string>> = {
  validatingPolicy: 'Validating policies',
  mutatingPolicy: 'Mutating policies',
  mutatingWebhook: 'Mutating webhooks',
  validatingWebhook: 'Validating webhooks',
  kyverno: 'Kyverno policies',
  gatekeeper: 'Gatekeeper policies',
}

/**
 * A grid with one row per policy or webhook and one column per context. Arrow keys move the cursor, and Enter
 * opens the comparison.
 */
export function ClustersGrid({ rows, clusters, selected, onSelect }: ClustersGridProps) {
  const getContextName = useContextLabels()
  const [cursor, setCursor] = useState({ row: 0, column: 0 })
  const tableRef = useRef<HTMLTableElement>(null)
  const shouldFocusCursor = useRef(false)
  const position = {
    row: Math.min(cursor.row, rows.length - 1),
    column: Math.min(cursor.column, clusters.length - 1),
  }
  useEffect(() => {
    if (!shouldFocusCursor.current) return
    shouldFocusCursor.current = false
    tableRef.current?.querySelector<HTMLElement>('td[tabindex="0"]')?.focus()
  })
  // The comparison pane shrinks the grid, so scroll the selected cell back into view.
  useEffect(() => {
    if (selected !== null)
      tableRef.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [selected])
  const selectCell = (row: number, column: number) => {
    const [targetRow, cluster] = [rows[row], clusters[column]]
    if (targetRow !== undefined && cluster !== undefined)
      onSelect({ row: targetRow.id, context: cluster.context })
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const command = getKeyCommand(event)
    const row = getRowForKey(command, position.row, rows.length)
    const columnDelta = command === 'ArrowLeft' ? -1 : command === 'ArrowRight' ? 1 : 0
    if (command === 'Enter' || command === ' ') selectCell(position.row, position.column)
    else if (command === 'Escape' && selected !== null) onSelect(null)
    else if (row === null && columnDelta === 0) return
    else {
      shouldFocusCursor.current = true
      const column = Math.max(0, Math.min(clusters.length - 1, position.column + columnDelta))
      setCursor({ row: row ?? position.row, column })
    }
    event.preventDefault()
    event.stopPropagation()
  }
  const contextColumns = clusters.map(({ context }, index) => ({
    title: (
      <>
        <span className="break-anywhere" title={findContextEntry(context)?.name}>
          {getContextName(context)}
        </span>
        {index === 0 && clusters.length > 1 && <span className={styles.note}>reference</span>}
      </>
    ),
  }))
  return (
    <div className="scroll-area">
      <DataTable
        ref={tableRef}
        className={styles.grid}
        role="grid"
        aria-label="Policies and webhooks by context"
        onKeyDown={onKeyDown}
        columns={[{ title: 'Policy or webhook' }, ...contextColumns]}
      >
        {rowKinds.map(kind => {
          const groupRows = rows.filter(row => row.kind === kind)
          if (groupRows.length === 0) return null
          return (
            <tbody key={kind}>
              <tr className={styles.group}>
                <th colSpan={clusters.length + 1} scope="colgroup">
                  {groupTitles[kind]}
                </th>
              </tr>
              {groupRows.map(row => {
                const index = rows.indexOf(row)
                return (
                  <tr key={row.id}>
                    <th scope="row" className={styles.name}>
                      <BreakableName name={row.name} />
                      {row.configuration !== '' && (
                        <span className="caption-text block regular">
                          <BreakableName name={row.configuration} />
                        </span>
                      )}
                    </th>
                    {row.cells.map((cell, column) => (
                      <Cell
                        key={cell.context}
                        cell={cell}
                        isCursor={index === position.row && column === position.column}
                        isSelected={row.id === selected?.row && cell.context === selected.context}
                        onSelect={() => {
                          setCursor({ row: index, column })
                          selectCell(index, column)
                        }}
                      />
                    ))}
                  </tr>
                )
              })}
            </tbody>
          )
        })}
      </DataTable>
    </div>
  )
}

interface CellProps {
  readonly cell: ComparisonCell
  readonly isCursor: boolean
  readonly isSelected: boolean
  readonly onSelect: () => void
}

function Cell({ cell, isCursor, isSelected, onSelect }: CellProps) {
  const { tone, lines } = describeCell(cell)
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the parent grid handles keyboard events
    <td
      // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: grid cells are selectable
      role="gridcell"
      className={`${styles.cell} ${styles[cell.state]} ${isSelected ? styles.selected : ''}`}
      tabIndex={isCursor ? 0 : -1}
      aria-selected={isSelected}
      {...(isCursor ? rowKeyTargetProps : {})}
      onClick={onSelect}
    >
      {lines.map((line, index) => (
        <span key={line} className={styles.state}>
          {tone && index === 0 ? <StatusIcon tone={tone} /> : <span className={styles.indent} />}
          <span>{line}</span>
        </span>
      ))}
    </td>
  )
}

function describeCell(cell: ComparisonCell): { readonly tone?: Tone; readonly lines: readonly string[] } {
  switch (cell.state) {
    case 'loading':
      return { lines: ['loading…'] }
    case 'unreadable':
      return { tone: 'unknown', lines: ['unknown'] }
    case 'notInSnapshot':
      return { tone: 'unknown', lines: ['not in snapshot'] }
    case 'absent':
      return { lines: ['missing'] }
    case 'different':
      return { tone: 'warning', lines: cell.differences }
    case 'same':
      return cell.hasParameters
        ? { tone: 'unknown', lines: ['parameters not compared'] }
        : { tone: 'good', lines: ['same'] }
    default:
      return { lines: [cell.fields.join(' · ')] }
  }
}
