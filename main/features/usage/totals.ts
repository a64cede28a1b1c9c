import type { ComputeUsage, NodeUsage, OverviewSource, PodUsage, ResourceUsage } from '#shared/ipc/index.ts'
import type { MetricsHistory } from './metricsStore.ts'
import { addCpuMemory, type CpuMemory, unsetCpuMemory } from './quantities.ts'
import type { NodeResources, PodResources } from './resources.ts'

/** Summed requests, limits and usage of a set of Pods. */
export interface UsageTotals {
  requests: CpuMemory
  limits: CpuMemory
  used: CpuMemory
  podCount: number
  /** Pods that lack a request or a memory limit. */
  incompleteCount: number
}

export const createEmptyTotals = (): UsageTotals => ({
  requests: unsetCpuMemory,
  limits: unsetCpuMemory,
  used: unsetCpuMemory,
  podCount: 0,
  incompleteCount: 0,
})

export function addPodToTotals(
  totals: UsageTotals,
  pod: PodResources,
  history: MetricsHistory | undefined,
): void {
  totals.requests = addCpuMemory(totals.requests, pod.requests)
  totals.limits = addCpuMemory(totals.limits, pod.limits)
  if (history !== undefined) totals.used = addCpuMemory(totals.used, history.latest)
  totals.podCount++
}

export function toComputeUsage(used: CpuMemory, requests: CpuMemory, limits: CpuMemory): ComputeUsage {
  const valuesFor = (name: 'cpu' | 'memory'): ResourceUsage => ({
    used: used[name],
    requests: requests[name],
    limits: limits[name],
  })
  return { cpu: valuesFor('cpu'), memory: valuesFor('memory') }
}

export function toPodUsage(pod: PodResources, history: MetricsHistory | undefined): PodUsage {
  const { namespace, name, node, phase, created, missing } = pod
  const values = toComputeUsage(history?.latest ?? unsetCpuMemory, pod.requests, pod.limits)
  return { namespace, name, node, phase, created, missing, ...values }
}

/** If the Pod list is complete, missing requests count as zero rather than unknown. */
export function toNodeUsage(
  node: NodeResources,
  podTotals: UsageTotals | undefined,
  history: MetricsHistory | undefined,
  podSource: OverviewSource,
): NodeUsage {
  const totals = podTotals ?? createEmptyTotals()
  const baseline = isListComplete(podSource) ? { cpu: 0, memory: 0 } : unsetCpuMemory
  return {
    ...node,
    podCount: totals.podCount,
    ...toComputeUsage(
      history?.latest ?? unsetCpuMemory,
      addCpuMemory(baseline, totals.requests),
      addCpuMemory(baseline, totals.limits),
    ),
  }
}

/** Whether the list is complete, so that an absent object really does not exist. */
export function isListComplete({ state, error }: OverviewSource): boolean {
  return state === 'stale' || (state === 'live' && error === null)
}
