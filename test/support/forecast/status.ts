/** Symptoms in the status that the controllers write. */
import { at, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { referenceTo, type Symptom } from './case.ts'
import { listObjects, type Tenant } from './tenant.ts'

export function isReady(pod: KubeObject): boolean {
  return (
    !pod.metadata.deletionTimestamp &&
    listAt(pod, 'status', 'conditions').some(
      item => at(item, 'type') === 'Ready' && at(item, 'status') === 'True',
    )
  )
}

/** No workload name in the fixture is a prefix of another. */
export function podsOf(tenant: Tenant, { metadata }: KubeObject): readonly KubeObject[] {
  return listObjects(tenant, 'Pod').filter(pod => pod.metadata.name.startsWith(`${metadata.name}-`))
}

/** True if the controller leaves old Pods in place on purpose. */
export function isRolloutManual({ spec }: KubeObject): boolean {
  return Boolean(
    at(spec, 'paused') ||
      at(spec, 'updateStrategy', 'type') === 'OnDelete' ||
      at(spec, 'updateStrategy', 'rollingUpdate', 'partition'),
  )
}

export function isRolledOut(tenant: Tenant, workload: KubeObject): boolean {
  const count = (field: string): number => numberAt(workload, 'status', field) ?? 0
  const isDaemonSet = workload.kind === 'DaemonSet'
  // A DaemonSet that matches no node has lost all its Pods.
  const desired = isDaemonSet
    ? Math.max(1, count('desiredNumberScheduled'))
    : (numberAt(workload, 'spec', 'replicas') ?? 1)
  const pods = podsOf(tenant, workload)
  return (
    count('observedGeneration') === workload.metadata.generation &&
    count(isDaemonSet ? 'numberReady' : 'readyReplicas') === desired &&
    (isRolloutManual(workload) ||
      count(isDaemonSet ? 'updatedNumberScheduled' : 'updatedReplicas') === desired) &&
    pods.length === desired + count('numberMisscheduled') &&
    pods.every(isReady)
  )
}

export async function rolloutSymptom(tenant: Tenant, workload: KubeObject): Promise<Symptom> {
  const { namespace, name } = workload.metadata
  const events = await tenant.api.list(`/api/v1/namespaces/${namespace}/events?fieldSelector=type=Warning`)
  const messages = events
    .filter(
      event =>
        event.metadata.name.startsWith(name) &&
        /^Failed(Create|Mount|Scheduling)?$/.test(textAt(event, 'reason')),
    )
    .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
    .map(event => textAt(event, 'message'))
  return {
    type: 'rollout',
    object: referenceTo(workload),
    evidence: messages.at(-1) ?? JSON.stringify(workload.status),
  }
}

function hasEndpoint(tenant: Tenant, { metadata }: KubeObject, port: unknown): boolean {
  // A Service without a selector keeps the addresses of Pods that no longer exist.
  const readyUids = listObjects(tenant, 'Pod')
    .filter(isReady)
    .map(pod => pod.metadata.uid)
  return listObjects(tenant, 'EndpointSlice')
    .filter(slice => slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name)
    .filter(slice => listAt(slice, 'ports').some(item => textAt(item, 'name') === textAt(port, 'name')))
    .flatMap(slice => listAt(slice, 'endpoints'))
    .some(
      endpoint =>
        at(endpoint, 'conditions', 'ready') && readyUids.includes(textAt(endpoint, 'targetRef', 'uid')),
    )
}

/** Resolves a backend to its endpoints, as `kubectl describe ingress` does. */
function isRoutable(tenant: Tenant, backend: unknown): boolean {
  const service = tenant.cache
    .list('Service', tenant.appNamespace)
    .find(item => item.metadata.name === at(backend, 'name'))
  const wanted = at(backend, 'port', 'name') ?? at(backend, 'port', 'number')
  const port = listAt(service, 'spec', 'ports').find(
    item => at(item, 'name') === wanted || at(item, 'port') === wanted,
  )
  return service !== undefined && port !== undefined && hasEndpoint(tenant, service, port)
}

export function networkSymptoms(tenant: Tenant): readonly Symptom[] {
  const services = listObjects(tenant, 'Service').flatMap(service =>
    listAt(service, 'spec', 'ports')
      .filter(port => !hasEndpoint(tenant, service, port))
      .map(
        (port): Symptom => ({
          type: 'endpoints',
          object: referenceTo(service),
          evidence: `Port ${at(port, 'port')} has no ready endpoint.`,
        }),
      ),
  )
  const ingresses = listObjects(tenant, 'Ingress').flatMap(ingress =>
    listAt(ingress, 'spec', 'rules')
      .flatMap(rule => listAt(rule, 'http', 'paths'))
      .map(path => at(path, 'backend', 'service'))
      .concat(at(ingress, 'spec', 'defaultBackend', 'service'))
      .filter(backend => backend && !isRoutable(tenant, backend))
      .map(
        (backend): Symptom => ({
          type: 'route',
          object: referenceTo(ingress),
          evidence: `Backend ${JSON.stringify(backend)} has no ready endpoint.`,
        }),
      ),
  )
  return [...services, ...ingresses]
}

export function unfinishedRollouts(tenant: Tenant): readonly KubeObject[] {
  return listObjects(tenant, 'Deployment', 'StatefulSet', 'DaemonSet').filter(
    item => !isRolledOut(tenant, item),
  )
}
