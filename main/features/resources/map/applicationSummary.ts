/** What the card of an application shows. */
import { type Diagnosis, severityOf, worstOf } from '#main/cluster/diagnosis/index.ts'
import {
  type GraphResource,
  internKind,
  podKind,
  type ResourceGraph,
  refOf,
  secretKind,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import type { ApplicationMember, ApplicationSummary } from '#shared/ipc/index.ts'
import { applicationGroupId, type HealthState, kinds } from '#shared/kinds/index.ts'
import type { Group } from './groupNames.ts'
import { isGitOpsObject } from './groups.ts'

const maxWorkloads = 50
/** Without these, a workload's own status does not show that it works. */
const requiredKinds = [podKind, internKind(kinds.service)]

/** Whether the groups have a workload or a GitOps object in one of the namespaces. Empty means all. */
export function isApplication(groups: readonly Group[], namespaces: readonly string[]): boolean {
  for (const { members } of groups)
    for (const resource of members.values())
      if (
        (resource.podLabels !== null || isGitOpsObject(resource)) &&
        (namespaces.length === 0 || namespaces.includes(resource.namespace))
      )
        return true
  return false
}

/** The Secret of the latest revision of each Helm release, by group ID. */
export function findReleases(graph: ResourceGraph): ReadonlyMap<string, GraphResource> {
  const releases = new Map<string, GraphResource>()
  for (const secret of graph.ofKind(secretKind)) {
    if (secret.labels.owner !== 'helm' || secret.application === null) continue
    const id = applicationGroupId(secret.application)
    if (Number(secret.labels.version) > Number(releases.get(id)?.labels.version ?? 0))
      releases.set(id, secret)
  }
  return releases
}

export function summarizeApplication(
  groups: readonly Group[],
  diagnosis: Diagnosis,
  release: GraphResource | undefined,
  state: HealthState | null,
): ApplicationSummary {
  const { graph } = diagnosis.model
  const workloads: GraphResource[] = []
  let deployer: GraphResource | undefined
  let deployedAt = release?.created ?? 0
  for (const { members } of groups)
    for (const resource of members.values()) {
      if (isGitOpsObject(resource)) deployer = resource
      if (resource.podLabels === null) continue
      if (!graph.ownerOf(resource)?.podLabels && !diagnosis.isSuperseded(resource)) workloads.push(resource)
      // Controllers create Pods and Jobs without a deploy.
      if (resource.kind !== podKind && resource.kind.kind !== 'Job')
        deployedAt = Math.max(deployedAt, resource.created)
    }
  return {
    deployer: deployer?.links.some(({ relation }) => relation === 'manages') ? refOf(deployer) : null,
    version:
      deployer?.revision || findVersion(workloads) || (release ? `revision ${release.labels.version}` : ''),
    deployedAt,
    unhealthy: state === null || state === 'healthy' ? [] : findUnhealthy(groups, diagnosis, state),
    workloadCount: workloads.length,
    workloads: workloads
      .map(workload => ({
        object: toLinkedObject(workload),
        state: stateOf(workload, diagnosis),
        causeId: diagnosis.causeOf(workload)?.id,
      }))
      .sort((a, b) => severityOf(b.state) - severityOf(a.state))
      .slice(0, maxWorkloads),
  }
}

function findUnhealthy(
  groups: readonly Group[],
  diagnosis: Diagnosis,
  state: HealthState,
): readonly ApplicationMember[] {
  const byCause = new Map<string | undefined, ApplicationMember>()
  for (const { members } of groups)
    for (const resource of members.values()) {
      const cause = diagnosis.causeOf(resource)
      if (byCause.has(cause?.id) || worstOf(resource.health.state, cause?.state ?? null) !== state) continue
      if (!diagnosis.isSuperseded(resource))
        byCause.set(cause?.id, { object: toLinkedObject(resource), state, causeId: cause?.id })
    }
  return [...byCause.values()].slice(0, maxWorkloads)
}

function stateOf(workload: GraphResource, diagnosis: Diagnosis): HealthState | null {
  const isUnchecked = requiredKinds.some(
    kind => diagnosis.model.require(kind, workload.namespace) === 'unreadable',
  )
  return worstOf(
    workload.health.state,
    diagnosis.causeOf(workload)?.state ?? (isUnchecked ? 'unknown' : null),
  )
}

/** The application version or chart version that all workloads agree on. */
function findVersion(workloads: readonly GraphResource[]): string {
  const getCommonLabel = (key: string): string => {
    const [value = '', ...others] = new Set(
      workloads.map(({ labels, podLabels }) => labels[key] ?? podLabels?.[key]),
    )
    return others.length === 0 ? value : ''
  }
  return (
    getCommonLabel('app.kubernetes.io/version') ||
    (/-(v?\d+\.\d.*)$/.exec(getCommonLabel('helm.sh/chart'))?.[1] ?? '')
  )
}
