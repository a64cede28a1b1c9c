import { matchesKinds } from '#shared/admission/engines/gatekeeper/match.ts'
import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { appError } from '#shared/errors/index.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { at, type Fields, type KubeObject, stringMapAt } from '#shared/kube/index.ts'
import { isWorkloadKind } from '../audit/owners.ts'
import { listAll } from './objects.ts'
import type { Exemption } from './types.ts'

type Label = readonly [key: string, value: string]
type Level = Readonly<{ group: string; kind: string; labels: readonly Label[] }>

/** The labels of a workload and of each kind that it creates. */
function getLevels(object: KubeObject, group: string): readonly Level[] {
  const template = getWorkloadTemplate(object)
  return [
    { group, kind: object.kind, owner: object },
    { group: 'batch', kind: 'Job', owner: at(object, 'spec', 'jobTemplate') },
    { group: 'apps', kind: 'ReplicaSet', owner: object.kind === 'Deployment' && template },
    { group: '', kind: 'Pod', owner: template },
  ].flatMap(({ owner, ...kind }) =>
    owner ? { ...kind, labels: Object.entries(stringMapAt(owner, 'metadata', 'labels') ?? {}) } : [],
  )
}

/** Picks labels that no other workload in the namespace has. Adding a label would restart the Pods. */
export function findUniqueLabels(exemption: Exemption, match: Fields, source: EngineObjects): Label[] {
  const { workload, info, namespace } = exemption
  const neighborLabels = source.servedApis.resources
    .filter(item => item === info || (isWorkloadKind(item.kind) && !item.group.includes('.')))
    .flatMap(({ group, kind }) => listAll(source, group, kind, namespace))
    .filter(object => !isWorkloadKind(mainOwner(object)?.kind.kind ?? ''))
    .filter(({ kind, metadata }) => kind !== info.kind || metadata.name !== workload.metadata.name)
    .flatMap(object => getLevels(object, '').flatMap(({ labels }) => labels.map(String)))
  const levels = getLevels(workload, info.group)
  const matched = levels.filter(level => matchesKinds(match, level))
  const picked = (matched.length > 0 ? matched : levels).map(({ kind, labels }) => {
    const unique = labels.filter(label => !neighborLabels.includes(String(label)))
    // Prefer a selector label, which cannot change as a version label does.
    const label = unique.find(([key]) => at(workload, 'spec', 'selector', 'matchLabels', key)) ?? unique[0]
    const message = `Gatekeeper exempts objects by label, but the ${kind} has no label of its own. Add one, or exempt the namespace.`
    if (label === undefined) throw appError('invalid', message)
    return label
  })
  return [...new Map(picked.map(label => [String(label), label])).values()]
}
