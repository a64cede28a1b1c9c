import { useState } from 'react'
import {
  Banner,
  EmptyState,
  formatDuration,
  Section,
  Select,
  useLastLoaded,
} from '#renderer/components/ui/index.ts'
import { useContextLabels, useStream } from '#renderer/platform/live/index.ts'
import type { ContextTimings, ProcessStats, Timings } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import styles from './Diagnostics.module.css'
import { formatMs } from './format.ts'
import { RequestTable, RequestTypeTable, StreamTable } from './RequestTables.tsx'

/** Shows process statistics and the request timings of a context. */
export function RequestsTab({ isOpen }: { readonly isOpen: boolean }) {
  const [selected, setSelected] = useState<string | null>(null)
  const stream = useStream('diagnostics.timings', isOpen ? { context: selected } : null)
  const timings = useLastLoaded(stream.value)
  if (timings === null) return null
  const { contexts } = timings
  const context = selected ?? (contexts.findLast(({ isOpen }) => isOpen) ?? contexts.at(-1))?.context ?? null
  // The first response lists the contexts. Select the most recent one to load its details.
  if (selected === null && context !== null) setSelected(context)
  return (
    <div className="fill-column">
      {stream.error !== null && <Banner tone="bad">{stream.error.message}</Banner>}
      <div className={styles.scroll}>
        <ProcessSummary stats={timings.process} />
        {context === null ? (
          <EmptyState title="No requests yet" detail="Open a context to see its API requests." />
        ) : (
          <ContextRequests timings={timings} context={context} onSelect={setSelected} />
        )}
      </div>
    </div>
  )
}

function ProcessSummary({ stats }: { readonly stats: ProcessStats }) {
  const items = [
    ['Memory', formatBytes(stats.residentBytes)],
    ['Heap used', `${formatBytes(stats.heapUsedBytes)} of ${formatBytes(stats.heapTotalBytes)}`],
    ['External memory', formatBytes(stats.externalBytes)],
    [
      'Event loop delay',
      `p50 ${formatMs(stats.loopDelayP50)}, p99 ${formatMs(stats.loopDelayP99)}, max ${formatMs(stats.loopDelayMax)}`,
    ],
    ['Open watches', stats.openWatches.toLocaleString()],
    ['Uptime', formatDuration(stats.uptime * 1000)],
  ] as const
  return (
    <dl className={styles.stats}>
      {items.map(([term, text]) => (
        <div key={term}>
          <dt className="caption-text">{term}</dt>
          <dd className="small tabular medium">{text}</dd>
        </div>
      ))}
    </dl>
  )
}

interface ContextRequestsProps {
  readonly timings: Timings
  readonly context: string
  readonly onSelect: (context: string) => void
}

function ContextRequests({ timings, context, onSelect }: ContextRequestsProps) {
  const getContextLabel = useContextLabels()
  const { detail } = timings
  const options = timings.contexts.map(entry => ({
    id: entry.context,
    label: `${getContextLabel(entry.context)}${entry.isOpen ? '' : ', closed'}`,
  }))
  return (
    <>
      <div className="wrapping-line gap-3">
        <Select label="Context" options={options} value={context} onChange={onSelect} />
        {detail !== null && <span className="hint-text">{formatTotals(detail)}</span>}
      </div>
      {detail !== null && detail.context === context && (
        <>
          <Section
            title="By request type"
            subtitle={`last ${detail.requests.length.toLocaleString()} requests`}
          >
            <RequestTypeTable operations={detail.operations} />
          </Section>
          <Section title="Open streams" subtitle={detail.streams.length.toLocaleString()}>
            <StreamTable streams={detail.streams} />
          </Section>
          <Section title="Recent requests">
            <RequestTable requests={detail.requests} />
          </Section>
        </>
      )}
    </>
  )
}

function formatTotals({ total, failed }: ContextTimings): string {
  const requests = `${total.toLocaleString()} ${total === 1 ? 'request' : 'requests'}`
  return `${requests}, ${failed === 0 ? 'none failed' : `${failed.toLocaleString()} failed`}`
}
