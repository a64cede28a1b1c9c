/** Finds the kinds of workload that a changed webhook, admission policy or binding can admit differently. */

import type { Kind } from '#main/cluster/model/index.ts'
import { mayMatchResource, readRules } from '#shared/admission/model/rules.ts'
import { withoutConnectionSettings } from '#shared/admission/model/webhooks.ts'
import { at, isEqual, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { admissionGroup } from '#shared/policy/audit/clusterState.ts'
import { type ClusterSide, changedObject, hasFieldChanged } from './clusterSide.ts'
import { controllerKinds } from './workloads.ts'

/** The resources that a workload's controller writes, apart from Pods and claims. */
const ownedResources: Readonly<Record<string, readonly string[]>> = {
  Deployment: ['replicasets'],
  StatefulSet: ['controllerrevisions'],
  DaemonSet: ['controllerrevisions'],
  CronJob: ['jobs'],
}

export function findAffectedKinds(cluster: ClusterSide, change: ObjectChange): readonly Kind[] {
  const { before, after } = change
  if (changedObject(change).kind.endsWith('WebhookConfiguration'))
    return controllerKinds.filter(
      kind => !isEqual(listWebhooksFor(before, kind), listWebhooksFor(after, kind)),
    )
  if (!hasFieldChanged(change, 'spec')) return []
  const ruleLists = [before, after]
    .filter(object => object !== null)
    .map(object => listAt(findPolicy(cluster, object), 'spec', 'matchConstraints', 'resourceRules'))
  // A policy that cannot be read may match anything.
  return controllerKinds.filter(kind => ruleLists.some(rules => rules.length === 0 || mayMatch(rules, kind)))
}

function mayMatch(rules: unknown, { kind }: Kind): boolean {
  const parsed = readRules(rules)
  const resources = [
    `${kind.toLowerCase()}s`,
    ...(ownedResources[kind] ?? []),
    'pods',
    'persistentvolumeclaims',
  ]
  return (
    resources.some(resource => mayMatchResource(parsed, resource, '')) ||
    mayMatchResource(parsed, 'pods', 'binding')
  )
}

/** In calling order. `findFailures` checks the connection settings. */
function listWebhooksFor(configuration: KubeObject | null, kind: Kind): readonly unknown[] {
  return listAt(configuration, 'webhooks')
    .filter(webhook => mayMatch(at(webhook, 'rules'), kind))
    .map(withoutConnectionSettings)
}

/** The policy of a binding, or the policy itself. */
function findPolicy(cluster: ClusterSide, object: KubeObject): KubeObject | undefined {
  if (!object.kind.endsWith('Binding')) return object
  const kind = object.kind.replace(/Binding$/, '')
  return cluster.objects({ group: admissionGroup, kind }, '').get(textAt(object, 'spec', 'policyName'))
}
