import { isPodReady, type KubeObject } from '#shared/kube/index.ts'
import { domain, getClusterIp, type SampleBuilder } from './builder.ts'
import { withManagedFields } from './managedFields.ts'
import { makeObject, stableSuffix } from './objects.ts'
import { selectorOf, type WorkloadOptions } from './workloads.ts'

export interface ServiceOptions {
  readonly selector?: Readonly<Record<string, string>>
  readonly port: number
  readonly targetPort?: number
  readonly portName?: string
  readonly isHeadless?: boolean
  /** If set, the Service has type LoadBalancer. */
  readonly loadBalancer?: string
}

/** Adds a Service and an EndpointSlice for the matching Pods added so far. */
export function addService(
  builder: SampleBuilder,
  { namespace, name, age }: Pick<WorkloadOptions, 'namespace' | 'name' | 'age'>,
  options: ServiceOptions,
): void {
  const { port, targetPort = port, portName = 'http', isHeadless = false, loadBalancer } = options
  const selector = options.selector ?? selectorOf({ name })
  const created = builder.ago(age)
  const address = isHeadless ? 'None' : getClusterIp(namespace, name)
  const partOf = builder.pods(namespace, selector)[0]?.metadata.labels?.['app.kubernetes.io/part-of']
  const labels = { ...selector, ...(partOf && { 'app.kubernetes.io/part-of': partOf }) }
  const spec = {
    ports: [
      {
        name: portName,
        protocol: 'TCP',
        port,
        targetPort,
        ...(loadBalancer === undefined ? {} : { nodePort: 31_443 }),
      },
    ],
    selector,
    clusterIP: address,
    clusterIPs: [address],
    type: loadBalancer === undefined ? 'ClusterIP' : 'LoadBalancer',
    sessionAffinity: 'None',
    ipFamilies: ['IPv4'],
    ipFamilyPolicy: 'SingleStack',
    internalTrafficPolicy: 'Cluster',
  }
  const status = {
    loadBalancer: loadBalancer === undefined ? {} : { ingress: [{ ip: loadBalancer, ipMode: 'VIP' }] },
  }
  const service = withManagedFields(makeObject('Service', namespace, name, created, { labels, spec, status }))
  builder.add(
    service,
    makeEndpointSlice(service, builder.pods(namespace, selector), created, targetPort, portName),
  )
}

/** Builds a Service's EndpointSlice as kube-controller-manager would. */
export function makeEndpointSlice(
  service: KubeObject,
  pods: readonly KubeObject[],
  created: number,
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
  const slice = makeObject('EndpointSlice', namespace, sliceName, created, {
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
  return withManagedFields(slice, { manager: 'kube-controller-manager' })
}

export function addIngress(
  builder: SampleBuilder,
  { namespace, name, age }: WorkloadOptions,
  host: string,
): void {
  const created = builder.ago(age)
  const backend = { service: { name, port: { name: 'http' } } }
  const fqdn = `${host}.${domain}`
  const object = makeObject('Ingress', namespace, name, created, {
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
