import { at, hasCondition, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import type { ActionId } from './types.ts'

export interface PodSummary {
  readonly status: string
  readonly ready: string
  readonly readinessGates: string
  readonly restarts: number
  /** A timestamp, or empty. */
  readonly lastRestart: string
}

/** The columns of `kubectl get pods`. Follows `printPod` in k8s.io/kubernetes/pkg/printers/internalversion. */
export function summarizePod(pod: KubeObject): PodSummary {
  const { reason, ready, total, restarts, lastRestart } = summarizeContainers(pod)
  const status = statusOf(pod, reason)
  return {
    status,
    ready: `${ready}/${total}`,
    readinessGates: formatReadinessGates(pod),
    restarts,
    lastRestart,
  }
}

interface ContainerSummary {
  reason: string
  restarts: number
  lastRestart: string
  ready: number
  total: number
}

function summarizeContainers(pod: KubeObject): ContainerSummary {
  const sidecars = new Set(
    listAt(pod, 'spec', 'initContainers')
      .filter(container => at(container, 'restartPolicy') === 'Always')
      .map(container => textAt(container, 'name')),
  )
  const summary: ContainerSummary = {
    reason: getPhaseReason(pod),
    restarts: 0,
    lastRestart: '',
    ready: 0,
    total: listAt(pod, 'spec', 'containers').length + sidecars.size,
  }
  const isInitializing = addInitContainers(pod, sidecars, summary)
  if (!isInitializing || hasCondition(pod, 'Initialized')) addContainers(pod, sidecars, summary)
  return summary
}

function getPhaseReason(pod: KubeObject): string {
  const isGated = listAt(pod, 'status', 'conditions').some(
    condition => at(condition, 'type') === 'PodScheduled' && at(condition, 'reason') === 'SchedulingGated',
  )
  if (isGated) return 'SchedulingGated'
  return textAt(pod, 'status', 'reason') || textAt(pod, 'status', 'phase')
}

function addRestarts(summary: ContainerSummary, status: unknown): void {
  summary.restarts += numberAt(status, 'restartCount') ?? 0
  const finishedAt = textAt(status, 'lastState', 'terminated', 'finishedAt')
  if (finishedAt > summary.lastRestart) summary.lastRestart = finishedAt
}

/** Returns whether an init container is unfinished. The first such container sets the status. */
function addInitContainers(
  pod: KubeObject,
  sidecars: ReadonlySet<string>,
  summary: ContainerSummary,
): boolean {
  const statuses = listAt(pod, 'status', 'initContainerStatuses')
  const total = listAt(pod, 'spec', 'initContainers').length
  for (const [index, status] of statuses.entries()) {
    addRestarts(summary, status)
    const terminated = at(status, 'state', 'terminated')
    if (terminated !== undefined && (numberAt(terminated, 'exitCode') ?? 0) === 0) continue
    if (sidecars.has(textAt(status, 'name')) && at(status, 'started') === true) {
      if (at(status, 'ready') === true) summary.ready++
      continue
    }
    const waitingReason = textAt(status, 'state', 'waiting', 'reason')
    if (terminated !== undefined) summary.reason = `Init:${terminationReason(terminated)}`
    else if (waitingReason !== '' && waitingReason !== 'PodInitializing')
      summary.reason = `Init:${waitingReason}`
    else summary.reason = `Init:${index}/${total}`
    return true
  }
  return false
}

function addContainers(pod: KubeObject, sidecars: ReadonlySet<string>, summary: ContainerSummary): void {
  summary.restarts = 0
  summary.lastRestart = ''
  for (const status of listAt(pod, 'status', 'initContainerStatuses'))
    if (sidecars.has(textAt(status, 'name'))) addRestarts(summary, status)
  let isAnyRunning = false
  let errorReason = ''
  for (const status of listAt(pod, 'status', 'containerStatuses').toReversed()) {
    addRestarts(summary, status)
    const waitingReason = textAt(status, 'state', 'waiting', 'reason')
    const terminated = at(status, 'state', 'terminated')
    if (numberAt(terminated, 'exitCode')) errorReason = terminationReason(terminated)
    if (waitingReason !== '') summary.reason = waitingReason
    else if (terminated !== undefined) summary.reason = terminationReason(terminated)
    else if (at(status, 'ready') === true && at(status, 'state', 'running') !== undefined) {
      isAnyRunning = true
      summary.ready++
    }
  }
  if (summary.reason !== 'Completed') return
  if (isAnyRunning) summary.reason = hasCondition(pod, 'Ready') ? 'Running' : errorReason || 'NotReady'
  else summary.reason = errorReason || 'Completed'
}

function terminationReason(terminated: unknown): string {
  const signal = numberAt(terminated, 'signal') ?? 0
  const fallback = signal === 0 ? `ExitCode:${numberAt(terminated, 'exitCode') ?? 0}` : `Signal:${signal}`
  return textAt(terminated, 'reason') || fallback
}

function statusOf(pod: KubeObject, reason: string): string {
  if (pod.metadata?.deletionTimestamp === undefined) return reason
  if (at(pod, 'status', 'reason') === 'NodeLost') return 'Unknown'
  const phase = at(pod, 'status', 'phase')
  return phase === 'Succeeded' || phase === 'Failed' ? reason : 'Terminating'
}

function formatReadinessGates(pod: KubeObject): string {
  const gates = listAt(pod, 'spec', 'readinessGates')
  if (gates.length === 0) return '<none>'
  const passed = gates.filter(gate => hasCondition(pod, textAt(gate, 'conditionType')))
  return `${passed.length}/${gates.length}`
}

/** The actions that a Pod does not support, given its STATUS column. */
export function getUnavailablePodActions(isScheduled: boolean, status: string): readonly ActionId[] {
  const runningPodActions: readonly ActionId[] = ['shell', 'attach', 'debug', 'forward', 'files', 'resize']
  if (!isScheduled) return ['evict', 'logs', ...runningPodActions]
  return /^(Completed|Succeeded|Failed|Evicted)$/.test(status) ? ['bind', ...runningPodActions] : ['bind']
}
