import { CellContent } from '#renderer/components/table/index.ts'
import { Age, Button, Chip, DefinitionList, useLater } from '#renderer/components/ui/index.ts'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import type { Column, Row } from '#shared/ipc/index.ts'
import { healthLabel, healthMeaning } from '#shared/kinds/index.ts'
import { type ObjectRef, type ResourceInfo, visibleText } from '#shared/kube/index.ts'
import { TroubleList } from '../object/summary/TroubleList.tsx'
import { troublesOf } from '../object/summary/trouble.ts'
import { usePermissions } from '../permissions.ts'
import { InspectorUsage } from './InspectorUsage.tsx'
import { inapplicableToRows } from './operationsOfRows.ts'
import styles from './ResourceList.module.css'
import type { ContextLooks } from './useContextLooks.ts'
import { streamActionsOfRow } from './useListActions.ts'
import type { ListUsage } from './useUsageFigures.ts'

export interface InspectorProps {
  readonly row: Row
  readonly columns: readonly Column[]
  readonly kind: ResourceInfo | null
  readonly usage: ListUsage
  /** Set only for a merged list, to show the row's context. */
  readonly looks: ContextLooks | null
  readonly onOpen: (row: Row, tab?: string) => void
  readonly refOf: (row: Row) => ObjectRef
}

/** A preview of the active row, based on the data that the list has already loaded. */
export function Inspector({ row, columns, kind, usage, looks, onOpen, refOf }: InspectorProps) {
  const { health } = row
  const inapplicable = inapplicableToRows([row], kind, columns)
  const streams = streamActionsOfRow(row, refOf).filter(({ id }) => id === 'logs' || id === 'shell')
  const isSnapshot = useContextEntry(row.context)?.origin === 'snapshot'
  // One review covers all rows of a namespace. A row needs its own only if that review is denied.
  const anyName = usePermissions(row.context, isSnapshot ? null : { ...refOf(row), name: '' }, streams)
  const byName = usePermissions(row.context, streams.every(anyName.allows) ? null : refOf(row), streams)
  const facts = columns
    .map((column, index) => ({ column, cell: row.cells[index] }))
    .filter(
      ({ column }) => !['Name', 'Namespace', ...(looks === null ? [] : ['Context'])].includes(column.name),
    )
    .filter(({ cell }) => !['', '<none>', '<unset>'].includes(String(cell ?? '')))
  return (
    <aside className={styles.inspector} aria-label="Row details">
      <div className={styles.inspectorHead}>
        {looks !== null && (
          <p className={styles.inspectorContext} data-context-colour={looks.colourOf(row)}>
            {visibleText(looks.nameOf(row))}
          </p>
        )}
        <p className="hint-text">{[kind?.kind, row.namespace].filter(Boolean).join(' · ')}</p>
        <h2 className={styles.inspectorTitle}>{visibleText(row.name)}</h2>
        <div className={styles.chips}>
          {health !== undefined && healthLabel(health) !== '' ? (
            <Chip meaning={healthMeaning(health.state) ?? undefined}>{healthLabel(health)}</Chip>
          ) : (
            row.deleting && <Chip meaning="warning">Terminating</Chip>
          )}
        </div>
      </div>
      {kind?.kind === 'Pod' && health?.state === 'degraded' && (
        <PodFailures key={row.key} row={row} refOf={refOf} />
      )}
      {usage.figures !== null && usage.hasFigures && <InspectorUsage row={row} figures={usage.figures} />}
      <DefinitionList
        items={[
          ...facts.map(({ column, cell }) => ({
            term: column.name,
            description: (
              <span className={styles.fact}>
                <CellContent column="" cell={cell} isDate={column.type === 'date'} />
              </span>
            ),
          })),
          ...(row.created > 0 ? [{ term: 'Created', description: <Created at={row.created} /> }] : []),
        ]}
      />
      <div className={styles.inspectorActions}>
        <Button look="primary" keys="↵" onPress={() => onOpen(row)}>
          Open
        </Button>
        <Button keys="y" onPress={() => onOpen(row, 'yaml')}>
          YAML
        </Button>
        <Button keys="h" onPress={() => onOpen(row, 'history')}>
          History
        </Button>
        {streams
          .filter(({ id }) => !inapplicable.has(id))
          .filter(action => anyName.allows(action) || (!byName.isLoading && byName.allows(action)))
          .map(({ id, label, keys, run }) => (
            <Button key={id} keys={keys} onPress={run}>
              {label}
            </Button>
          ))}
      </div>
    </aside>
  )
}

/** The Table response has no exit codes, so load the Pod once the cursor has stayed on its row. */
function PodFailures({ row, refOf }: Pick<InspectorProps, 'row' | 'refOf'>) {
  const params = useLater(150) ? { context: row.context, ref: refOf(row) } : null
  const pod = useStream('objects.watch', params).value?.object
  return pod ? <TroubleList troubles={troublesOf(pod)} /> : null
}

function Created({ at }: { readonly at: number }) {
  return (
    <span className={styles.fact}>
      <Age since={at} /> ago
    </span>
  )
}
