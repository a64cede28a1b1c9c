/** Effects of a change that are worth knowing, but are not failures. */

import { createLink, podKind, toLinkedObject } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { ForecastNote } from '#shared/ipc/index.ts'
import { type Failure, mainOwner, referencesOf } from '#shared/kinds/index.ts'
import { at, isSet, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { autoscalerKind } from './autoscalers.ts'
import { changedObject, hasFieldChanged } from './clusterSide.ts'
import { findSelected } from './endpoints.ts'
import { dataOf } from './references.ts'
import type { Settlement } from './settle.ts'
import { findLoss } from './traffic.ts'
import { findController, isServingPod, labelOf } from './workloads.ts'

/** @param temporaryFailures what fails only until the new Pods are ready */
export function addNotes(settlement: Settlement, temporaryFailures: readonly Failure[]): void {
  const { context } = settlement.before
  const notes = [
    ...findRestarts(settlement),
    ...temporaryFailures.map(
      ({ responsibleObject: object, predicted, title }): ForecastNote => ({
        code: 'interruption',
        object,
        title: predicted?.title ?? title,
        detail: 'This lasts until a new Pod is ready.',
      }),
    ),
    ...findInterruptions(settlement),
    ...context.changes.flatMap(change => [
      ...findReverts(settlement, change),
      ...findLostClients(settlement, change),
      ...findReplicaReset(settlement, change),
    ]),
  ]
  for (const note of notes) context.addNote(note)
}

function findRestarts({ after, rollouts }: Settlement): readonly ForecastNote[] {
  const restarted = new Set(
    rollouts
      .filter(({ outdated, strategy }) => outdated.length === strategy.members.length)
      .map(({ workload }) => workload.resource.id),
  )
  return after.context.changes.flatMap(change => {
    const link = after.linkTo(changedObject(change))
    if (change.after === null || !['/ConfigMap', '/Secret'].includes(link.kind.key)) return []
    const oldData = dataOf(change.before)
    const data = dataOf(change.after)
    const changedKeys = Object.keys({ ...oldData, ...data }).filter(key => oldData[key] !== data[key])
    const pods = [...after.model.graph.referrersOf(link)].filter(
      ({ pod, links }) =>
        pod?.phase === 'Running' && links.some(({ id, isReadAtStart }) => id === link.id && isReadAtStart),
    )
    const users = new Set(pods.map(pod => findController(after, pod) ?? pod))
    return [...users]
      .filter(({ id }) => !restarted.has(id))
      .flatMap((user): ForecastNote | [] => {
        const object = after.readNamed(user)
        const references = (object ? referencesOf(object) : []).filter(
          item => createLink(after.model, item).id === link.id,
        )
        // A restart would not bring such a Pod back.
        if (
          references.some(
            ({ keys = [], subPathKeys = [], isOptional }) =>
              !isOptional &&
              [...keys, ...subPathKeys.filter(key => Object.hasOwn(oldData, key))].some(
                key => !Object.hasOwn(data, key),
              ),
          )
        )
          return []
        const keys = changedKeys.filter(
          key =>
            references.length === 0 ||
            references.some(
              item => item.isReadAtStart && ((item.keys ?? item.subPathKeys)?.includes(key) ?? true),
            ),
        )
        if (keys.length === 0) return []
        return {
          code: 'restart',
          object: toLinkedObject(user),
          title: `${labelOf(user)} needs a restart`,
          detail: `Its containers read ${formatNameList(keys)} from ${labelOf(link)} only when they start.`,
        }
      })
  })
}

function findInterruptions({ before, during, after, services }: Settlement): readonly ForecastNote[] {
  return services
    .filter(
      service => findLoss(before, during, service) !== null && findLoss(before, after, service) === null,
    )
    .map(service => ({
      code: 'interruption',
      object: toLinkedObject(service),
      title: `Service ${service.name} in ${service.namespace} would be interrupted`,
      detail: 'It has no endpoints until a new Pod is ready.',
    }))
}

function findLostClients({ before, after }: Settlement, change: ObjectChange): readonly ForecastNote[] {
  const service = change.before && before.model.graph.get(before.linkTo(change.before).id)
  if (service?.kind.key !== '/Service' || !findSelected(after, service).some(isServingPod)) return []
  const listPorts = (object: KubeObject | null): readonly string[] =>
    listAt(object, 'spec', 'ports').map(port => `${at(port, 'port')}/${textAt(port, 'protocol') || 'TCP'}`)
  const kept = new Set(listPorts(change.after))
  const removed = listPorts(change.before).filter(port => !kept.has(port))
  const title =
    removed.length > 0
      ? `Service ${service.name} stops serving ${formatNameList(removed)}`
      : describeLostExposure(service.name, change)
  const detail = 'Clients that still connect there will fail. Gatehouse cannot see every client.'
  return title === null ? [] : [{ code: 'interruption', object: toLinkedObject(service), title, detail }]
}

function describeLostExposure(name: string, { before, after }: ObjectChange): string | null {
  const oldType = textAt(before, 'spec', 'type')
  const type = textAt(after, 'spec', 'type')
  if (type === oldType || type === 'LoadBalancer') return null
  if (oldType === 'LoadBalancer') return `Service ${name} loses its load balancer`
  return oldType === 'NodePort' ? `Service ${name} loses its node ports` : null
}

/** Leaving `replicas` out of a manifest, as when an autoscaler takes over, resets it to the default. */
function findReplicaReset({ after }: Settlement, change: ObjectChange): readonly ForecastNote[] {
  const isSpecified = (object: KubeObject | null): boolean =>
    listAt(object, 'metadata', 'managedFields').some(entry =>
      isSet(entry, 'fieldsV1', 'f:spec', 'f:replicas'),
    )
  const count = numberAt(change.before, 'spec', 'replicas') ?? 0
  const isReset =
    count > 1 &&
    at(change.after, 'spec', 'replicas') === 1 &&
    listAt(change.after, 'metadata', 'managedFields').length > 0 &&
    !isSpecified(change.after)
  const resource = isReset && after.model.graph.get(after.linkTo(changedObject(change)).id)
  if (!resource) return []
  return [
    {
      code: 'interruption',
      object: toLinkedObject(resource),
      title: `${labelOf(resource)} drops from ${count} replicas to 1`,
      detail: 'The manifest no longer sets spec.replicas, so it returns to the default.',
    },
  ]
}

function findReverts({ after }: Settlement, change: ObjectChange): readonly ForecastNote[] {
  const resource = change.before && change.after && after.model.graph.get(after.linkTo(change.after).id)
  if (!resource || resource.kind === podKind) return []
  const object = toLinkedObject(resource)
  const owner = mainOwner(changedObject(change))
  if (owner?.isController && (hasFieldChanged(change, 'spec') || hasFieldChanged(change, 'data')))
    return [
      {
        code: 'revert',
        object,
        title: `${owner.kind.kind} ${owner.name} may revert the change`,
        detail: `It controls ${labelOf(resource)}. Change the owner instead.`,
      },
    ]
  // An autoscaler leaves a workload with zero replicas alone.
  if (!hasFieldChanged(change, 'spec', 'replicas') || at(change.after, 'spec', 'replicas') === 0) return []
  return after.model.findReferrers(resource, autoscalerKind).resources.map(autoscaler => ({
    code: 'revert',
    object,
    title: `${labelOf(autoscaler)} overrides the replica count`,
    detail: 'Change its minReplicas and maxReplicas instead.',
  }))
}
