import { type KeyboardEvent, type ReactNode, useState } from 'react'
import { type Mark, Matrix, type MatrixCell } from '#renderer/components/matrix/Matrix.tsx'
import { focusRows } from '#renderer/components/table/index.ts'
import { SplitPane, useMinWidth } from '#renderer/components/ui/index.ts'
import { useContextLabels } from '#renderer/platform/live/index.ts'
import { type DriftParams, urlFor } from '#renderer/routing/index.ts'
import { type DriftRow, describeApplication } from '#shared/drift/rows.ts'
import { describeCell, isDrift } from '#shared/drift/table.ts'
import { type ContextId, namespacedName } from '#shared/kube/index.ts'
import { ApplicationDetail } from './ApplicationDetail.tsx'
import styles from './Drift.module.css'
import { DriftDetail } from './DriftDetail.tsx'
import { getCellMark, getKindLabel } from './driftRows.ts'

export interface DriftProps {
  /** The compared contexts, starting with the reference. */
  readonly contexts: readonly ContextId[]
  readonly params: DriftParams
  readonly onChange: (change: Partial<DriftParams>) => void
}

interface DriftGridProps extends DriftProps {
  readonly items: readonly DriftRow[]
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
  const row = items.findIndex(item => findItem(item, cursor.item))
  // The reference has a column only if there are versions to show in it.
  const hasVersions = items.some(({ members }) => members)
  const columns = hasVersions ? contexts : others
  const column = columns.indexOf(cursor.column)
  const item = contexts.includes(params.column) ? findItem(items[row], params.item) : undefined
  const isWide = useMinWidth(1400)
  const cellAreaWidth = isWide ? 900 : hasVersions ? 630 : 500
  const select = (next: MatrixCell): void =>
    onChange({ item: items[next.row]?.id ?? '', column: columns[next.column] ?? '' })
  // With many clusters, the cells that differ can be out of view.
  const openDifference = (start: MatrixCell): void => {
    const cells = [...(hasVersions ? [undefined] : []), ...(items[start.row]?.cells ?? [])]
    const next = cells.findIndex((cell, index) => index >= start.column && cell && isDrift(cell))
    const isSame = (cells[start.column]?.state ?? 'same') === 'same'
    select(isSame && next >= 0 ? { ...start, column: next } : start)
  }
  const close = (): void => {
    setClosedAt(cursor)
    onChange({ item: '', column: '' })
    focusRows()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || item === undefined || !event.currentTarget.contains(event.target as Node))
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
            columnWidth={Math.max(minColumnWidth, Math.floor(cellAreaWidth / columns.length))}
            isNarrow={hasVersions && !isWide}
            rows={items.map(({ id, object, cells }) => ({
              id,
              title: namespacedName(object),
              subtitle: getKindLabel(object),
              detail: others.length > 1 ? `${cells.filter(isDrift).length} of ${others.length}` : '',
            }))}
            columns={columns.map(id => ({ id, title: getLabel(id) }))}
            cellAt={at => toGridCell(items[at.row], hasVersions ? at.column : at.column + 1)}
            active={{ row: Math.max(row, 0), column: Math.max(column, 0) }}
            onActiveChange={select}
            onOpen={openDifference}
            onOpenRow={index => openDifference({ row: index, column: 0 })}
          />
        }
        second={item ? <Detail {...{ item, contexts, params, isLoading }} onClose={close} /> : null}
      />
    </div>
  )
}

function findItem(row: DriftRow | undefined, id: string): DriftRow | undefined {
  return row?.id === id ? row : row?.members?.find(member => member.id === id)
}

/** @param column 0 for the reference */
function toGridCell(
  row: DriftRow | undefined,
  column: number,
): { mark: Mark; label: string; detail: string } {
  const cell = row?.cells[column - 1]
  const label = row?.members ? describeApplication(row, column) : cell ? describeCell(cell) : 'Reference'
  return { mark: cell ? getCellMark(cell) : 'dash', label, detail: '' }
}

interface DetailProps extends Pick<DriftGridProps, 'contexts' | 'params' | 'isLoading'> {
  readonly item: DriftRow
  readonly onClose: () => void
}

/** A cell of the reference shows the comparison with the first cluster that differs. */
function Detail({ item, contexts, params, ...props }: DetailProps): ReactNode {
  const [reference = '', ...others] = contexts
  const index =
    params.column === reference ? Math.max(0, item.cells.findIndex(isDrift)) : others.indexOf(params.column)
  const [context = '', cell] = [others[index], item.cells[index]]
  const getUrl = ({ id }: DriftRow): string => urlFor.drift({ ...params, item: id, column: context })
  if (item.members)
    return <ApplicationDetail {...props} {...{ reference, context, index, getUrl }} row={item} />
  return (
    cell && <DriftDetail key={`${item.id} ${context}`} {...props} {...{ item, cell, reference, context }} />
  )
}
