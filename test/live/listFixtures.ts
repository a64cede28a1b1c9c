import type { Cluster } from '../cluster/harness/index.ts'
import { eventually } from './leaks.ts'

/** Fixture objects of many kinds, in two versions: before and after a set of changes. */

interface FixtureValues {
  readonly replicas: number
  readonly host: string
  /** `spec.oil` of the sample Lantern resource. Other kinds reuse it as an arbitrary string. */
  readonly oil: string
  readonly priority: number
}

const versions: Readonly<Record<'before' | 'after', FixtureValues>> = {
  before: { replicas: 2, host: 'a.example.com', oil: 'whale', priority: 1000 },
  after: { replicas: 3, host: 'b.example.com', oil: 'olive', priority: 2000 },
}

/** Objects that exist only in the `before` version and must be deleted to reach `after`. */
export const removedObjects = ['configmap/leaves', 'service/leaves', 'ingress/leaves', 'lantern/leaves']

export function buildManifests(name: 'before' | 'after'): string {
  const version = versions[name]
  const objectNames = name === 'before' ? ['stays', 'leaves'] : ['stays', 'added']
  return [
    ...objectNames.flatMap(object => namespacedManifests(object, version)),
    ...clusterScopedManifests(version),
  ].join('\n---')
}

/** The namespace and the Lantern CRD, which must be applied first. */
export const prerequisites = [
  `
apiVersion: v1
kind: Namespace
metadata: {name: lists}`,
  `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: lanterns.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: lanterns, singular: lantern, kind: Lantern}
  versions:
  - name: v1
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Oil, type: string, jsonPath: .spec.oil}
    - {name: Filled, type: date, jsonPath: .spec.filled}
    - {name: Wick, type: integer, jsonPath: .spec.wick, priority: 1}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties: {oil: {type: string}, filled: {type: string, format: date-time}, wick: {type: integer}}`,
].join('\n---')

function namespacedManifests(name: string, { replicas, host, oil }: FixtureValues): readonly string[] {
  const metadata = `{name: ${name}, namespace: lists, labels: {set: "${oil}", fixed: "yes"}}`
  const pod = `{metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: "nginx:1", command: [sleep, "600"]}]}}`
  return [
    `
apiVersion: apps/v1
kind: Deployment
metadata: ${metadata}
spec: {replicas: ${replicas}, selector: {matchLabels: {app: ${name}}}, template: ${pod}}`,
    `
apiVersion: batch/v1
kind: Job
metadata: ${metadata}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1", command: ["true"]}]}}}`,
    `
apiVersion: batch/v1
kind: CronJob
metadata: ${metadata}
spec:
  # Leap days only: a Job that starts during a test changes the lists that it compares.
  schedule: "0 0 29 2 *"
  suspend: ${replicas > 2}
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1"}]}}}}`,
    `
apiVersion: v1
kind: Service
metadata: ${metadata}
spec: {selector: {app: ${name}}, ports: [{port: 80, name: http}, {port: 443, name: https}]}`,
    `
apiVersion: v1
kind: ConfigMap
metadata: ${metadata}
data: {a: "1", ${oil}: "2"}`,
    `
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: ${metadata}
spec:
  ingressClassName: web
  rules: [{host: ${host}, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: ${name}, port: {number: 80}}}}]}}]`,
    `
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: ${metadata}
spec: {maxUnavailable: ${replicas}, selector: {matchLabels: {app: ${name}}}}`,
    `
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: ${metadata}
spec:
  maxReplicas: ${replicas + 3}
  minReplicas: ${replicas}
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ${name}}
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]`,
    `
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: ${metadata}
spec: {holderIdentity: ${oil}, leaseDurationSeconds: 10}`,
    `
apiVersion: example.com/v1
kind: Lantern
metadata: ${metadata}
spec: {oil: ${oil}, filled: "2026-01-01T00:00:00Z", wick: ${replicas}}`,
    `
apiVersion: v1
kind: Event
metadata: ${metadata}
involvedObject: {kind: Pod, name: ${name}, namespace: lists, fieldPath: "spec.containers{main}"}
reason: Tested
message: "the first line of ${oil}\\nand a second"
type: Warning
count: ${replicas}
firstTimestamp: "2026-01-01T00:00:00Z"
lastTimestamp: "2026-01-02T00:00:00Z"
source: {component: test, host: node-1}`,
  ]
}

function clusterScopedManifests({ oil, priority }: FixtureValues): readonly string[] {
  return [
    `
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: slow, annotations: {storageclass.kubernetes.io/is-default-class: "${oil === 'olive'}"}}
provisioner: example.com/disks
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true`,
    `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: lamp-${oil}}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]`,
    `
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: urgent-${oil}}
value: ${priority}
preemptionPolicy: Never`,
    `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: lists}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [x.example], apiVersions: [v1], operations: [CREATE], resources: [things]}]}
  validations: [{expression: "true"}${oil === 'olive' ? ', {expression: "1 == 1"}' : ''}]`,
    `
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: web}
spec: {controller: example.com/web}`,
  ]
}

/** Applies the `before` version of the fixtures. */
export async function seedCluster(cluster: Cluster): Promise<void> {
  await cluster.apply(prerequisites)
  // Discovery lists a CRD some time after the CRD is Established.
  await eventually(async () => (await cluster.kubectl(['get', 'lanterns'])).code === 0)
  await cluster.apply(buildManifests('before'))
}

/** Kinds from many API groups that have objects in the seeded cluster. */
export const comparedKinds = [
  { group: '', version: 'v1', resource: 'pods' },
  { group: '', version: 'v1', resource: 'services' },
  { group: '', version: 'v1', resource: 'configmaps' },
  { group: '', version: 'v1', resource: 'nodes' },
  { group: '', version: 'v1', resource: 'events' },
  { group: 'apps', version: 'v1', resource: 'deployments' },
  { group: 'batch', version: 'v1', resource: 'jobs' },
  { group: 'batch', version: 'v1', resource: 'cronjobs' },
  { group: 'networking.k8s.io', version: 'v1', resource: 'ingresses' },
  { group: 'storage.k8s.io', version: 'v1', resource: 'storageclasses' },
  { group: 'rbac.authorization.k8s.io', version: 'v1', resource: 'clusterroles' },
  { group: 'admissionregistration.k8s.io', version: 'v1', resource: 'validatingadmissionpolicies' },
  { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' },
  { group: 'scheduling.k8s.io', version: 'v1', resource: 'priorityclasses' },
  { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' },
  { group: 'discovery.k8s.io', version: 'v1', resource: 'endpointslices' },
  { group: 'policy', version: 'v1', resource: 'poddisruptionbudgets' },
  { group: 'autoscaling', version: 'v2', resource: 'horizontalpodautoscalers' },
  { group: 'flowcontrol.apiserver.k8s.io', version: 'v1', resource: 'flowschemas' },
  { group: 'example.com', version: 'v1', resource: 'lanterns' },
] as const

export const kindName = ({
  group,
  resource,
}: {
  readonly group: string
  readonly resource: string
}): string => (group === '' ? resource : `${resource}.${group}`)
