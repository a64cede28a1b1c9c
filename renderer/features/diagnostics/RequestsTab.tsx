import { useState } from 'react'
import { Banner, EmptyState, formatDuration, Section, Select } from '#renderer/components/ui/index.ts'
import { useContextLabels, useStream } from '#renderer/platform/live/index.ts'
import type { ContextTimings, ProcessFigures, Timings } from '#shared/ipc/index.ts'
import { bytesText } from '#shared/text/index.ts'
import styles from './Diagnostics.module.css'
import { countText, millisText } from './figures.ts'
import { Operations, Requests, Streams } from './RequestTables.tsx'

/** Shows process statistics and the request timings of a context. */
export function RequestsTab({ isOpen }: { readonly isOpen: boolean }) {
  const [chosen, setChosen] = useState<string | null>(null)
  const list = useStream('diagnostics.timings', isOpen ? { context: chosen } : null)
  const latest = useLatest(list.value)
  if (latest === null) return null
  const { contexts } = latest
  const context = chosen ?? (contexts.findLast(({ isOpen }) => isOpen) ?? contexts.at(-1))?.context ?? null
  // The first response lists the contexts. Select the most recent one to load its details.
  if (chosen === null && context !== null) setChosen(context)
  return (
    <div className={styles.tab}>
      {list.error !== null && <Banner meaning="bad">{list.error.message}</Banner>}
      <div className={styles.scroll}>
        <ProcessLine figures={latest.process} />
        {context === null ? (
          <EmptyState title="No requests yet" detail="Open a context to see its API requests." />
        ) : (
          <Detail timings={latest} context={context} onChoose={setChosen} />
        )}
      </div>
    </div>
  )
}

/** Keeps the previous value while another context loads. */
function useLatest(value: Timings | null): Timings | null {
  const [latest, setLatest] = useState(value)
  if (value !== null && value !== latest) setLatest(value)
  return value ?? latest
}

function ProcessLine({ figures }: { readonly figures: ProcessFigures }) {
  const facts = [
    ['Memory', bytesText(figures.residentBytes)],
    ['Heap used', `${bytesText(figures.heapUsedBytes)} of ${bytesText(figures.heapTotalBytes)}`],
    ['External memory', bytesText(figures.externalBytes)],
    [
      'Event loop delay',
      `p50 ${millisText(figures.loopDelayP50)}, p99 ${millisText(figures.loopDelayP99)}, max ${millisText(figures.loopDelayMaximum)}`,
    ],
    ['Open watches', countText(figures.openWatches)],
    ['Uptime', formatDuration(figures.uptime * 1000)],
  ] as const
  return (
    <dl className={styles.strip}>
      {facts.map(([term, text]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd>{text}</dd>
        </div>
      ))}
    </dl>
  )
}

interface DetailProps {
  readonly timings: Timings
  readonly context: string
  readonly onChoose: (context: string) => void
}

function Detail({ timings, context, onChoose }: DetailProps) {
  const nameOf = useContextLabels()
  const { detail } = timings
  const options = timings.contexts.map(each => ({
    id: each.context,
    label: `${nameOf(each.context)}${each.isOpen ? '' : ', closed'}`,
  }))
  return (
    <>
      <div className={styles.choice}>
        <Select label="Context" options={options} value={context} onChange={onChoose} />
        {detail !== null && <span className="hint-text">{totalsInWords(detail)}</span>}
      </div>
      {detail !== null && detail.context === context && (
        <>
          <Section title="By request type" aside={`last ${countText(detail.requests.length)} requests`}>
            <Operations operations={detail.operations} />
          </Section>
          <Section title="Open streams" aside={countText(detail.streams.length)}>
            <Streams streams={detail.streams} />
          </Section>
          <Section title="Recent requests">
            <Requests requests={detail.requests} />
          </Section>
        </>
      )}
    </>
  )
}

function totalsInWords({ total, failed }: ContextTimings): string {
  const requests = `${countText(total)} ${total === 1 ? 'request' : 'requests'}`
  return `${requests}, ${failed === 0 ? 'none failed' : `${countText(failed)} failed`}`
}
