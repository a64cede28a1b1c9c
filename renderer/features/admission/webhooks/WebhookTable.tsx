import { type KeyboardEvent, useEffect, useRef } from 'react'
import { getStatusDisplay, type WebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { Chip } from '#renderer/components/ui/index.ts'
import { BreakableName } from '#renderer/components/view/BreakableName.tsx'
import { commandOf } from '#renderer/platform/keys/keymap.ts'
import { formatLatency, quantile } from '#shared/admission/health/metrics.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { WebhookPhase } from '#shared/admission/model/webhooks.ts'
import { visibleText } from '#shared/kube/index.ts'
import { ProblemChips } from '../detail/ProblemList.tsx'
import styles from './WebhookTable.module.css'

export interface WebhookTableProps {
  readonly webhooks: readonly WebhookEntry[]
  readonly statuses: WebhookStatuses
  readonly selected: string | null
  /** The row that the URL selects. It is scrolled into view. */
  readonly linked: string | null
  readonly onSelect: (id: string) => void
  readonly onOpen: (entry: WebhookEntry) => void
}

const columns = [
  { title: '#', className: styles.numberColumn },
  { title: 'Webhook', className: styles.configurationColumn },
  { title: 'Status', className: styles.statusColumn },
  { title: 'Recent calls', className: styles.callsColumn },
  { title: 'Latency', className: styles.callsColumn },
  { title: 'Rules', className: styles.rulesColumn },
  { title: 'On failure', className: styles.failureColumn },
]

const phases: readonly { readonly phase: WebhookPhase; readonly title: string }[] = [
  { phase: 'mutating', title: 'Mutating · called in sequence' },
  { phase: 'validating', title: 'Validating · called in parallel' },
]

/** Lists webhooks in call order. Supports navigation with the arrow keys, `j`, `k`, `g` and `G`. */
export function WebhookTable({ webhooks, statuses, selected, linked, onSelect, onOpen }: WebhookTableProps) {
  const tableRef = useRef<HTMLTableElement>(null)
  const hasMoved = useRef(false)
  useEffect(() => {
    if (!hasMoved.current || selected === null) return
    hasMoved.current = false
    tableRef.current?.querySelector<HTMLElement>(`[data-webhook="${CSS.escape(selected)}"]`)?.focus()
  }, [selected])
  useEffect(() => {
    if (linked === null) return
    tableRef.current
      ?.querySelector(`[data-webhook="${CSS.escape(linked)}"]`)
      ?.scrollIntoView({ block: 'center' })
  }, [linked])
  const onKeyDown = (event: KeyboardEvent) => {
    const command = commandOf(event)
    const index = webhooks.findIndex(entry => entry.id === selected)
    const next = webhooks[getNextRowIndex(command, index, webhooks.length)]
    const current = webhooks[index]
    if (command === 'Enter' && current !== undefined) onOpen(current)
    else if (next === undefined) return
    else {
      hasMoved.current = true
      onSelect(next.id)
    }
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className={styles.scroller}>
      <table
        className={styles.table}
        // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a table with selectable rows is a grid
        role="grid"
        aria-label="Webhooks in call order"
        ref={tableRef}
        onKeyDown={onKeyDown}
      >
        <thead>
          <tr>
            {columns.map(({ title, className }) => (
              <th key={title} scope="col" className={className}>
                {title === '#' ? <abbr title="Position in call order">#</abbr> : title}
              </th>
            ))}
          </tr>
        </thead>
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
                <WebhookRow
                  key={entry.id}
                  entry={entry}
                  health={statuses.get(entry.id)}
                  isSelected={entry.id === selected}
                  onSelect={onSelect}
                  onOpen={onOpen}
                />
              ))}
            </tbody>
          )
        })}
      </table>
    </div>
  )
}

function getNextRowIndex(key: string, index: number, count: number): number {
  switch (key) {
    case 'ArrowDown':
    case 'nextRow':
      return Math.min(count - 1, index + 1)
    case 'ArrowUp':
    case 'previousRow':
      return Math.max(0, index - 1)
    case 'Home':
    case 'firstRow':
      return 0
    case 'End':
    case 'lastRow':
      return count - 1
    default:
      return -1
  }
}

interface WebhookRowProps {
  readonly entry: WebhookEntry
  readonly health: WebhookHealth | undefined
  readonly isSelected: boolean
  readonly onSelect: (id: string) => void
  readonly onOpen: (entry: WebhookEntry) => void
}

const maxProblems = 2

function WebhookRow({ entry, health, isSelected, onSelect, onOpen }: WebhookRowProps) {
  const { webhook } = entry
  const { tone, label } = getStatusDisplay(health)
  const { counts = {}, reason = '', isTotal = false } = health ?? {}
  const [median, p99] = [quantile(counts, 0.5), quantile(counts, 0.99)]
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
        {visibleText(webhook.configuration)}
        <span className={styles.secondaryLine} title={webhook.name}>
          <BreakableName name={webhook.name} />
        </span>
      </td>
      <td className={styles.status} title={reason}>
        <Chip tone={tone}>{label}</Chip>
        <ProblemChips problems={entry.problems} max={maxProblems} />
        {(tone === 'bad' || tone === 'warning') && (
          <span className={styles.secondaryLine}>{visibleText(reason)}</span>
        )}
      </td>
      <td
        title={
          isTotal ? 'Since the API server started' : 'In the last 10 minutes, since the webhook last changed'
        }
      >
        {counts.calls?.toLocaleString('en') ?? '–'}
        {isTotal && ' in total'}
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
      <td className={styles.rules}>
        <span className={styles.primaryLine} title={entry.ruleSummary}>
          {visibleText(entry.ruleSummary)}
        </span>
        <span
          className={`${styles.secondaryLine} ${hasDeadlock ? styles.danger : ''}`}
          title={entry.scopeSummary}
        >
          {visibleText(entry.scopeSummary)}
        </span>
      </td>
      <td className={styles.failure}>
        <span className={styles.failurePolicy}>{webhook.failurePolicy.value}</span>{' '}
        {webhook.timeoutSeconds.value} s
      </td>
    </tr>
  )
}
