import { useState } from 'react'
import type { ComputeResource } from '#renderer/components/charts/format.ts'
import type { ChartThreshold } from '#renderer/components/charts/plot.ts'
import { TimeChart } from '#renderer/components/charts/TimeChart.tsx'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { Banner, Section, Select, useDelay } from '#renderer/components/ui/index.ts'
import { useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { getMetricsCaveats, StaleMetricsBanner } from '#renderer/components/view/metricsStatus.tsx'
import { useCall, useStream } from '#renderer/platform/live/index.ts'
import type { HistoryRange, ObjectUsage, ResourceUsage, UsageSeries } from '#shared/ipc/index.ts'
import { useCurrentObject } from '../../currentObject.ts'
import { ContainerUsageTable } from './ContainerUsageTable.tsx'
import { PrometheusBar, RangeSelect } from './PrometheusBar.tsx'
import type { UsageScope } from './scope.ts'
import styles from './Usage.module.css'

/** Charts the object's CPU and memory over time, with its requests and limits. */
export function UsageSection({ target }: { readonly target: UsageScope }) {
  const { context, ref } = useCurrentObject()
  const { labelSelector } = target
  const { value, error } = useVisibleStream('usage.object', { context, ref, labelSelector })
  const showLoading = useDelay(200)
  if (value === null) {
    if (error !== null) return <Banner tone="bad">{error.message}</Banner>
    return showLoading ? <p className="help-text">Loading metrics…</p> : null
  }
  return <UsageCharts usage={value} target={target} />
}

interface UsageChartsProps {
  readonly usage: ObjectUsage
  readonly target: UsageScope
}

const allContainers = ''

function UsageCharts({ usage, target }: UsageChartsProps) {
  const [range, setRange] = useState<HistoryRange | 'live'>('live')
  const [container, setContainer] = useState(allContainers)
  const { context, ref } = useCurrentObject()
  const prometheus = useStream('usage.prometheus', { context }).value
  const history = useCall('usage.history', range === 'live' ? null : { context, ref, range })
  useCaveats(getMetricsCaveats(usage.metrics))
  const isLive = range === 'live'
  const lines = isLive ? usage.series : sortByContainer(history.value?.series ?? [], usage)
  const times = isLive ? usage.times : (history.value?.times ?? [])
  const containerNames = lines.map(({ name }) => name)
  const visibleLines = containerNames.includes(container)
    ? lines.filter(({ name }) => name === container)
    : lines
  const [firstLine] = visibleLines
  const bounds =
    firstLine !== undefined && visibleLines.length === 1 ? getBounds(usage, target, firstLine) : noBounds
  const renderChart = (title: string, unit: ComputeResource) => {
    const series = visibleLines.map(line => ({ name: line.name, values: line[unit] }))
    return <TimeChart title={title} unit={unit} times={times} lines={series} thresholds={bounds[unit]} />
  }
  return (
    <Section
      title="CPU and memory"
      subtitle={target.type === 'workload' ? formatPodCount(usage.totalPods) : undefined}
      actions={
        <>
          {containerNames.length > 1 && (
            <Select
              label="Container"
              options={[
                { id: allContainers, label: 'all' },
                ...containerNames.map(name => ({ id: name, label: name })),
              ]}
              value={containerNames.includes(container) ? container : allContainers}
              onChange={setContainer}
            />
          )}
          <RangeSelect prometheus={prometheus} range={range} onRangeChange={setRange} />
        </>
      }
    >
      <StaleMetricsBanner metrics={usage.metrics} />
      {history.error !== null && !isLive && <Banner tone="warning">{history.error.message}</Banner>}
      {visibleLines.length > 0 && times.length > 1 ? (
        <div className={styles.charts}>
          {renderChart('CPU', 'cpu')}
          {renderChart('Memory', 'memory')}
        </div>
      ) : (
        <EmptyChart usage={usage} isLive={isLive} isLoading={history.isLoading} />
      )}
      {(usage.metrics.state === 'live' || prometheus?.state === 'found') && (
        <PrometheusBar prometheus={prometheus} />
      )}
      {usage.containers.length > 0 && (
        <ContainerUsageTable containers={usage.containers} total={usage.total} target={target} />
      )}
    </Section>
  )
}

/** Sorts lines in the Pod's container order, so that each line keeps its color. */
function sortByContainer(lines: readonly UsageSeries[], { containers }: ObjectUsage): readonly UsageSeries[] {
  const rank = ({ name }: UsageSeries): number => {
    const index = containers.findIndex(container => container.name === name)
    return index < 0 ? containers.length : index
  }
  return [...lines].sort((a, b) => rank(a) - rank(b))
}

const noBounds: Record<ComputeResource, readonly ChartThreshold[]> = { cpu: [], memory: [] }

function formatPodCount(count: number): string {
  return count === 1 ? '1 Pod' : `total of ${count.toLocaleString()} Pods`
}

function getBounds(usage: ObjectUsage, { type }: UsageScope, { name }: UsageSeries): typeof noBounds {
  const resources =
    type === 'node' || type === 'namespace'
      ? usage.total
      : (usage.containers.find(container => container.name === name) ?? usage.total)
  const getUnitBounds = (unit: ComputeResource): readonly ChartThreshold[] => {
    const { requests, limits }: ResourceUsage = resources[unit]
    const allocatable = usage.node?.allocatable[unit] ?? null
    return [
      ...optionalBound('requested', requests, '--accent'),
      // The sum of limits on a node or in a namespace is not enforced, so it is not drawn.
      ...(type === 'node' ? optionalBound('allocatable', allocatable, '--text-2') : []),
      ...(type === 'pod' || type === 'workload' ? optionalBound('limit', limits, '--bad') : []),
    ]
  }
  return { cpu: getUnitBounds('cpu'), memory: getUnitBounds('memory') }
}

function optionalBound(name: string, value: number | null, colorToken: string): readonly ChartThreshold[] {
  return value === null || value === 0 ? [] : [{ name, value, colorToken }]
}

interface EmptyChartProps {
  readonly usage: ObjectUsage
  readonly isLive: boolean
  readonly isLoading: boolean
}

function EmptyChart({
  usage: { metrics, series, podSource, totalPods },
  isLive,
  isLoading,
}: EmptyChartProps) {
  if (!isLive)
    return (
      <p className="help-text">
        {isLoading ? 'Querying Prometheus…' : 'Prometheus has no metrics for this object in this time range.'}
      </p>
    )
  if (metrics.state === 'loading') return null
  if (metrics.state !== 'live') return <p className="help-text">Usage is unknown.</p>
  if (series.length > 0)
    return <p className="help-text">Charts appear after the second sample, in about 15 seconds.</p>
  // The count is also zero while Pods are loading or cannot be read.
  if (totalPods === 0 && podSource.state !== 'live') return null
  return (
    <p className="help-text">
      {totalPods === 0
        ? 'No metrics because no Pods are running.'
        : 'No metrics yet. They appear about a minute after a container starts.'}
    </p>
  )
}
