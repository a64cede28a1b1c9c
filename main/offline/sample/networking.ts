import { isPodReady, type KubeObject } from '#shared/kube/index.ts'
import { domain, getClusterIp, type SampleBuilder } from './builder.ts'
import { withDefaultManagers } from './managedFields.ts'
import { makeObject, stableSuffix } from './objects.ts'
import { selectorOf, type WorkloadOptions } from './workloads.ts'

export interface ServiceOptions {
  readonly selector?: Readonly<Record<string, string>>
  readonly port: number
  readonly targetPort?: number
  readonly portName?: string
  readonly isHeadless?: boolean
  /** If set, the Service has type LoadBalancer. */
  readonly externalIp?: string
}

/** Adds a Service and an EndpointSlice for the matching Pods added so far. */
export function addService(
  builder: SampleBuilder,
  { namespace, name, ageMs }: Pick<WorkloadOptions, 'namespace' | 'name' | 'ageMs'>,
  options: ServiceOptions,
): void {
  const { port, targetPort = port, portName = 'http', isHeadless = false, externalIp } = options
  const selector = options.selector ?? selectorOf({ name })
  const createdAt = builder.ago(ageMs)
  const clusterIp = isHeadless ? 'None' : getClusterIp(namespace, name)
  const pods = builder.findPods(namespace, selector)
  const partOf = pods[0]?.metadata.labels?.['app.kubernetes.io/part-of']
  const labels = { ...selector, ...(partOf && { 'app.kubernetes.io/part-of': partOf }) }
  const servicePort = { name: portName, protocol: 'TCP', port, targetPort }
  const spec = {
    ports: [externalIp === undefined ? servicePort : { ...servicePort, nodePort: 31_443 }],
    selector,
    clusterIP: clusterIp,
    clusterIPs: [clusterIp],
    type: externalIp === undefined ? 'ClusterIP' : 'LoadBalancer',
    sessionAffinity: 'None',
    ipFamilies: ['IPv4'],
    ipFamilyPolicy: 'SingleStack',
    internalTrafficPolicy: 'Cluster',
  }
  const status = {
    loadBalancer: externalIp === undefined ? {} : { ingress: [{ ip: externalIp, ipMode: 'VIP' }] },
  }
  const service = withDefaultManagers(
    makeObject('Service', namespace, name, createdAt, { labels, spec, status }),
  )
  builder.add(service, makeEndpointSlice(service, pods, createdAt, targetPort, portName))
}

/** Builds a Service's EndpointSlice as kube-controller-manager would. */
export function makeEndpointSlice(
  service: KubeObject,
  pods: readonly KubeObject[],
  createdAt: number,
  port: number,
  portName: string,
): KubeObject {
  const { name, namespace = '' } = service.metadata
  const endpoints = pods.map(pod => {
    const { nodeName } = pod.spec as { readonly nodeName: string }
    const { podIP } = pod.status as { readonly podIP: string }
    const isReady = isPodReady(pod)
    return {
      addresses: [podIP],
      conditions: { ready: isReady, serving: isReady, terminating: false },
      targetRef: { kind: 'Pod', namespace, name: pod.metadata.name, uid: pod.metadata.uid },
      nodeName,
      zone: nodeName.includes('-a') ? 'lisbon-a' : 'lisbon-b',
    }
  })
  const sliceName = `${name}-${stableSuffix(5, 'slice', namespace, name)}`
  const slice = makeObject('EndpointSlice', namespace, sliceName, createdAt, {
    labels: {
      ...service.metadata.labels,
      'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
      'kubernetes.io/service-name': name,
    },
    owner: service,
    generation: 1,
    addressType: 'IPv4',
    endpoints,
    ports: [{ name: portName, protocol: 'TCP', port }],
  })
  return withDefaultManagers(slice, { manager: 'kube-controller-manager' })
}

export function addIngress(
  builder: SampleBuilder,
  { namespace, name, ageMs }: WorkloadOptions,
  subdomain: string,
): void {
  const createdAt = builder.ago(ageMs)
  const backend = { service: { name, port: { name: 'http' } } }
  const fqdn = `${subdomain}.${domain}`
  const object = makeObject('Ingress', namespace, name, createdAt, {
    labels: { 'app.kubernetes.io/name': name, team: namespace },
    annotations: { 'cert-manager.io/cluster-issuer': 'lanternfish-public' },
    generation: 1,
    spec: {
      ingressClassName: 'edge',
      rules: [{ host: fqdn, http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }],
      tls: [{ hosts: [fqdn], secretName: `${name}-tls` }],
    },
    status: { loadBalancer: { ingress: [{ ip: '203.0.113.40' }] } },
  })
  builder.apply(object, { controller: 'edge-controller' })
}
