/** Settings that block Pods or evictions without any error in a status or event. */

import { type GraphResource, podKind } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { podSpecOf } from '#shared/kinds/index.ts'
import { at, isSet, listAt, textAt } from '#shared/kube/index.ts'
import { createExplanation, type Explanation, type RuleContext } from './causes.ts'
import { workloadOf } from './podCauses.ts'

const gateGraceMs = 30_000

/** Queueing systems add their gates by mutation and hold Pods on purpose, so only a template's gates count. */
export function explainGatedPods(
  children: readonly GraphResource[],
  context: RuleContext,
): Explanation | null {
  const pod = children.find(
    ({ health, created }) => health.reason === 'SchedulingGated' && context.now - created > gateGraceMs,
  )
  const workload = pod && workloadOf(pod, context)
  if (workload?.kind.group !== 'apps') return null
  const object = context.model.readObject(workload)
  const gates = listAt(object && podSpecOf(object), 'schedulingGates').map(gate => textAt(gate, 'name'))
  if (gates.length === 0) return null
  return createExplanation('scheduling', workload, {
    title: `Pods of ${workload.kind.kind} ${workload.name} wait for a scheduling gate`,
    detail: `No controller has removed ${formatNameList(gates)} from schedulingGates.`,
    since: pod?.created,
    state: 'progressing',
  })
}

/** The controller expects no Pods for such a PodDisruptionBudget, and so allows no disruption. */
export function isBudgetWithoutLimit({ kind, excerpt }: GraphResource): boolean {
  return (
    kind.key === 'policy/PodDisruptionBudget' &&
    at(excerpt, 'status', 'expectedPods') === 0 &&
    !['minAvailable', 'maxUnavailable'].some(field => isSet(excerpt, 'spec', field))
  )
}

export function explainBudgetWithoutLimit(pdb: GraphResource, { model }: RuleContext): Explanation | null {
  if (!pdb.links.some(link => model.find(link).resources.some(({ kind }) => kind === podKind))) return null
  return createExplanation('disruptionBudget', pdb, {
    title: `PodDisruptionBudget ${pdb.name} blocks evictions`,
    detail: 'It sets neither minAvailable nor maxUnavailable.',
  })
}
