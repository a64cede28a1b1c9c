import { nameOf } from '#main/features/writes/plan/place.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { at, numberAt, textAt } from '#shared/kube/index.ts'
import { requireOperation } from './kinds.ts'
import {
  concerning,
  consequence,
  forEachTarget,
  type PlannedOperation,
  patchOf,
  titleOf,
} from './requests.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

const restartedAt = 'kubectl.kubernetes.io/restartedAt'

/** Returns the references of all targets, including missing ones. */
export function refsOf({ found, missing }: Targets) {
  return [...found, ...missing].map(({ ref }) => ref)
}

/** Replaces all Pods by annotating the template, like `kubectl rollout restart`. */
export async function planRestart(setup: Setup, targets: Targets): Promise<PlannedOperation> {
  requireOperation(setup, 'restart', 'Only Deployments, StatefulSets and DaemonSets can be restarted.')
  const now = new Date(setup.clock.now()).toISOString().replace(/\.\d+Z$/, 'Z')
  const patch = { spec: { template: { metadata: { annotations: { [restartedAt]: now } } } } }
  const requests = forEachTarget(setup, targets, 'restart', target => {
    const name = nameOf(target.kind, target.ref)
    if (isOnHold(target))
      throw refusal(
        'Paused',
        `Cannot restart ${name} because its rollout is paused. Resume the rollout first.`,
      )
    return patchOf(target, `restart ${name}`, 'merge', patch, { isAlwaysSent: true })
  })
  return {
    title: titleOf('Restart', setup, refsOf(targets)),
    requests,
    consequences: restartConsequences(targets.found),
  }
}

/** Describes how a template change affects running Pods. */
export function restartConsequences(targets: readonly Target[]): readonly Consequence[] {
  const said = [
    [isOnHold, 'warning', 'Pods will not be replaced while the rollout is paused.'],
    [isWaiting, 'info', 'With the OnDelete update strategy, Pods are replaced only when you delete them.'],
    [isStopped, 'info', 'The workload has 0 replicas, so there are no Pods to replace.'],
    [
      isPartitioned,
      'warning',
      'Pods with an ordinal below spec.updateStrategy.rollingUpdate.partition will not be replaced.',
    ],
    [
      isRecreated,
      'warning',
      'The Recreate strategy terminates all Pods before starting new ones, which causes downtime.',
    ],
    [isSingle, 'warning', 'Replacing the only replica may cause downtime.'],
    [() => true, 'info', 'Pods will be replaced according to the update strategy.'],
  ] as const
  let rest = targets
  return said.flatMap(([is, severity, text]) => {
    const concerned = rest.filter(is)
    rest = rest.filter(target => !concerned.includes(target))
    return concerning(concerned, severity, text)
  })
}

const isOnHold = ({ object }: Target): boolean => at(object, 'spec', 'paused') === true
const isPartitioned = ({ object }: Target): boolean =>
  (numberAt(object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition') ?? 0) > 0
const isWaiting = ({ object }: Target): boolean =>
  textAt(object, 'spec', 'updateStrategy', 'type') === 'OnDelete'
const isStopped = ({ object }: Target): boolean => numberAt(object, 'spec', 'replicas') === 0
const isRecreated = ({ object }: Target): boolean => textAt(object, 'spec', 'strategy', 'type') === 'Recreate'
/** A Deployment starts the new Pod first unless maxSurge is 0. */
const isSingle = ({ object, kind }: Target): boolean =>
  numberAt(object, 'spec', 'replicas') === 1 &&
  (kind === 'StatefulSet' ||
    [0, '0', '0%'].includes(at(object, 'spec', 'strategy', 'rollingUpdate', 'maxSurge') as number | string))

/** Pauses or resumes a Deployment's rollout. */
export async function planPause(setup: Setup, targets: Targets, pauses: boolean): Promise<PlannedOperation> {
  const verb = pauses ? 'pause' : 'resume'
  requireOperation(setup, verb, `Only Deployments can be ${verb}d.`)
  const requests = forEachTarget(setup, targets, verb, target => {
    const name = nameOf(target.kind, target.ref)
    if (isOnHold(target) === pauses)
      throw refusal('NothingToDo', `${name} is ${pauses ? 'already paused' : 'not paused'}.`)
    return patchOf(target, `${verb} ${name}`, 'merge', { spec: { paused: pauses ? true : null } })
  })
  const text = pauses
    ? 'Pod template changes will not roll out until you resume the Deployment. Any rollout in progress is paused. Scaling still works.'
    : 'Pod template changes made while the Deployment was paused will roll out now.'
  return {
    title: titleOf(pauses ? 'Pause' : 'Resume', setup, refsOf(targets)),
    requests,
    consequences: [consequence('info', text)],
  }
}
