import { useState } from 'react'
import { announceError, Button, Icon, IconButton, StatusIcon } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextList, useSessions } from '#renderer/platform/live/index.ts'
import { type ListQuery, useContextOpener } from '#renderer/routing/index.ts'
import { type ContextListStatus, formatStatusSummary, getContextListStatus } from './contextStatus.ts'
import type { ListModel } from './listModel.ts'
import styles from './SourceStrip.module.css'

/** The details expand automatically if at most this many contexts have problems. */
const maxAutoExpanded = 3
/** The number of unhealthy contexts named in the summary line. */
const maxInlineContexts = 4

/** Summarizes the status of each context in a multi-context list, with expandable details. */
export function SourceStrip({ params, snapshot, plural, query, onChange, contextDisplay }: ListModel) {
  const contextList = useContextList()
  const sessions = useSessions()
  const [expandedOverride, setExpandedOverride] = useState<boolean | null>(null)
  const statuses = params.sources.map(({ context }) => ({
    ...getContextListStatus({
      context,
      entry: contextList?.contexts.find(({ id }) => id === context) ?? null,
      session: sessions?.find(session => session.context === context) ?? null,
      statuses: snapshot.sources.filter(source => source.context === context),
      plural,
    }),
    name: contextDisplay.getLabel(context),
  }))
  const unhealthy = statuses.filter(({ tone, isPending }) => tone !== 'good' && !isPending)
  const pending = statuses.filter(({ isPending }) => isPending)
  const isExpanded = expandedOverride ?? (unhealthy.length > 0 && unhealthy.length <= maxAutoExpanded)
  const healthy = statuses.filter(({ tone }) => tone === 'good')
  const visibleStatuses = expandedOverride === true ? [...unhealthy, ...pending, ...healthy] : unhealthy
  return (
    <section className={styles.strip} aria-label="Context status">
      <div className={styles.line}>
        <button
          type="button"
          className={styles.summary}
          aria-expanded={isExpanded}
          onClick={() => setExpandedOverride(!isExpanded)}
        >
          <Icon name={isExpanded ? 'chevronDown' : 'chevronRight'} />
          <StatusIcon tone={unhealthy.length > 0 ? 'warning' : 'good'} />
          {formatStatusSummary(statuses)}
        </button>
        {!isExpanded && <InlineContexts statuses={unhealthy} />}
        {pending.length > 0 && <span className="secondary-text">{formatPending(pending)}</span>}
        {expandedOverride !== true && isExpanded && (
          <span className="push-right">
            <Button variant="quiet" onPress={() => setExpandedOverride(true)}>
              All contexts
            </Button>
          </span>
        )}
      </div>
      {isExpanded && (
        <ul className={styles.list}>
          {visibleStatuses.map(status => (
            <ContextRow key={status.context} status={status} query={query} onChange={onChange} />
          ))}
        </ul>
      )}
    </section>
  )
}

function InlineContexts({ statuses }: { readonly statuses: readonly ContextListStatus[] }) {
  return (
    <>
      {statuses.slice(0, maxInlineContexts).map(status => (
        <span key={status.context} className={styles.inlineContext} title={status.detail}>
          <span className="context-dot" data-context-color={status.color} />
          <span className="ellipsis primary-text">{status.name}</span>
          <StatusLabel status={status} />
        </span>
      ))}
      {statuses.length > maxInlineContexts && (
        <span className="secondary-text">{`+${statuses.length - maxInlineContexts} more`}</span>
      )}
    </>
  )
}

function StatusLabel({ status }: { readonly status: ContextListStatus }) {
  return (
    <span className="icon-label secondary-text tone-text no-shrink" data-tone={status.tone}>
      {status.tone !== undefined && <StatusIcon tone={status.tone} />}
      {status.state}
    </span>
  )
}

interface ContextRowProps {
  readonly status: ContextListStatus
  readonly query: ListQuery
  readonly onChange: (patch: Partial<ListQuery>) => void
}

function ContextRow({ status, query, onChange }: ContextRowProps) {
  const contextList = useContextList()
  const openContext = useContextOpener()
  const { context, name, action } = status
  const runAction = () => {
    const entry = contextList?.contexts.find(({ id }) => id === context)
    if (action === 'open' && entry !== undefined) openContext(entry)
    if (action === 'retry') engine.call('contexts.retry', { context }).catch(announceError)
  }
  return (
    <li className={styles.context} data-context-color={status.color}>
      <span className="ellipsis primary-text" title={name}>
        {name}
      </span>
      <StatusLabel status={status} />
      <span className="secondary-text break-anywhere">{status.detail}</span>
      <span className="button-group">
        {action !== null && (
          <Button label={action === 'open' ? `Open ${name}` : `Retry ${name}`} onPress={runAction}>
            {action === 'open' ? 'Open' : 'Retry'}
          </Button>
        )}
        {query.merged.includes(context) && (
          <IconButton
            icon="close"
            label={`Remove ${name}`}
            onPress={() => onChange({ merged: query.merged.filter(other => other !== context) })}
          />
        )}
      </span>
    </li>
  )
}

function formatPending(pending: readonly ContextListStatus[]): string {
  const [first] = pending
  if (pending.length === 1 && first !== undefined) return `${first.name} ${first.state}`
  return `${pending.length} contexts loading`
}
