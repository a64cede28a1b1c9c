import { type ReactNode, useMemo } from 'react'
import { column, type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import { EmptyState } from '#renderer/components/ui/index.ts'
import { toAssumption, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { FlowResult } from '#shared/ipc/index.ts'
import styles from './Access.module.css'
import type { TabProps } from './tab.ts'

const columns = [column('Name'), column('Precedence', 'integer'), column('Priority level'), column('Limit')]
const resource = { group: 'flowcontrol.apiserver.k8s.io', version: 'v1', resource: 'flowschemas' }

export function FlowControl({ context, params, result, gaps }: TabProps<FlowResult>): ReactNode {
  useCaveats([toAssumption('The matching FlowSchema with the lowest precedence number applies.')])
  const { schemas, match } = result
  const rows = useMemo(
    () =>
      schemas.map(
        ({ name, precedence, priorityLevel, limit }): LocalRow => ({
          key: name,
          namespace: '',
          name,
          cells: [name, precedence, priorityLevel, limit],
        }),
      ),
    [schemas],
  )
  // `match` is an error message if the query is incomplete.
  const matchedSchema =
    typeof match === 'object' ? schemas.find(({ name }) => name === match?.name) : undefined
  const throttledSchema = schemas.find(({ uid }) => uid !== '' && uid === params.schema)
  const key = (throttledSchema ?? matchedSchema)?.name
  const reveal = useMemo(() => (key === undefined ? undefined : { key }), [key])
  if (schemas.length === 0)
    return (
      <EmptyState
        title={gaps.length > 0 ? 'Could not load FlowSchemas' : 'No FlowSchemas found'}
        detail="FlowSchemas assign requests to the API server’s priority levels."
      />
    )
  return (
    <>
      <div className={styles.summary}>
        <h2 className={styles.verdict} aria-live="polite">
          {typeof match === 'string'
            ? match
            : matchedSchema === undefined
              ? 'No FlowSchema matches'
              : `Matches ${matchedSchema.name} (rules[${match?.rule}]), priority level ${matchedSchema.priorityLevel}`}
        </h2>
        {throttledSchema && <span>{`The throttled requests matched ${throttledSchema.name}.`}</span>}
      </div>
      <LocalTable
        label="FlowSchemas"
        {...{ context, columns, rows, reveal }}
        initialSort={{ column: 'Precedence', descending: false }}
        onOpen={({ name }) => navigate(urlFor.object(context, { resource, namespace: '', name }))}
      />
    </>
  )
}
