import { type ReactNode, useCallback, useMemo, useRef } from 'react'
import { LocalTable, type LocalTableProps } from '#renderer/components/table/index.ts'
import { StatusIcon, useSize } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { EnforcementBar } from '../detail/EnforcementBar.tsx'
import { LongName } from '../detail/LongName.tsx'
import styles from './Policies.module.css'
import { buildPolicyTable, columnNames, getRuleText, type PolicyRow } from './policyRows.ts'

interface PolicyTableProps extends ContextProps, Pick<LocalTableProps, 'reveal'> {
  readonly rows: readonly PolicyRow[]
  /** Undefined if the namespaces could not be listed. */
  readonly namespaceCount: number | undefined
  readonly onSelect: (key: string) => void
}

const defaultSort = { column: columnNames.violations, descending: false }

export function PolicyTable({
  context,
  rows,
  namespaceCount,
  reveal,
  onSelect,
}: PolicyTableProps): ReactNode {
  const frame = useRef<HTMLDivElement>(null)
  const { width } = useSize(frame)
  const table = useMemo(() => buildPolicyTable(rows, namespaceCount, width), [rows, namespaceCount, width])
  const rowsByKey = useMemo(() => new Map(rows.map(row => [row.key, row])), [rows])
  const renderCell = useCallback<NonNullable<LocalTableProps['renderCell']>>(
    ({ key }, column) => {
      const row = rowsByKey.get(key)
      return row && <Cell row={row} column={column.name} />
    },
    [rowsByKey],
  )
  return (
    <div ref={frame} className="pane">
      <LocalTable
        {...{ context, ...table, initialSort: defaultSort, reveal, renderCell }}
        label="Policies"
        onActiveChange={row => row && onSelect(row.key)}
        onOpen={({ key }) => {
          const { constraint, policy } = rowsByKey.get(key) ?? {}
          const ref = constraint?.ref ?? policy?.ref ?? policy?.bindings[0]?.ref
          if (ref) navigate(urlFor.object(context, ref))
        }}
      />
    </div>
  )
}

function Cell({ row, column }: Readonly<{ row: PolicyRow; column: string }>): ReactNode {
  switch (column) {
    case columnNames.name:
      return (
        <>
          <span className={styles.icon}>{row.tone && <StatusIcon tone={row.tone} />}</span>
          <span className={styles.rowName} title={row.name}>
            <LongName name={row.shortName} />
          </span>
        </>
      )
    case columnNames.rule:
      return (
        <span className={styles.text} title={getRuleText(row)}>
          {getRuleText(row)}
        </span>
      )
    case columnNames.engine:
      return <span className={styles.quiet}>{row.policy.engine}</span>
    case columnNames.violations:
      return (
        <span
          className={row.tone || row.violations?.count ? styles.result : styles.quiet}
          data-tone={row.tone}
          title={row.result}
        >
          {row.result}
        </span>
      )
    default:
      return <EnforcementBar enforcement={row.enforcement} isAligned />
  }
}
