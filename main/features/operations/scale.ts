import { resourcePath } from '#main/cluster/api/index.ts'
import { nameOf } from '#main/features/writes/plan/place.ts'
import { mapAtOnce } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import {
  at,
  type KubeObject,
  listAt,
  numberAt,
  ownValue,
  parseApiVersion,
  textAt,
} from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { kindKey } from './kinds.ts'
import { listIfReadable } from './listing.ts'
import { type PatchStep, replaceIfUnchanged } from './patches.ts'
import {
  concerning,
  consequence,
  forEachTarget,
  type PlannedOperation,
  patchOf,
  titleOf,
} from './requests.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

type Scale = Extract<Operation, { readonly type: 'scale' }>

/** Hints for kinds that users may try to scale but that have no scale subresource. */
const elsewhere: Readonly<Record<string, string>> = {
  'apps/DaemonSet': 'A DaemonSet runs one Pod on each eligible node.',
  'batch/Job': 'Set spec.parallelism to change the number of Pods in a Job.',
  'batch/CronJob': 'Suspend the CronJob to stop it from creating Jobs.',
  '/Pod': 'Scale the workload that owns the Pod instead.',
}

/** Sets the replica count of any kind with a `scale` subresource, including custom resources. */
export async function planScale(
  setup: Setup,
  targets: Targets,
  { replicas }: Scale,
): Promise<PlannedOperation> {
  const { info, signal, api } = setup
  if (!info.subresources.some(({ name }) => name === 'scale')) {
    const why = ownValue(elsewhere, kindKey(info)) ?? 'This kind has no scale subresource.'
    throw refusal('NoScale', `${info.kind} cannot be scaled. ${why}`)
  }
  const scales = new Map(
    await mapAtOnce(targets.found, 8, async target => {
      const { resource, namespace, name } = target.ref
      const answer = await api.session
        .request({
          method: 'GET',
          path: resourcePath(resource, { namespace, name, subresource: 'scale' }),
          accept: 'application/json',
          purpose: `get the scale of ${nameOf(target.kind, target.ref)}`,
          signal,
        })
        .catch((error: unknown) => {
          if (!isAppError(error) || signal.aborted) throw error
          return error
        })
      return [target, isAppError(answer) ? answer : await answer.json()] as const
    }),
  )
  const requests = forEachTarget(setup, targets, 'scale', target => {
    const scale = scales.get(target)
    if (isAppError(scale)) throw scale
    const steps = scaleSteps(scale, replicas)
    const title = `scale ${nameOf(target.kind, target.ref)} from ${replicasOf(scale)} to ${replicas}`
    return patchOf(target, title, 'json', steps, { subresource: 'scale' })
  })
  return {
    title: `${titleOf(
      'Scale',
      setup,
      [...targets.found, ...targets.missing].map(({ ref }) => ref),
    )} to ${replicas}`,
    requests,
    consequences: [
      ...(await autoscaling(setup, targets.found, replicas)),
      ...toNothing(targets.found, scales, replicas),
      ...sideEffects(targets.found, replicas),
    ],
  }
}

function replicasOf(scale: unknown): number {
  return numberAt(scale, 'spec', 'replicas') ?? 0
}

/**
 * The patch fails if another client has scaled the object since. Zero replicas are stored as a missing field.
 */
function scaleSteps(scale: unknown, replicas: number): readonly PatchStep[] {
  if (at(scale, 'spec') === undefined) return [{ op: 'add', path: '/spec', value: { replicas } }]
  return replaceIfUnchanged(scale, ['spec', 'replicas'], replicas)
}

function toNothing(
  targets: readonly Target[],
  scales: ReadonlyMap<Target, unknown>,
  replicas: number,
): readonly Consequence[] {
  const stopped = replicas > 0 ? [] : targets.filter(target => replicasOf(scales.get(target)) > 0)
  const pods = stopped.reduce((sum, target) => sum + replicasOf(scales.get(target)), 0)
  return concerning(
    stopped,
    'warning',
    `${counted(pods, 'replica')} will be terminated, leaving no Pods to serve traffic.`,
  )
}

/** Warns about PVCs deleted on scale-down, and owners that may revert the replica count. */
export function sideEffects(targets: readonly Target[], replicas: number): readonly Consequence[] {
  const losing = targets.filter(
    ({ object }) =>
      replicasOf(object) > replicas &&
      listAt(object, 'spec', 'volumeClaimTemplates').length > 0 &&
      textAt(object, 'spec', 'persistentVolumeClaimRetentionPolicy', 'whenScaled') === 'Delete',
  )
  const owned = targets.filter(({ object }) => mainOwner(object)?.isController === true)
  return [
    ...concerning(
      losing,
      'danger',
      'The PVC retention policy will delete the PVCs of the removed Pods. Scaling up again does not restore their data.',
    ),
    ...concerning(
      owned,
      'warning',
      'The controller that owns this object may revert the replica count. Scale the owner instead.',
    ),
  ]
}

/** Describes how the targets' HorizontalPodAutoscalers will react. */
async function autoscaling(
  setup: Setup,
  targets: readonly Target[],
  replicas: number,
): Promise<readonly Consequence[]> {
  const namespaces = [...new Set(targets.map(({ ref }) => ref.namespace))]
  const lists = await mapAtOnce(namespaces, 8, namespace =>
    listIfReadable(setup, { group: 'autoscaling', kind: 'HorizontalPodAutoscaler' }, { namespace }),
  )
  const scalers = lists.flatMap(({ found }) => found)
  return targets.flatMap(target =>
    scalers
      .filter(({ object }) => isOf(object, target))
      .map(scaler => consequence(...autoscalerText(scaler, replicas), [scaler])),
  )
}

function isOf(scaler: KubeObject, { ref, kind }: Target): boolean {
  const target = at(scaler, 'spec', 'scaleTargetRef')
  const { group } = parseApiVersion(textAt(target, 'apiVersion'))
  return (
    scaler.metadata.namespace === ref.namespace &&
    textAt(target, 'kind') === kind &&
    textAt(target, 'name') === ref.name &&
    group === ref.resource.group
  )
}

/** Source: reconcileAutoscaler in kubernetes/pkg/controller/podautoscaler/horizontal.go. */
function autoscalerText({ object }: Target, replicas: number): readonly ['info' | 'warning', string] {
  const least = numberAt(object, 'spec', 'minReplicas') ?? 1
  const most = numberAt(object, 'spec', 'maxReplicas') ?? least
  const owner = listAt(object, 'metadata', 'ownerReferences')[0]
  const who = `HorizontalPodAutoscaler ${object.metadata.name}${owner === undefined ? '' : ` (owned by ${textAt(owner, 'kind')} ${textAt(owner, 'name')})`}`
  if (replicas === 0 && least > 0)
    return [
      'warning',
      `${who} stops autoscaling while the workload has 0 replicas. Scale the workload up manually to resume autoscaling.`,
    ]
  if (replicas < least)
    return ['warning', `${who} will scale the workload back up to at least ${least} (minReplicas).`]
  if (replicas > most)
    return ['warning', `${who} will scale the workload back down to at most ${most} (maxReplicas).`]
  return ['warning', `${who} will override this replica count with a value from ${least} to ${most}.`]
}
