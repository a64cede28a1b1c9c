/** Explains why one container fails. Sources: kubernetes, pkg/kubelet/prober and pkg/kubelet/images. */

import type { ContainerFault, GraphResource, Symptom } from '#main/cluster/model/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { createExplanation, type Explanation, minuteMs, type RuleContext } from './causes.ts'
import { describeExit, describePullError } from './kubeletMessages.ts'

interface Subject {
  readonly pod: GraphResource
  readonly workload: GraphResource
  readonly fault: ContainerFault
}

/** How long a Pod can take to become ready before that is reported. */
export const readyGraceMs = 2 * minuteMs
export const startGraceMs = 5 * minuteMs
/** Probes can allow a longer start, up to the default progress deadline of a Deployment. */
const maxStartupMs = 10 * minuteMs
const maxBackOffMs = 5 * minuteMs
/** The kubelet resets its back-off after a container has run this long. */
const stableRunMs = 10 * minuteMs

export function explainContainer(subject: Subject, context: RuleContext): Explanation | null {
  const { pod, workload, fault } = subject
  const since = pod.symptom?.since ?? 0
  switch (fault.type) {
    case 'image':
      return explainImage(subject, context)
    case 'cannotStart':
      return createExplanation('start', workload, {
        title: `${labelOf(subject)} cannot start`,
        detail: fault.message,
        since,
      })
    case 'exited':
      return withLogs(subject, explainExit(subject, context), true)
    case 'restarted':
      return explainRestartLoop(subject, context)
    case 'initializing':
      return explainStalledInit(subject, context)
    case 'notReady':
      return explainRestartLoop(subject, context) ?? explainNotReady(subject, context)
  }
}

function labelOf({ fault, workload }: Subject): string {
  return `Container ${fault.name} of ${workload.kind.kind} ${workload.name}`
}

function withLogs({ pod, fault }: Subject, { cause }: Explanation, isAboutExit: boolean): Explanation {
  const exit = isAboutExit ? fault.exit : null
  const container = {
    namespace: pod.namespace,
    pod: pod.name,
    name: fault.name,
    restartCount: fault.restartCount,
    exitCode: exit?.code ?? null,
    isPrevious: exit?.isPrevious ?? false,
  }
  return { cause: { ...cause, container } }
}

/** Newest first. An event without `fieldPath` can be about any container. */
function listWarnings({ pod, fault }: Subject, { model }: RuleContext, reason: string): readonly Symptom[] {
  return model.listWarnings(pod, reason).filter(({ container }) => !container || container === fault.name)
}

function explainImage(subject: Subject, context: RuleContext): Explanation {
  const { image, message } = subject.fault
  // During back-off, older kubelets keep the registry's error only in an event.
  const warning = /^(Back-off pulling image "[^"]*")?$/.test(message)
    ? listWarnings(subject, context, 'Failed').find(item => item.message.includes(`pull image "${image}"`))
    : undefined
  const error = warning?.message ?? message
  return createExplanation('image', subject.workload, {
    title: `Cannot pull image ${image}`,
    detail: `${describePullError(error.replaceAll(image, ''))}\n${error}`.trim(),
    since: subject.pod.symptom?.since,
    key: image,
  })
}

/** A loop counts as over once the container has clearly outlived its previous run. */
function explainRestartLoop(subject: Subject, context: RuleContext): Explanation | null {
  const { exit, restartCount, startedAt, type } = subject.fault
  if (exit === null || restartCount < 2) return null
  const runMs = exit.runMs ?? 0
  if (context.now - (startedAt || exit.finishedAt) > Math.max(3 * minuteMs, 2 * runMs)) return null
  const meanRunMs = (exit.finishedAt - subject.pod.created) / restartCount
  if (runMs > stableRunMs && (restartCount < 5 || Math.max(runMs, meanRunMs) > 360 * minuteMs)) return null
  const result = explainExit(subject, context)
  // Some workers exit with code 0 on purpose, and many crash twice while a dependency starts.
  const isFailure =
    result.cause.code !== 'crash' || (type === 'restarted' && exit.code !== 0 && restartCount > 2)
  return isFailure ? withLogs(subject, result, true) : null
}

