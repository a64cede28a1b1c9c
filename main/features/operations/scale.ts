import { getJson, resourcePath } from '#main/cluster/api/index.ts'
import { type GraphResource, internKind } from '#main/cluster/model/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { at, listAt, numberAt, ownValue, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { askModel, findConsumers } from './consumers.ts'
import { type JsonPatchOperation, replaceIfUnchanged } from './patches.ts'
import {
  consequenceIfAny,
  createConsequence,
  type Planner,
  patchRequest,
  planForTargets,
} from './requests.ts'
import { kindKey, type OperationContext, operationError, type Target } from './targets.ts'

/** Hints for kinds that users may try to scale but that have no scale subresource. */
const unscalableHints: Readonly<Record<string, string>> = {
  'apps/DaemonSet': 'A DaemonSet runs one Pod on each eligible node.',
  'batch/Job': 'Set spec.parallelism to change the number of Pods in a Job.',
  'batch/CronJob': 'Suspend the CronJob to stop it from creating Jobs.',
  '/Pod': 'Scale the workload that owns the Pod instead.',
}

/** Sets the replica count of any kind with a `scale` subresource, including custom resources. */
export const planScale: Planner<'scale'> = async (ctx, targets, { replicas }) => {
  const { info, signal, api } = ctx
  if (!info.subresources.some(({ name }) => name === 'scale')) {
    const hint = ownValue(unscalableHints, kindKey(info)) ?? 'This kind has no scale subresource.'
    throw operationError('NoScale', `${info.kind} cannot be scaled. ${hint}`)
  }
  const scales = new Map(
    await mapConcurrent(targets.items, 8, async target => {
      const path = resourcePath(target.ref.resource, { ...target.ref, subresource: 'scale' })
      const purpose = `get the scale of ${formatObjectName(target.kind, target.ref)}`
      const scale = await getJson(api, path, purpose, signal).catch((error: unknown) => {
        if (!isAppError(error) || signal.aborted) throw error
        return error
      })
      return [target, scale] as const
    }),
  )
  const plan = planForTargets(ctx, targets, 'scale', target => {
    const scale = scales.get(target)
    if (isAppError(scale)) throw scale
    const patch = buildScalePatch(scale, replicas)
    const title = `scale ${formatObjectName(target.kind, target.ref)} from ${replicasOf(scale)} to ${replicas}`
    return patchRequest(target, title, 'json', patch, { subresource: 'scale' })
  })
  return {
    ...plan,
    title: `${plan.title} to ${replicas}`,
    consequences: [
      ...(await getAutoscalerWarnings(ctx, targets.items, replicas)),
      ...getScaleToZeroWarnings(targets.items, scales, replicas),
      ...getScaleSideEffects(targets.items, replicas),
    ],
  }
}

function replicasOf(scale: unknown): number {
  return numberAt(scale, 'spec', 'replicas') ?? 0
}

/** The patch fails if the replica count has changed. The API server omits `replicas` when it is 0. */
function buildScalePatch(scale: unknown, replicas: number): readonly JsonPatchOperation[] {
  if (at(scale, 'spec') === undefined) return [{ op: 'add', path: '/spec', value: { replicas } }]
  return replaceIfUnchanged(scale, ['spec', 'replicas'], replicas)
}

function getScaleToZeroWarnings(
  targets: readonly Target[],
  scales: ReadonlyMap<Target, unknown>,
  replicas: number,
): readonly Consequence[] {
  const scaledToZero = replicas > 0 ? [] : targets.filter(target => replicasOf(scales.get(target)) > 0)
  const podCount = scaledToZero.reduce((sum, target) => sum + replicasOf(scales.get(target)), 0)
  const text = `${pluralize(podCount, 'replica')} will be terminated.`
  return consequenceIfAny(scaledToZero, 'warning', text)
}

/** Warns about PVCs deleted on scale-down, and owners that may revert the replica count. */
export function getScaleSideEffects(targets: readonly Target[], replicas: number): readonly Consequence[] {
  const targetsLosingPvcs = targets.filter(
    ({ object }) =>
      replicasOf(object) > replicas &&
      listAt(object, 'spec', 'volumeClaimTemplates').length > 0 &&
      textAt(object, 'spec', 'persistentVolumeClaimRetentionPolicy', 'whenScaled') === 'Delete',
  )
  const owned = targets.filter(({ object }) => mainOwner(object)?.isController === true)
  return [
    ...consequenceIfAny(
      targetsLosingPvcs,
      'danger',
      'The PVC retention policy will delete the PVCs of the removed Pods. Scaling up again does not restore their data.',
    ),
    ...consequenceIfAny(
      owned,
      'warning',
      'The controller that owns this object may revert the replica count. Scale the owner instead.',
    ),
  ]
}

/** Describes how the targets' HorizontalPodAutoscalers will react. */
async function getAutoscalerWarnings(
  ctx: OperationContext,
  targets: readonly Target[],
  replicas: number,
): Promise<readonly Consequence[]> {
  const kind = internKind({ group: 'autoscaling', kind: 'HorizontalPodAutoscaler' })
  const gapText = 'Could not check whether an HPA will change the replicas again.'
  const hpas = await askModel(ctx, gapText, model => findConsumers(model, targets, kind))
  return hpas.map(hpa => createConsequence('warning', describeAutoscaler(hpa.resource, replicas), [hpa]))
}

/** Source: reconcileAutoscaler in kubernetes/pkg/controller/podautoscaler/horizontal.go. */
function describeAutoscaler({ name, object }: GraphResource, replicas: number): string {
  const minReplicas = numberAt(object, 'spec', 'minReplicas') ?? 1
  const maxReplicas = numberAt(object, 'spec', 'maxReplicas') ?? minReplicas
  const owner = listAt(object, 'metadata', 'ownerReferences')[0]
  const hpaLabel = `HorizontalPodAutoscaler ${name}${owner === undefined ? '' : ` (owned by ${textAt(owner, 'kind')} ${textAt(owner, 'name')})`}`
  if (replicas === 0 && minReplicas > 0)
    return `${hpaLabel} stops autoscaling while the workload has 0 replicas. Scale the workload up manually to resume autoscaling.`
  if (replicas < minReplicas)
    return `${hpaLabel} will scale the workload back up to at least ${minReplicas} (minReplicas).`
  if (replicas > maxReplicas)
    return `${hpaLabel} will scale the workload back down to at most ${maxReplicas} (maxReplicas).`
  return `${hpaLabel} will override this replica count with a value from ${minReplicas} to ${maxReplicas}.`
}
