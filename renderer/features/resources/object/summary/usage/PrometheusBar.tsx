import { useState } from 'react'
import { announceError, Button, Panel, Select } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import {
  type HistoryRange,
  historyRanges,
  type PrometheusService,
  type PrometheusState,
} from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import objectStyles from '../../Object.module.css'
import { useSubject } from '../../subject.ts'
import { agree } from './agree.ts'
import styles from './Usage.module.css'

const words: Readonly<Record<HistoryRange, string>> = {
  '1h': '1 hour',
  '6h': '6 hours',
  '24h': '24 hours',
  '7d': '7 days',
}

export interface RangeChoiceProps {
  readonly prometheus: PrometheusState | null
  readonly range: HistoryRange | 'live'
  readonly onRange: (range: HistoryRange | 'live') => void
}

/** Selects the chart's time range: live samples or Prometheus history. */
export function RangeChoice({ prometheus, range, onRange }: RangeChoiceProps) {
  const isAgreed = prometheus?.state === 'found' && prometheus.agreed !== null && !prometheus.isProtected
  if (!isAgreed) return null
  const options = [
    { id: 'live', label: 'live' },
    ...historyRanges.map(id => ({ id: id as string, label: words[id] })),
  ]
  return (
    <Select
      label="Range"
      options={options}
      value={range}
      onChange={id => onRange(historyRanges.find(one => one === id) ?? 'live')}
    />
  )
}

/** Offers to connect to a discovered Prometheus, and shows the source of the metrics. */
export function PrometheusBar({ prometheus }: { readonly prometheus: PrometheusState | null }) {
  switch (prometheus?.state) {
    case undefined:
    case 'searching':
      return null
    case 'none':
      return (
        <p className={objectStyles.hint}>
          Gatehouse collects up to one hour of metrics while you view them. Longer time ranges require
          Prometheus, but no Prometheus Service was found.
        </p>
      )
    case 'unreadable':
      return (
        <p className={objectStyles.hint}>
          {`Could not search for Prometheus: ${visibleText(prometheus.error.message)}`}
        </p>
      )
    case 'found':
      return <FoundBar prometheus={prometheus} />
  }
}

type Found = Extract<PrometheusState, { readonly state: 'found' }>

function FoundBar({ prometheus: { services, agreed, isProtected } }: { readonly prometheus: Found }) {
  const { context } = useSubject()
  const change = (service: string | null) => agree(context, service).catch(announceError)
  const used = services.find(({ id }) => id === agreed)
  if (isProtected)
    return (
      <p className={objectStyles.hint}>
        {`Prometheus (${nameOf(services[0])}) is not queried because this context is read-only.`}
      </p>
    )
  if (used === undefined) return <Offer services={services} onAgree={change} />
  return (
    <p className={`${objectStyles.hint} ${styles.source}`}>
      <span>{`Metrics for longer time ranges come from ${nameOf(used)} through the API server proxy.`}</span>
      <Button look="quiet" onPress={() => void change(null)}>
        Disconnect Prometheus
      </Button>
    </p>
  )
}

interface OfferProps {
  readonly services: readonly PrometheusService[]
  readonly onAgree: (service: string) => Promise<unknown>
}

function Offer({ services, onAgree }: OfferProps) {
  const { context } = useSubject()
  const name = useContextEntry(context)?.label ?? context
  const [chosen, setChosen] = useState(services[0]?.id ?? '')
  const service = services.find(({ id }) => id === chosen) ?? services[0]
  if (service === undefined) return null
  return (
    <Panel>
      <p className={objectStyles.hint}>
        {`Prometheus (${nameOf(service)}) may have older CPU and memory metrics. Gatehouse can send read-only queries to it with your credentials, through the API server proxy of ${visibleText(name)}. Your choice is saved for this context.`}
      </p>
      <div className={styles.offer}>
        {services.length > 1 && (
          <Select
            label="Service"
            options={services.map(one => ({ id: one.id, label: nameOf(one) }))}
            value={service.id}
            onChange={setChosen}
          />
        )}
        <Button look="primary" onPress={() => void onAgree(service.id)}>
          Use Prometheus
        </Button>
      </div>
    </Panel>
  )
}

function nameOf(service: PrometheusService | undefined): string {
  return service === undefined
    ? 'A Prometheus'
    : `${service.product} (${visibleText(`${service.namespace}/${service.name}`)})`
}
