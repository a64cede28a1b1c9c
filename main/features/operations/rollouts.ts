import { onDeleteWarning, usesOnDelete } from '#main/features/writes/plan/onDelete.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { nestPodTemplate } from '#shared/kinds/index.ts'
import { at, numberAt, textAt } from '#shared/kube/index.ts'
import {
  consequenceIfAny,
  createConsequence,
  type Planner,
  patchRequest,
  planForTargets,
} from './requests.ts'
import { assertOperationSupported, operationError, type Target } from './targets.ts'

const restartedAtKey = 'kubectl.kubernetes.io/restartedAt'

/** Replaces all Pods by annotating the template, like `kubectl rollout restart`. */
export const planRestart: Planner<'restart'> = async (ctx, targets) => {
  assertOperationSupported(ctx, 'restart', 'Only Deployments, StatefulSets and DaemonSets can be restarted.')
  const now = new Date(ctx.clock.now()).toISOString().replace(/\.\d+Z$/, 'Z')
  const patch = nestPodTemplate(ctx.info, { metadata: { annotations: { [restartedAtKey]: now } } })
  const plan = planForTargets(ctx, targets, 'restart', (target, name) => {
    if (isPaused(target))
      throw operationError(
        'Paused',
        `Cannot restart ${name} because its rollout is paused. Resume the rollout first.`,
      )
    return patchRequest(target, `restart ${name}`, 'merge', patch, { isAlwaysSent: true })
  })
  return { ...plan, consequences: restartConsequences(targets.items) }
}

/** Describes how a template change affects running Pods. */
export function restartConsequences(targets: readonly Target[]): readonly Consequence[] {
  const rules = [
    [isPaused, 'warning', 'Pods will not be replaced while the rollout is paused.'],
    [({ object }: Target) => usesOnDelete(object), onDeleteWarning.severity, onDeleteWarning.text],
    [isScaledToZero, 'info', 'The workload has 0 replicas, so there are no Pods to replace.'],
    [
      isPartitioned,
      'warning',
      'Pods with an ordinal below spec.updateStrategy.rollingUpdate.partition will not be replaced.',
    ],
    [
      usesRecreate,
      'warning',
      'The Recreate strategy terminates all Pods before starting new ones, which causes downtime.',
    ],
    [isSingleWithoutSurge, 'warning', 'Replacing the only replica may cause downtime.'],
    [() => true, 'info', 'Pods will be replaced according to the update strategy.'],
  ] as const
  let remaining = targets
  return rules.flatMap(([predicate, severity, text]) => {
    const matched = remaining.filter(predicate)
    remaining = remaining.filter(target => !matched.includes(target))
    return consequenceIfAny(matched, severity, text)
  })
}

const isPaused = ({ object }: Target): boolean => at(object, 'spec', 'paused') === true
const isPartitioned = ({ object }: Target): boolean =>
  (numberAt(object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition') ?? 0) > 0
const isScaledToZero = ({ object }: Target): boolean => numberAt(object, 'spec', 'replicas') === 0
const usesRecreate = ({ object }: Target): boolean =>
  textAt(object, 'spec', 'strategy', 'type') === 'Recreate'
/** A Deployment starts the new Pod first unless maxSurge is 0. */
const isSingleWithoutSurge = ({ object, kind }: Target): boolean =>
  numberAt(object, 'spec', 'replicas') === 1 &&
  (kind === 'StatefulSet' ||
    [0, '0', '0%'].includes(at(object, 'spec', 'strategy', 'rollingUpdate', 'maxSurge') as number | string))

export const planPause: Planner<'pause' | 'resume'> = async (ctx, targets, { type: verb }) => {
  const isPausing = verb === 'pause'
  assertOperationSupported(ctx, verb, `Only Deployments can be ${verb}d.`)
  const plan = planForTargets(ctx, targets, verb, (target, name) => {
    if (isPaused(target) === isPausing)
      throw operationError('NothingToDo', `${name} is ${isPausing ? 'already paused' : 'not paused'}.`)
    return patchRequest(target, `${verb} ${name}`, 'merge', { spec: { paused: isPausing ? true : null } })
  })
  const text = isPausing
    ? 'Pod template changes will not roll out until you resume the Deployment. Any rollout in progress is paused. Scaling still works.'
    : 'Pod template changes made while the Deployment was paused will roll out now.'
  return { ...plan, consequences: [createConsequence('info', text)] }
}