function explainExit(subject: Subject, context: RuleContext): Explanation {
  const { pod, workload, fault } = subject
  const { exit, memoryLimit, restartCount } = fault
  const label = labelOf(subject)
  const restarts = restartCount > 0 ? `The container has restarted ${pluralize(restartCount, 'time')}.` : ''
  const explainAs = (code: string, title: string, ...lines: readonly string[]): Explanation =>
    createExplanation(code, workload, {
      title,
      detail: [...lines, restarts].filter(Boolean).join('\n'),
      since: findLoopStart(subject, context),
    })
  if (exit?.reason === 'OOMKilled')
    return explainAs(
      'memory',
      `${label} runs out of memory`,
      memoryLimit === ''
        ? 'The container was OOMKilled, and has no memory limit of its own.'
        : `The container was OOMKilled with a memory limit of ${memoryLimit}.`,
    )
  const probe = findFatalProbe(subject, context)
  if (probe !== undefined)
    return explainAs('probe', `${label} is restarted by a failing probe`, probe.message)
  const hook = listWarnings(subject, context, 'FailedPostStartHook').find(item => isNearExit(item, fault))
  const title = pod.isFinished ? `${label} failed` : `${label} keeps crashing`
  const reason = hook
    ? 'The kubelet stopped the container because its postStart hook failed.'
    : describeExit(exit?.code)
  return explainAs('crash', title, reason, fault.message)
}

/** After a burst, the kubelet sends only one of a Pod's warnings every 5 minutes, so an event can lag. */
function isNearExit({ since }: Symptom, { exit }: ContainerFault): boolean {
  if (exit === null) return true
  const wasStopped = [0, 137, 143].includes(exit.code)
  return exit.finishedAt - since < (wasStopped ? 60 : 10) * minuteMs
}

/** A container that crashes by itself also fails probes, but exits before their threshold is reached. */
function findFatalProbe(subject: Subject, context: RuleContext): Symptom | undefined {
  const { fault } = subject
  const warnings = listWarnings(subject, context, 'Unhealthy').filter(item => isNearExit(item, fault))
  for (const { type, minFailureMs, failureThreshold } of fault.probes) {
    // Timestamps are rounded to seconds.
    if (type === 'Readiness' || (fault.exit?.runMs ?? minFailureMs) < minFailureMs - 2000) continue
    const failures = warnings.filter(({ message }) => message.includes(`${type} probe failed`))
    const count = failures.reduce((sum, item) => sum + (item.count || failureThreshold), 0)
    if (count >= Math.min(failureThreshold, 3)) return failures[0]
  }
  return undefined
}

/** The Ready condition changes at every restart, so it does not show when a loop began. */
function findLoopStart(subject: Subject, context: RuleContext): number {
  const { pod, fault } = subject
  const { exit, restartCount } = fault
  const latest = pod.symptom?.since ?? exit?.finishedAt ?? 0
  if (!exit?.finishedAt || restartCount === 0) return latest
  const runMs = exit.runMs ?? 0
  const hasAlwaysLooped =
    restartCount > 1 && exit.finishedAt - pod.created <= (restartCount + 1) * (maxBackOffMs + runMs)
  if (hasAlwaysLooped) return pod.created
  return Math.min(latest, ...listWarnings(subject, context, 'BackOff').map(item => item.firstSeen || latest))
}

function explainStalledInit(subject: Subject, { now }: RuleContext): Explanation | null {
  const { pod, workload, fault } = subject
  const since = fault.startedAt || pod.created
  if (now - since < startGraceMs) return null
  const result = createExplanation('start', workload, {
    title: `Init container ${fault.name} of ${workload.kind.kind} ${workload.name} has not finished`,
    detail: `The other containers cannot start while ${fault.name} is running.`,
    since,
    state: 'progressing',
  })
  return withLogs(subject, result, false)
}

function explainNotReady(subject: Subject, context: RuleContext): Explanation | null {
  const { pod, workload, fault } = subject
  if (pod.symptom === null || context.now - pod.symptom.since < readyGraceMs) return null
  const warnings = listWarnings(subject, context, 'Unhealthy')
  const warning = warnings.find(({ message }) => !message.includes('Liveness probe')) ?? warnings[0]
  const probes = fault.probes.filter(({ type }) => type !== 'Liveness').map(({ type }) => type.toLowerCase())
  const isStarting =
    fault.restartCount === 0 && context.now - fault.startedAt < Math.min(fault.startupMs, maxStartupMs)
  if (isStarting) return null
  const result = createExplanation('probe', workload, {
    title: `${labelOf(subject)} is not ready`,
    detail:
      warning?.message ??
      (probes.length > 0 ? `The ${probes.join(' or ')} probe is not passing.` : pod.symptom.message),
    since: pod.symptom.since,
  })
  return withLogs(subject, result, false)
}
