import { useState } from 'react'
import { announceError, Button, Panel, Select } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import {
  type HistoryRange,
  historyRanges,
  type PrometheusService,
  type PrometheusState,
} from '#shared/ipc/index.ts'
import { parseForbidden } from '#shared/rbac/forbidden.ts'
import { useCurrentObject } from '../../currentObject.ts'

const rangeLabels: Readonly<Record<HistoryRange, string>> = {
  '1h': '1 hour',
  '6h': '6 hours',
  '24h': '24 hours',
  '7d': '7 days',
}

export interface RangeSelectProps {
  readonly prometheus: PrometheusState | null
  readonly range: HistoryRange | 'live'
  readonly onRangeChange: (range: HistoryRange | 'live') => void
}

/** Selects the chart's time range: live samples or Prometheus history. */
export function RangeSelect({ prometheus, range, onRangeChange }: RangeSelectProps) {
  const isConnected =
    prometheus?.state === 'found' && prometheus.approvedId !== null && !prometheus.isReadOnly
  if (!isConnected) return null
  const options = [
    { id: 'live', label: 'live' } as const,
    ...historyRanges.map(id => ({ id, label: rangeLabels[id] })),
  ]
  return <Select label="Range" options={options} value={range} onChange={onRangeChange} />
}

/** Offers to connect to a discovered Prometheus, and shows the source of the metrics. */
export function PrometheusBar({ prometheus }: { readonly prometheus: PrometheusState | null }) {
  switch (prometheus?.state) {
    case undefined:
    case 'searching':
      return null
    case 'none':
      return (
        <p className="help-text">
          Gatehouse collects up to one hour of metrics while you view them. Longer time ranges require
          Prometheus, but no Prometheus Service was found.
        </p>
      )
    case 'unreadable':
      // Prometheus is optional, and a user with a few namespaces cannot search the cluster for it.
      if (parseForbidden(prometheus.error.message) !== null) return null
      return <p className="help-text">{`Could not search for Prometheus: ${prometheus.error.message}`}</p>
    case 'found':
      return <ConnectionBar {...prometheus} />
  }
}

type DiscoveredPrometheus = Extract<PrometheusState, { readonly state: 'found' }>

function ConnectionBar({ services, approvedId, isReadOnly }: DiscoveredPrometheus) {
  const { context } = useCurrentObject()
  const selectService = (service: string | null) =>
    engine.call('usage.approvePrometheus', { context, service }).catch(announceError)
  const activeService = services.find(({ id }) => id === approvedId)
  if (isReadOnly)
    return (
      <p className="help-text">
        {`${formatService(services[0])} is not queried because this context is read-only.`}
      </p>
    )
  if (activeService === undefined) return <ConnectPrompt services={services} onConnect={selectService} />
  return (
    <p className="help-text wrapping-row">
      <span>{`Metrics for longer time ranges come from ${formatService(activeService)} through the API server proxy.`}</span>
      <Button variant="quiet" onPress={() => void selectService(null)}>
        Disconnect Prometheus
      </Button>
    </p>
  )
}

interface ConnectPromptProps {
  readonly services: readonly PrometheusService[]
  readonly onConnect: (service: string) => Promise<unknown>
}

function ConnectPrompt({ services, onConnect }: ConnectPromptProps) {
  const { context } = useCurrentObject()
  const contextName = useContextEntry(context)?.label ?? context
  const [selectedId, setSelectedId] = useState(services[0]?.id ?? '')
  const service = services.find(({ id }) => id === selectedId) ?? services[0]
  if (service === undefined) return null
  return (
    <Panel>
      <p className="help-text">
        {`${formatService(service)} may have older CPU and memory metrics. Gatehouse can send read-only queries to it with your credentials, through the API server proxy of ${contextName}. Your choice is saved for this context.`}
      </p>
      <div className="button-row">
        {services.length > 1 && (
          <Select
            label="Service"
            options={services.map(candidate => ({ id: candidate.id, label: formatService(candidate) }))}
            value={service.id}
            onChange={setSelectedId}
          />
        )}
        <Button variant="primary" onPress={() => void onConnect(service.id)}>
          Use Prometheus
        </Button>
      </div>
    </Panel>
  )
}

function formatService(service: PrometheusService | undefined): string {
  return service === undefined ? 'Prometheus' : `${service.product} (${service.namespace}/${service.name})`
}
