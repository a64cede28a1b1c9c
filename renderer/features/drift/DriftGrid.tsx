import { type KeyboardEvent, type ReactNode, useState } from 'react'
import { Matrix, type MatrixCell } from '#renderer/components/matrix/Matrix.tsx'
import { focusRows } from '#renderer/components/table/index.ts'
import { SplitPane, useMinWidth } from '#renderer/components/ui/index.ts'
import { useContextLabels } from '#renderer/platform/live/index.ts'
import type { DriftParams } from '#renderer/routing/index.ts'
import { describeCell, isDrift } from '#shared/drift/table.ts'
import type { DriftCell, DriftItem } from '#shared/drift/types.ts'
import { type ContextId, namespacedName } from '#shared/kube/index.ts'
import styles from './Drift.module.css'
import { DriftDetail } from './DriftDetail.tsx'
import { getCellMark } from './driftRows.ts'

export interface DriftProps {
  /** The compared contexts, starting with the reference. */
  readonly contexts: readonly ContextId[]
  readonly params: DriftParams
  readonly onChange: (change: Partial<DriftParams>) => void
}

interface DriftGridProps extends DriftProps {
  readonly items: readonly DriftItem[]
  readonly isLoading: boolean
}

const minColumnWidth = 220

/** The matrix, with the details of the selected cell below it. */
export function DriftGrid({ contexts, items, isLoading, params, onChange }: DriftGridProps): ReactNode {
  const [reference = '', ...others] = contexts
  const getLabel = useContextLabels()
  // The cursor stays on a cell after its details close.
  const [closedAt, setClosedAt] = useState<Pick<DriftParams, 'item' | 'column'>>(params)
  const cursor = params.item === '' ? closedAt : params
  const row = items.findIndex(({ id }) => id === cursor.item)
  const column = others.indexOf(cursor.column)
  const item = params.item === '' ? undefined : items[row]
  const cell = item?.cells[column]
  const cellAreaWidth = useMinWidth(1400) ? 900 : 500
  const select = (next: MatrixCell): void =>
    onChange({ item: items[next.row]?.id ?? '', column: others[next.column] ?? '' })
  // With many clusters, the cells that differ can be out of view.
  const openDifference = (start: MatrixCell): void => {
    const next =
      items[start.row]?.cells.findIndex((other, index) => index >= start.column && isDrift(other)) ?? -1
    const isSame = items[start.row]?.cells[start.column]?.state === 'same'
    select(isSame && next >= 0 ? { ...start, column: next } : start)
  }
  const close = (): void => {
    setClosedAt(cursor)
    onChange({ item: '', column: '' })
    focusRows()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || cell === undefined || !event.currentTarget.contains(event.target as Node))
      return
    event.stopPropagation()
    close()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for the matrix and its details
    <div className={styles.grid} onKeyDown={onKeyDown}>
      <SplitPane
        isExpandable
        direction="rows"
        label="Resize comparison pane"
        initialPercent={58}
        first={
          <Matrix
            label="Drift"
            cornerLabel={`Compared with ${getLabel(reference)}`}
            columnWidth={Math.max(minColumnWidth, Math.floor(cellAreaWidth / others.length))}
            rows={items.map(({ id, object, cells }) => ({
              id,
              title: namespacedName(object),
              subtitle: object.kind === 'CustomResourceDefinition' ? 'CRD' : object.kind,
              detail: others.length > 1 ? `${cells.filter(isDrift).length} of ${others.length}` : '',
            }))}
            columns={others.map(id => ({ id, title: getLabel(id) }))}
            cellAt={position => {
              const value = items[position.row]?.cells[position.column] as DriftCell
              return { mark: getCellMark(value), label: describeCell(value), detail: '' }
            }}
            active={{ row: Math.max(row, 0), column: Math.max(column, 0) }}
            onActiveChange={select}
            onOpen={openDifference}
            onOpenRow={index => openDifference({ row: index, column: 0 })}
          />
        }
        second={
          item && cell ? (
            <DriftDetail
              key={`${item.id} ${params.column}`}
              {...{ item, cell, reference, isLoading }}
              context={params.column}
              onClose={close}
            />
          ) : null
        }
      />
    </div>
  )
}
