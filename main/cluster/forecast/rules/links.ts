/** Runs the diagnosis on the objects whose references a change can break or repair. */

import {
  type Diagnosis,
  type Explanation,
  explainBackendPort,
  explainMissing,
  getRequiredLinks,
  toLink,
} from '#main/cluster/diagnosis/index.ts'
import {
  commonKinds,
  type GraphResource,
  internKind,
  isRoute,
  type Link,
  namespaceKind,
  podKind,
  pvcKind,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import { type Cause, isBuiltInGroup, kindInfo, routeKinds } from '#shared/kinds/index.ts'
import { isNetworkPolicy, policyKinds } from '#shared/network/model.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import { arePodsExpected, isExpected } from './expected.ts'
import type { Comparison, Outcome } from './outcomes.ts'
import type { Settlement } from './settle.ts'
import { findRoutes } from './traffic.ts'
import { isControllerKind, labelOf } from './workloads.ts'

const linkedKinds = new Set(commonKinds.map(internKind))
/** The causes that follow from specs alone. */
const linkCodes = new Set(['missing', 'selector', 'targetPort', 'servicePort', 'networkPolicy'])

export function* compareLinks(settlement: Settlement): Steps<Comparison> {
  const { before, after } = settlement
  const current = before.diagnose()
  const planned = after.diagnose()
  const broken: Outcome[] = []
  const repaired: GraphResource[] = []
  for (const resource of new Set(findSubjects(settlement).filter(hasCheckedLinks))) {
    yield
    const old = before.find(toLink(before.model, toLinkedObject(resource)))
    const oldCauses = old === undefined ? [] : listLinkCauses(before, current, old)
    const causes = listLinkCauses(after, planned, resource)
    if (causes.length === 0 && needsTargetPort(after, resource) && !(old && needsTargetPort(before, old)))
      after.context.gaps.add(
        `A backend port of ${labelOf(resource)} matches only a targetPort of its Service. ingress-nginx accepts that, but other controllers do not.`,
      )
    const added = causes.find(
      ({ cause, isLikely }) =>
        !isLikely &&
        !oldCauses.some(item => item.cause.id === cause.id && item.cause.title === cause.title) &&
        isCertain(after, resource, cause),
    )
    if (added !== undefined) broken.push({ ...describeBrokenLink(resource), resource, explain: () => added })
    else if (old !== undefined && oldCauses.length > 0 && causes.length === 0) repaired.push(old)
  }
  return { broken, repaired }
}

function needsTargetPort({ model }: ClusterSide, route: GraphResource): boolean {
  return isRoute(route.kind) && explainBackendPort(route, model, true) !== null
}

function describeBrokenLink({ kind }: GraphResource): Pick<Outcome, 'type' | 'status'> {
  if (kind.key === '/Service') return { type: 'endpoints', status: 'No endpoints' }
  return isRoute(kind)
    ? { type: 'route', status: 'Requests fail' }
    : { type: 'reference', status: 'Broken reference' }
}

/** The diagnosis stops at an object's first cause, which must not hide a new one. */
export function listLinkCauses(
  cluster: ClusterSide,
  diagnosis: Diagnosis,
  resource: GraphResource,
): readonly Explanation[] {
  const missing = getRequiredLinks(resource).filter(
    link =>
      cluster.find(link) === undefined && (cluster.model.isMissing(link) || isUnservedTarget(cluster, link)),
  )
  return [
    ...missing.map(link => explainMissing(resource, link)),
    isRoute(resource.kind) ? explainBackendPort(resource, cluster.model) : null,
    diagnosis.explain(resource),
  ].flatMap(item => (item !== null && linkCodes.has(item.cause.code) ? item : []))
}

function isUnservedTarget({ model }: ClusterSide, link: Link): boolean {
  return link.relation === 'scales' && model.find(link).availability === 'notServed'
}

function isCertain(
  cluster: ClusterSide,
  resource: GraphResource,
  { code, responsibleObject }: Cause,
): boolean {
  if (code === 'selector') return !arePodsExpected(cluster, resource)
  if (code !== 'missing') return true
  const link = toLink(cluster.model, responsibleObject)
  return (!cluster.model.isMissing(link) || cluster.isMissing(link)) && !isExpected(cluster, link)
}

/** Pods and workloads are checked through the next Pod, and a bound volume outlives its deletion. */
function hasCheckedLinks({ kind, links }: GraphResource): boolean {
  if (kind === podKind || isControllerKind(kind) || links.length === 0) return false
  return kind === pvcKind
    ? links.every(({ relation }) => relation !== 'bound to')
    : linkedKinds.has(kind) || !isBuiltInGroup(kind.group)
}

function findSubjects({ after, changes, services }: Settlement): readonly GraphResource[] {
  const { model } = after
  const neighbors = changes.flatMap(change => {
    const object = changedObject(change)
    const link = after.linkTo(object)
    // A policy can also cut off the proxy, which serves the routes of every namespace.
    if (isNetworkPolicy(object) || (link.kind === namespaceKind && change.before !== null))
      return listAllRoutes(after)
    const appearsOrGoes = change.before === null || change.after === null
    if (link.kind.key === '/Service') return findRoutes(after, link)
    if (!appearsOrGoes || link.kind === podKind) return model.graph.get(link.id) ?? []
    for (const kind of kindInfo(link.kind).usedBy ?? [])
      if (!isBuiltInGroup(kind.group) || linkedKinds.has(internKind(kind)))
        after.resources(kind, isRoute(kind) && kind.kind !== 'Ingress' ? '' : link.namespace)
    return [model.graph.get(link.id) ?? [], ...model.graph.referrersOf(link)].flat()
  })
  return [...services, ...services.flatMap(service => findRoutes(after, service)), ...neighbors]
}

function listAllRoutes(cluster: ClusterSide): readonly GraphResource[] {
  const policies = policyKinds.flatMap(kind =>
    [cluster.model, cluster.context.input.model].flatMap(model =>
      model.findKind(kind.group, kind.kind) ? model.list(internKind(kind), '').resources : [],
    ),
  )
  const routes = policies.length === 0 ? [] : routeKinds.flatMap(kind => cluster.resources(kind, ''))
  cluster.context.loadNamespaces(routes.map(({ namespace }) => namespace))
  return routes
}
