import { CellContent } from '#renderer/components/table/index.ts'
import {
  Button,
  buildDefinitions,
  Chip,
  DefinitionList,
  TimeAgo,
  useDelay,
} from '#renderer/components/ui/index.ts'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import { healthLabel, healthTone } from '#shared/kinds/index.ts'
import { ContainerFailureList } from '../object/summary/ContainerFailureList.tsx'
import { getContainerFailures } from '../object/summary/containerFailures.ts'
import { usePermissions } from '../permissions.ts'
import { InspectorUsage } from './InspectorUsage.tsx'
import type { ListModel } from './listModel.ts'
import styles from './ResourceList.module.css'
import { getInapplicableRowActions } from './rowOperations.ts'
import { getRowStreamActions } from './useListActions.ts'

type InspectorProps = ListModel & { readonly row: Row }

/** Previews the active row's cells. Also checks access to logs and exec, and watches a degraded Pod. */
export function Inspector({
  row,
  snapshot,
  query,
  kind,
  usage,
  contextDisplay,
  open,
  refOf,
}: InspectorProps) {
  const { columns } = snapshot
  const isMultiContext = query.merged.length > 0
  const { health } = row
  const inapplicable = getInapplicableRowActions([row], kind, columns)
  const streamActions = getRowStreamActions(row, refOf).filter(({ id }) => id === 'logs' || id === 'shell')
  const isSnapshot = useContextEntry(row.context)?.origin === 'snapshot'
  // Check access once per namespace, and check the individual object only if that is denied.
  const namespaceAccess = usePermissions(
    row.context,
    isSnapshot ? null : { ...refOf(row), name: '' },
    streamActions,
  )
  const objectAccess = usePermissions(
    row.context,
    streamActions.every(namespaceAccess.allows) ? null : refOf(row),
    streamActions,
  )
  const fields = columns
    .map((column, index) => ({ column, cell: row.cells[index] }))
    .filter(
      ({ column }) => !['Name', 'Namespace', ...(isMultiContext ? ['Context'] : [])].includes(column.name),
    )
    .filter(({ cell }) => !['', '<none>', '<unset>'].includes(String(cell ?? '')))
  return (
    <aside className="scroll-page surface" aria-label="Row details">
      <div className="column gap-1">
        {isMultiContext && (
          <p className={styles.inspectorContext} data-context-color={contextDisplay.getRowColor(row)}>
            {contextDisplay.getRowLabel(row)}
          </p>
        )}
        <p className="hint-text">{[kind?.kind, row.namespace].filter(Boolean).join(' · ')}</p>
        <h2 className="mono-text card-title">{row.name}</h2>
        <div className={styles.chips}>
          {health !== undefined && healthLabel(health) !== '' ? (
            <Chip tone={healthTone(health.state) ?? undefined}>{healthLabel(health)}</Chip>
          ) : (
            row.deleting && <Chip tone="warning">Terminating</Chip>
          )}
        </div>
      </div>
      {kind?.kind === 'Pod' && health?.state === 'degraded' && (
        <PodFailures key={row.key} row={row} refOf={refOf} />
      )}
      {usage.store !== null && usage.hasUsage && <InspectorUsage row={row} store={usage.store} />}
      <DefinitionList
        items={[
          ...fields.map(({ column, cell }) => ({
            term: column.name,
            description: (
              <span className="mono-text">
                <CellContent cell={cell} isDate={column.type === 'date'} />
              </span>
            ),
          })),
          ...buildDefinitions({
            Created: row.created > 0 && (
              <span className="mono-text">
                <TimeAgo since={row.created} />
              </span>
            ),
          }),
        ]}
      />
      <div className={styles.inspectorActions}>
        <Button variant="primary" keys="↵" onPress={() => open(row)}>
          Open
        </Button>
        <Button keys="y" onPress={() => open(row, 'yaml')}>
          YAML
        </Button>
        <Button keys="h" onPress={() => open(row, 'history')}>
          History
        </Button>
        {streamActions
          .filter(({ id }) => !inapplicable.has(id))
          .filter(
            action =>
              namespaceAccess.allows(action) || (!objectAccess.isLoading && objectAccess.allows(action)),
          )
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
  const params = useDelay(150) ? { context: row.context, ref: refOf(row) } : null
  const pod = useStream('objects.watch', params).value?.object
  return pod ? <ContainerFailureList failures={getContainerFailures(pod)} /> : null
}
