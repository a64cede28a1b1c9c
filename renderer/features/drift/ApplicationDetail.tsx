import type { ReactNode } from 'react'
import { MarkLabel } from '#renderer/components/matrix/Matrix.tsx'
import { Button, type DataColumn, DataTable, IconButton } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { useContextLabels, useSettings } from '#renderer/platform/live/index.ts'
import type { DriftRow } from '#shared/drift/rows.ts'
import { describeCell } from '#shared/drift/table.ts'
import type { DriftItem } from '#shared/drift/types.ts'
import { describeVersions } from '#shared/drift/versions.ts'
import { type ContextId, namespacedName } from '#shared/kube/index.ts'
import styles from './Drift.module.css'
import { getCellMark, getKindLabel, toggleExpected } from './driftRows.ts'

interface ApplicationDetailProps {
  readonly row: DriftRow
  readonly reference: ContextId
  readonly context: ContextId
  /** The position of `context` in the row's cells. */
  readonly index: number
  readonly isLoading: boolean
  readonly getUrl: (item: DriftItem) => string
  readonly onClose: () => void
}

/** The images of an application in two clusters, and every object that its row contains. */
export function ApplicationDetail(props: ApplicationDetailProps): ReactNode {
  const { row, reference, context, index, isLoading, getUrl, onClose } = props
  const { members = [] } = row
  const getLabel = useContextLabels()
  const expected = useSettings()?.expectedDrift ?? {}
  const differing = members.flatMap(({ cells }) => cells[index] ?? []).filter(cell => cell.fingerprint)
  const isExpected = differing.every(cell => cell.isExpected)
  const toggle = (): void =>
    void saveSettings({
      expectedDrift: differing.reduce(
        (marks, cell) => toggleExpected(marks, context, { ...cell, isExpected }),
        expected,
      ),
    })
  const getImages = ({ versions }: DriftItem, column: number): string | undefined =>
    versions && describeVersions(versions.slice(column, column + 1), 'images')
  const columns: readonly DataColumn<DriftItem>[] = [
    {
      title: 'Object',
      cell: item => (
        <>
          <a href={getUrl(item)}>{item.object.name}</a>{' '}
          <span className="caption-text">{getKindLabel(item.object)}</span>
        </>
      ),
    },
    { title: `${getLabel(reference)} (reference)`, cell: item => getImages(item, 0) },
    {
      title: getLabel(context),
      cell: item => {
        const cell = item.cells[index]
        return (
          cell && (
            <MarkLabel mark={getCellMark(cell)} label={getImages(item, index + 1) ?? describeCell(cell)} />
          )
        )
      },
    },
  ]
  return (
    <section className="fill-column surface" aria-label="Comparison">
      <div className="toolbar">
        <h3 className="item-title growing-cell">
          {namespacedName(row.object)} <span className="hint-text regular">Application</span>
        </h3>
        {differing.length > 0 && (
          <Button isPending={isLoading} onPress={toggle}>
            {isExpected ? 'Unmark as expected' : 'Mark as expected'}
          </Button>
        )}
        <IconButton icon="close" label="Close comparison" onPress={onClose} />
      </div>
      <div className="scroll-area">
        <DataTable
          className={styles.members}
          caption="Objects"
          columns={columns}
          rows={members}
          getKey={({ id }) => id}
        />
      </div>
    </section>
  )
}
