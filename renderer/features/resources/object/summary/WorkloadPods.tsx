import type { ReactNode } from 'react'
import { CellContent } from '#renderer/components/table/index.ts'
import { Age, Chip, DataTable, ScrollGroup, Section } from '#renderer/components/ui/index.ts'
import { toAssumption, toGap, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { urlFor } from '#renderer/routing/index.ts'
import type { Cell, Row } from '#shared/ipc/index.ts'
import { healthTone } from '#shared/kinds/index.ts'
import type { Resource } from '#shared/kube/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { useObjectList } from './useObjectList.ts'

const pods: Resource = { group: '', version: 'v1', resource: 'pods' }
/** Leaves room for the images. The Pod list shows the rest. */
const maxRows = 8

/** The Pods that a workload selects, the least healthy first. */
export function WorkloadPods({ labelSelector }: { readonly labelSelector: string }): ReactNode {
  const { context, ref } = useCurrentObject()
  const { namespace } = ref
  const { rows, columns, total, gap, isLoading } = useObjectList(pods, namespace, {
    labelSelector,
    sortColumn: 'Health',
  })
  const isIncomplete = gap !== null && !isLoading
  useCaveats([
    ...(isIncomplete ? [{ ...toGap('Could not list the current Pods.'), detail: gap }] : []),
    toAssumption(
      `The Pods are those that match the selector ${labelSelector}, even if another workload owns them.`,
    ),
  ])
  const getCell = (row: Row, name: string): Cell | undefined =>
    row.cells[columns.findIndex(column => column.name === name)]
  const renderName = ({ name }: Row): ReactNode => (
    <a className={styles.mono} href={urlFor.object(context, { resource: pods, namespace, name })}>
      {name}
    </a>
  )
  const renderStatus = (row: Row): ReactNode => (
    <Chip tone={gap === null ? (healthTone(row.health?.state ?? null) ?? undefined) : 'unknown'}>
      <CellContent cell={getCell(row, 'Status')} />
    </Chip>
  )
  const count = total > maxRows ? `${maxRows} of ${total.toLocaleString()}, least healthy first` : total
  return (
    <Section
      title="Pods"
      subtitle={isIncomplete ? 'incomplete' : isLoading ? undefined : count}
      actions={<a href={urlFor.list(context, pods, { namespaces: [namespace], labelSelector })}>All Pods</a>}
    >
      {rows.length === 0 ? (
        <p className="help-text">
          {isLoading ? 'Loading Pods…' : isIncomplete ? 'Unknown.' : 'No Pods match the selector.'}
        </p>
      ) : (
        <ScrollGroup className={styles.tableContainer} aria-label="Pods">
          <DataTable
            className={styles.table}
            caption="Pods"
            rows={rows.slice(0, maxRows)}
            columns={[
              { title: 'Name', cell: renderName },
              { title: 'Status', cell: renderStatus },
              { title: 'Ready', cell: row => <CellContent cell={getCell(row, 'Ready')} /> },
              {
                title: 'Restarts',
                className: 'no-wrap',
                cell: row => <CellContent cell={getCell(row, 'Restarts')} />,
              },
              { title: 'Age', cell: ({ created }) => created > 0 && <Age since={created} /> },
            ]}
          />
        </ScrollGroup>
      )}
    </Section>
  )
}
