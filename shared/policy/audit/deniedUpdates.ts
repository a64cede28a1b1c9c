import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { type LinkedObject, mainOwner } from '#shared/kinds/index.ts'
import { at, itemsOf, type KubeObject, type ResourceInfo, toRef } from '#shared/kube/index.ts'
import type { ObjectAuditResult } from './auditor.ts'
import { formatSource } from './impact.ts'
import { readsRequester } from './requester.ts'
import type { AuditFinding } from './types.ts'

/** The objects of one kind whose next update one rule would newly deny. */
export interface DeniedUpdates {
  readonly info: ResourceInfo
  /** The denial of the first object. */
  readonly finding: AuditFinding
  readonly examples: LinkedObject[]
  readonly namespaces: string[]
  count: number
}

const maxExamples = 20
/** A policy that cannot find its parameter is a failure, which the forecast reports itself. */
const configurationFields: readonly string[] = ['spec.paramKind', 'spec.paramRef']

/** Leaves out workloads and Pods, which the forecast traces through the whole admission chain. */
export class DeniedUpdateCounter {
  readonly #groups = new Map<string, DeniedUpdates>()

  get groups(): readonly DeniedUpdates[] {
    return [...this.#groups.values()]
  }

  /**
   * @param results for each engine, the results before and after the plan
   * @param cluster the cluster after the plan
   */
  add(
    object: KubeObject,
    info: ResourceInfo,
    results: readonly (readonly ObjectAuditResult[])[],
    cluster: ClusterState,
  ): void {
    if (object.kind === 'Pod' || getWorkloadTemplate(object) !== undefined) return
    const getDenials = (side: number): readonly AuditFinding[] =>
      results.flatMap(sides => sides[side]?.updateFindings ?? []).filter(({ effect }) => effect === 'denied')
    if (getDenials(0).length > 0 || results.some(([, after]) => after?.findings.some(mayMutate))) return
    const finding = getDenials(1).find(
      item =>
        !configurationFields.includes(item.field ?? '') &&
        !dependsOnRequester(findPolicy(item, cluster), object),
    )
    if (finding === undefined) return
    const { name, namespace = '' } = object.metadata
    const key = `${formatSource(finding)} ${info.group}/${info.kind}`
    const group = getOrCreate(
      this.#groups,
      key,
      (): DeniedUpdates => ({
        info,
        finding,
        examples: [],
        namespaces: [],
        count: 0,
      }),
    )
    if (++group.count <= maxExamples)
      group.examples.push({ kind: info.kind, namespace, name, ref: toRef(info, namespace, name) })
    if (namespace !== '' && !group.namespaces.includes(namespace)) group.namespaces.push(namespace)
  }
}

/** An audit validates the stored object, which a mutation may repair first. */
function mayMutate({ effect, kind }: AuditFinding): boolean {
  return (
    effect === 'mutated' || (kind.startsWith('Mutating') && (effect === 'called' || effect === 'unknown'))
  )
}

/** An exemption rarely covers an ordinary user, but it may cover the operator that owns an object. */
function dependsOnRequester(policy: KubeObject | undefined, object: KubeObject): boolean {
  if (mainOwner(object) !== null) {
    const spec = JSON.stringify(policy?.spec ?? null)
    return readsRequester(spec) || /"(subjects|roles|clusterRoles)":/.test(spec)
  }
  return readsRequester(
    JSON.stringify(['validations', 'variables', 'rules', 'targets'].map(field => at(policy, 'spec', field))),
  )
}

function findPolicy(finding: AuditFinding, cluster: ClusterState): KubeObject | undefined {
  const info = findPolicyResource(finding, cluster.servedApis.resources)
  if (info === undefined) return undefined
  // The same query as the auditor's, so that it is already loaded.
  const version = finding.engine === undefined ? '' : info.version
  const list = cluster.objects({ group: info.group, version, kind: info.kind, namespace: '', name: '' })
  return itemsOf(list).find(({ metadata: { name, namespace } }) =>
    [name, `${namespace}/${name}`].includes(finding.policy),
  )
}

/** The resource of the policy that a finding names. */
export function findPolicyResource(
  { kind, engine }: AuditFinding,
  resources: readonly ResourceInfo[],
): ResourceInfo | undefined {
  const group = engine?.toLowerCase() ?? 'admissionregistration'
  const versions = resources.filter(info => info.kind === kind && info.group.includes(group))
  return versions.find(({ preferred }) => preferred) ?? versions[0]
}
