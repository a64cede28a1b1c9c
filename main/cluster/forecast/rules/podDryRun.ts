/** Uses the API server's verdict on a planned Pod whose admission cannot be predicted. */

import { type Explanation, explainCreateFailure } from '#main/cluster/diagnosis/index.ts'
import { podKind } from '#main/cluster/model/index.ts'
import { type Attribution, attributeDenial } from '#shared/admission/trace/attribution.ts'
import { findDenials, isMalfunction } from '#shared/admission/trace/denials.ts'
import { describePodDryRun } from '#shared/admission/trace/headline.ts'
import type { PodDryRun, TraceStatus } from '#shared/apiserver/request/types.ts'
import { isBuiltInGroup, podSpecOf } from '#shared/kinds/index.ts'
import { textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { admissionGroup } from '#shared/policy/audit/clusterState.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import { engineGroupPattern } from './reach.ts'
import { startsRevision } from './revisions.ts'
import { getDesiredCount } from './strategies.ts'
import { isControllerKind, labelOf, type Workload } from './workloads.ts'

/** Why the API server denies the Pod of a workload that the plan creates or rolls. Any other result is at most a gap. */
export function findDryRunDenial(cluster: ClusterSide, workload: Workload): Explanation | null {
  const { context } = cluster
  const { object, resource } = workload
  const answer = getsNewPods(cluster, workload) ? context.input.admission.dryRunPod?.(object) : undefined
  if (answer === undefined) return null
  const label = `${resource.kind.kind} ${resource.namespace}/${resource.name}`
  const addGap = (gap: string): null => {
    context.gaps.add(gap)
    return null
  }
  if (answer.type === 'inconclusive')
    return addGap(`Could not check the Pod of ${label} with a dry run. ${answer.reason}`)
  const { sender, controller, status } = answer
  if (status === null) return sender === controller ? null : addGap(`${label}: ${describePodDryRun(answer)}`)
  const source = findSource(status)
  if (source === null)
    return addGap(`The dry run of the Pod of ${label}, sent as ${sender}, is inconclusive: ${status.message}`)
  const fix = context.changes.find(change => mayFix(cluster, workload, change, source))
  if (fix === undefined) return explainDenial(cluster, workload, answer, status)
  return addGap(
    `The Pod of ${label}, sent as ${sender}, was denied in a dry run, but the planned change to ${labelOf(cluster.linkTo(changedObject(fix)))} may fix that: ${status.message}`,
  )
}

function getsNewPods({ context, side }: ClusterSide, { object, resource }: Workload): boolean {
  const change = side === 'after' ? context.findChange(resource.id) : undefined
  if (!change?.after || getDesiredCount(object) === 0) return false
  return change.before === null || startsRevision(change.before, change.after)
}

/** The policy, webhook or plugin that denies the Pod. Null if the error does not show that real Pods are denied. */
function findSource({ code, message }: TraceStatus): Attribution | null {
  const source = attributeDenial(message, code)
  // The sender's permissions are not the controller's, and a placeholder in the Pod can be invalid.
  if (source === null || source.phase === 'authorization' || source.phase === 'schema') return null
  // The forecast checks quotas itself, with the quota that replaced Pods free.
  if (source.kind === 'ResourceQuota') return null
  return source.webhook !== undefined && findDenials(message).some(isMalfunction) ? null : source
}

/** The dry run sees the cluster before the plan, so it misses what this change does to admission. */
function mayFix(
  cluster: ClusterSide,
  { object, resource }: Workload,
  change: ObjectChange,
  source: Attribution,
): boolean {
  const link = cluster.linkTo(changedObject(change))
  const { kind, namespace, name } = link
  if (kind.group === admissionGroup || engineGroupPattern.test(kind.group)) return true
  const isPolicyOrWebhook = source.phase !== 'builtIn'
  const affects = (plugin: string): boolean => isPolicyOrWebhook || source.kind === plugin
  const isNeighbor = namespace === resource.namespace
  switch (kind.key) {
    case '/Namespace':
      return name === resource.namespace
    case '/ServiceAccount': {
      const accountName = textAt(podSpecOf(object), 'serviceAccountName') || 'default'
      return isNeighbor && name === accountName && affects('ServiceAccount')
    }
    case '/LimitRange':
      return isNeighbor && affects('LimitRanger')
    case '/ResourceQuota':
      return isNeighbor && isPolicyOrWebhook
    case 'scheduling.k8s.io/PriorityClass':
      return affects('Priority')
    // The API server's configuration can exempt a RuntimeClass from Pod Security.
    case 'node.k8s.io/RuntimeClass':
      return true
    // One that an application reads is taken for its configuration. Any other may be a policy's parameter.
    case '/ConfigMap':
    case '/Secret': {
      const users = [...cluster.model.graph.referrersOf(link)]
      return (
        isPolicyOrWebhook && (users.length === 0 || users.some(user => user.kind.group === admissionGroup))
      )
    }
    case '/Service':
    case 'networking.k8s.io/Ingress':
      return false
  }
  if (isControllerKind(kind) || kind === podKind) return false
  // A webhook can look up any object, such as a required PodDisruptionBudget.
  return source.webhook !== undefined || (isPolicyOrWebhook && !isBuiltInGroup(kind.group))
}

function explainDenial(
  cluster: ClusterSide,
  { resource }: Workload,
  dryRun: PodDryRun,
  { code, message }: TraceStatus,
): Explanation {
  const explanation = explainCreateFailure(resource, { message, since: 0 }, cluster.diagnose())
  const { cause } = explanation
  const sender =
    dryRun.sender === dryRun.controller
      ? `Dry run of the Pod, sent as ${dryRun.sender}: denied (${code}).`
      : describePodDryRun(dryRun)
  // A break leaves out the detail of a missing object, and with it the sender.
  const causeCode = cause.code === 'missing' ? 'create' : cause.code
  // The server's own words can be explained, and copied for a platform team.
  return { ...explanation, cause: { ...cause, code: causeCode, detail: `${message}\n${sender}` } }
}
