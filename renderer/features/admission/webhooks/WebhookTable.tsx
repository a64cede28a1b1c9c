import { type KeyboardEvent, useEffect, useRef } from 'react'
import { getStatusDisplay, type WebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { Chip, DataTable } from '#renderer/components/ui/index.ts'
import { BreakableName } from '#renderer/components/view/BreakableName.tsx'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getRowForStepKey } from '#renderer/platform/keys/rowKeys.ts'
import { findQuantileBucket, formatLatency } from '#shared/admission/health/metrics.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { WebhookPhase } from '#shared/admission/model/webhooks.ts'
import { ProblemChips } from '../detail/ProblemList.tsx'
import styles from './WebhookTable.module.css'

export interface WebhookTableProps {
  readonly webhooks: readonly WebhookEntry[]
  readonly statuses: WebhookStatuses
  readonly selectedId: string
  readonly onSelect: (id: string) => void
  readonly onOpen: (entry: WebhookEntry) => void
}

const columns = [
  { title: <abbr title="Position in call order">#</abbr>, headerClassName: styles.numberColumn },
  { title: 'Webhook', headerClassName: styles.configurationColumn },
  { title: 'Status', headerClassName: styles.statusColumn },
  { title: 'Recent calls', headerClassName: styles.callsColumn },
  { title: 'Latency', headerClassName: styles.callsColumn },
  { title: 'Rules' },
  { title: 'On failure', headerClassName: styles.failureColumn },
]

const phases: readonly { readonly phase: WebhookPhase; readonly title: string }[] = [
  { phase: 'mutating', title: 'Mutating · called in sequence' },
  { phase: 'validating', title: 'Validating · called in parallel' },
]

/** Lists webhooks in call order. Supports navigation with the arrow keys, `j`, `k`, `g` and `G`. */
export function WebhookTable(props: WebhookTableProps) {
  const { webhooks, selectedId, onSelect, onOpen } = props
  const tableRef = useRef<HTMLTableElement>(null)
  const shouldFocusRow = useRef(false)
  useEffect(() => {
    const row = tableRef.current?.querySelector<HTMLElement>(`[data-webhook="${CSS.escape(selectedId)}"]`)
    row?.scrollIntoView({ block: 'nearest' })
    if (shouldFocusRow.current) row?.focus()
    shouldFocusRow.current = false
  }, [selectedId])
  const onKeyDown = (event: KeyboardEvent) => {
    const command = getKeyCommand(event)
    const index = webhooks.findIndex(entry => entry.id === selectedId)
    const next = webhooks[getRowForStepKey(command, index, webhooks.length) ?? -1]
    const current = webhooks[index]
    if (command === 'Enter' && current !== undefined) onOpen(current)
    else if (next === undefined) return
    else {
      shouldFocusRow.current = true
      onSelect(next.id)
    }
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className={styles.scroller}>
      <DataTable
        className={styles.table}
        role="grid"
        aria-label="Webhooks in call order"
        ref={tableRef}
        onKeyDown={onKeyDown}
        columns={columns}
      >
        {phases.map(({ phase, title }) => {
          const rows = webhooks.filter(entry => entry.webhook.phase === phase)
          if (rows.length === 0) return null
          return (
            <tbody key={phase}>
              <tr className={styles.group}>
                <th colSpan={columns.length} scope="colgroup">
                  {title}
                </th>
              </tr>
              {rows.map(entry => (
                <WebhookRow key={entry.id} {...props} entry={entry} />
              ))}
            </tbody>
          )
        })}
      </DataTable>
    </div>
  )
}

const maxProblemChips = 2

function WebhookRow({ entry, ...tableProps }: WebhookTableProps & { readonly entry: WebhookEntry }) {
  const { statuses, selectedId, onSelect, onOpen } = tableProps
  const health = statuses.get(entry.id)
  const isSelected = entry.id === selectedId
  const { webhook } = entry
  const { tone, label } = getStatusDisplay(health)
  const { counts = {}, reason = '', isCumulative = false } = health ?? {}
  const [median, p99] = [findQuantileBucket(counts, 0.5), findQuantileBucket(counts, 0.99)]
  const hasDeadlock = entry.problems.some(problem => problem.id === 'webhook-deadlock')
  return (
    <tr
      className={isSelected ? styles.selected : styles.row}
      aria-selected={isSelected}
      data-webhook={entry.id}
      {...(isSelected ? rowKeyTargetProps : {})}
      tabIndex={isSelected ? 0 : -1}
      onClick={() => onSelect(entry.id)}
      onDoubleClick={() => onOpen(entry)}
    >
      <td className={styles.number}>{webhook.phase === 'mutating' ? entry.position : ''}</td>
      <td className={styles.configuration} title={webhook.configuration}>
        {webhook.configuration}
        <span className={styles.secondaryLine} title={webhook.name}>
          <BreakableName name={webhook.name} />
        </span>
      </td>
      <td className={styles.status} title={reason}>
        <Chip tone={tone}>{label}</Chip>
        <ProblemChips problems={entry.problems} max={maxProblemChips} />
        {(tone === 'bad' || tone === 'warning') && <span className={styles.secondaryLine}>{reason}</span>}
      </td>
      <td
        title={
          isCumulative
            ? 'Since the API server started'
            : 'In the last 10 minutes, since the webhook last changed'
        }
      >
        {counts.calls?.toLocaleString('en') ?? '–'}
        {isCumulative && ' in total'}
        {median && (
          <span className={styles.secondaryLine}>
            {counts.denied && !counts.failed
              ? `${counts.denied.toLocaleString('en')} denied`
              : `${(counts.failed ?? 0).toLocaleString('en')} failed`}
          </span>
        )}
      </td>
      <td title="Median and p99">
        {median ? formatLatency(median) : '–'}
        {p99 && <span className={styles.secondaryLine}>p99 {formatLatency(p99)}</span>}
      </td>
      <td>
        <span className={styles.primaryLine} title={entry.ruleSummary}>
          {entry.ruleSummary}
        </span>
        <span
          className={`${styles.secondaryLine} ${hasDeadlock ? styles.danger : ''}`}
          title={entry.scopeSummary}
        >
          {entry.scopeSummary}
        </span>
      </td>
      <td className={styles.failure}>
        <span className={styles.failurePolicy}>{webhook.failurePolicy.value}</span>{' '}
        {webhook.timeoutSeconds.value} s
      </td>
    </tr>
  )
}
