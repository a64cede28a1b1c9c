/** Finds deletions that would never finish. */

import {
  builtInFinalizers,
  createExplanation,
  isOperatorOf,
  operatorPattern,
} from '#main/cluster/diagnosis/index.ts'
import { nodeNameOf, pvcKind, toGraphResource } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { finalizersOf, isBuiltInGroup } from '#shared/kinds/index.ts'
import { itemsOf, pluralOf, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import type { Outcome } from './outcomes.ts'
import type { Settlement } from './settle.ts'
import { isActivePod, isServingPod, labelOf, listWorkloads, readWorkload } from './workloads.ts'

/** Claims and volumes stay Terminating while they are in use. */
export function findStorageInUse({ before, after }: Settlement): readonly Outcome[] {
  return before.context.changes.flatMap(({ before: object, after: result }): Outcome | [] => {
    if (
      object === null ||
      result !== null ||
      !['PersistentVolumeClaim', 'PersistentVolume'].includes(object.kind)
    )
      return []
    const link = before.linkTo(object)
    const resource = before.find(link)
    after.resources(pvcKind, link.namespace || textAt(object, 'spec', 'claimRef', 'namespace'))
    const users = [...after.model.graph.referrersOf(link)].filter(
      item => item.kind === pvcKind || (isActivePod(item) && nodeNameOf(item) !== ''),
    )
    if (resource === undefined || users.length === 0) return []
    const explanation = createExplanation('finalizer', resource, {
      title: `${labelOf(resource)} would stay Terminating`,
      detail: `It is in use by ${formatNameList(users.map(labelOf))}. The deletion cannot be undone, and finishes when that use ends.`,
    })
    return { type: 'other', resource, status: 'Deletion hangs', explain: () => explanation }
  })
}

function isRunning(cluster: ClusterSide, id: string): boolean {
  return readWorkload(cluster, id)?.pods.some(isServingPod) === true
}

/** The custom resources with finalizers whose operator stops running. */
export function findOrphanedFinalizers({ before, after, workloadIds }: Settlement): readonly Outcome[] {
  const { model } = before
  const stopped = [...workloadIds]
    .flatMap(id => model.graph.get(id) ?? [])
    .filter(({ id, name }) => operatorPattern.test(name) && isRunning(before, id) && !isRunning(after, id))
  const customKinds = model.sources.servedApis.resources.filter(
    ({ preferred, group, verbs }) => preferred && !isBuiltInGroup(group) && verbs.includes('watch'),
  )
  return stopped.flatMap(operator =>
    customKinds
      .filter(
        info =>
          isOperatorOf(operator, info) &&
          !listWorkloads(after, operator.namespace).some(
            other => isOperatorOf(other, info) && isRunning(after, other.id),
          ),
      )
      .flatMap(info => {
        const objects = itemsOf(model.sources.read({ info, format: 'metadata', allowPartial: true })).filter(
          object => finalizersOf(object).some(name => !builtInFinalizers.includes(name)),
        )
        const explanation = createExplanation('finalizer', operator, {
          title: `${pluralize(objects.length, info.kind, pluralOf(info))} could not finish deleting`,
          detail: `${labelOf(operator)} appears to be the operator, and would have no ready Pod. Nothing would remove finalizer ${formatNameList([...new Set(objects.flatMap(finalizersOf))])}. Delete the custom resources while the operator runs.`,
          key: `${operator.id}|${info.group}/${info.kind}`,
        })
        return objects
          .flatMap(object => toGraphResource(model, info, object) ?? [])
          .map(
            (resource): Outcome => ({
              type: 'other',
              resource,
              status: 'Deletion hangs',
              explain: () => explanation,
            }),
          )
      }),
  )
}
