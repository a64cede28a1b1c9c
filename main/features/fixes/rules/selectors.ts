import { findNearMiss, toLink } from '#main/cluster/diagnosis/index.ts'
import { withValue } from '#shared/diff/index.ts'
import { type FixContext, labelOf, type Proposal, toUpdate } from './proposal.ts'

export function proposeSelectorFixes({ model, problem, responsible }: FixContext): readonly Proposal[] {
  if (problem.code !== 'selector' || responsible?.kind !== 'Service') return []
  const [service] = model.find(toLink(model, problem.responsibleObject)).resources
  const nearMiss = service && findNearMiss(model, service)
  if (!nearMiss?.selector) return []
  const { workload, selector, isMisspelled } = nearMiss
  const labels = Object.entries(selector).map(pair => pair.join('='))
  return [
    {
      label: 'Fix selector',
      title: `Set the selector of ${labelOf(responsible)} to ${labels.join(',')}`,
      change: toUpdate(responsible, withValue(responsible, ['spec', 'selector'], selector)),
      ...(!isMisspelled && {
        caveat: `Check that ${workload.kind.kind} ${workload.name} is meant to get this traffic.`,
      }),
    },
  ]
}
