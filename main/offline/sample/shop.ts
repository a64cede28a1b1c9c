import { addBlockedRollout } from './blockedRollout.ts'
import { registry, type SampleBuilder } from './builder.ts'
import { base64, createCertificate, getPrivateKeyPem } from './certificates.ts'
import { addCronJob } from './jobs.ts'
import { addIngress, addService } from './networking.ts'
import { dayMs, getLastRunAges, hourMs, makeObject, minuteMs, toTimestamp } from './objects.ts'
import { addStatefulSet } from './stateful.ts'
import { addDeployment, type WorkloadOptions } from './workloads.ts'

const namespace = 'shop'
const team = 'shop'

/** The Deployment that the simulation rolls out repeatedly. */
export const webWorkload: WorkloadOptions = {
  namespace,
  team,
  name: 'web',
  ageMs: 214 * dayMs,
  image: `${registry}/shop/web`,
  imageTags: ['2.13.0', '2.13.4', '2.14.1'],
  replicas: 3,
  container: {
    name: 'web',
    port: 8080,
    env: { CATALOG_URL: 'http://catalog:8080', LOG_LEVEL: 'info' },
    cpu: '250m',
    memory: '256Mi',
  },
  spec: { priorityClassName: 'customer-facing', serviceAccountName: 'web', serviceAccount: 'web' },
}

/** Adds the shop team's web frontend, cart, catalog, search index, thumbnail job and access rules. */
export function addShop(builder: SampleBuilder): void {
  addWeb(builder)
  addCart(builder)
  addCatalogAndSearch(builder)
  addThumbnails(builder)
  addRbacAndNetworkPolicy(builder)
}

function addWeb(builder: SampleBuilder): void {
  addDeployment(builder, webWorkload)
  addService(builder, webWorkload, { port: 80, targetPort: 8080 })
  addIngress(builder, webWorkload, 'shop')
  addAutoscaler(builder, 'web')
  addPdb(builder, 'web', { minAvailable: 2 }, 1)
  const notBefore = builder.ago(20 * dayMs)
  const certOptions = {
    name: 'shop.lanternfish.example',
    issuer: 'Lanternfish Public CA',
    notBefore,
    notAfter: builder.now + 70 * dayMs,
    dnsNames: ['shop.lanternfish.example'],
  }
  const secret = makeObject('Secret', namespace, 'web-tls', builder.ago(webWorkload.ageMs), {
    type: 'kubernetes.io/tls',
    annotations: { 'cert-manager.io/certificate-name': 'web-tls' },
    data: {
      'tls.crt': base64(createCertificate(certOptions)),
      'tls.key': base64(getPrivateKeyPem(certOptions.name)),
    },
  })
  builder.apply(secret, { manager: 'cert-manager-certificates-issuing', time: notBefore })
}

export const cartWorkload: WorkloadOptions = {
  namespace,
  team,
  name: 'cart',
  ageMs: 180 * dayMs,
  image: `${registry}/shop/cart`,
  imageTags: ['1.8.0', '1.8.2'],
  replicas: 2,
  container: { name: 'cart', port: 8080, secret: 'cart-store' },
  states: [{ type: 'running' }, { type: 'running', restarts: 2, lastRestartAgeMs: 26 * hourMs }],
}

function addCart(builder: SampleBuilder): void {
  const workload = cartWorkload
  addDeployment(builder, workload)
  addService(builder, workload, { port: 8080 })
  addPdb(builder, 'cart', { maxUnavailable: '50%' }, 1)
  const createdAt = builder.ago(workload.ageMs)
  builder.create('Secret', namespace, 'cart-store', createdAt, {
    type: 'Opaque',
    data: {
      STORE_URL: base64('redis://cart-store.shop.svc:6379/0'),
      STORE_PASSWORD: base64('not-a-real-password'),
    },
  })
}

function addCatalogAndSearch(builder: SampleBuilder): void {
  const workload: WorkloadOptions = {
    namespace,
    team,
    name: 'catalog',
    ageMs: 214 * dayMs,
    image: `${registry}/shop/catalog`,
    imageTags: ['5.2.0', '5.3.0'],
    replicas: 2,
    container: { name: 'catalog', port: 8080, env: { INDEX_URL: 'http://search:9200' } },
  }
  // The label makes a mutating policy inject a log shipper, whose image a validating policy denies.
  addBlockedRollout(builder, workload, {
    imageTag: '5.4.0',
    labels: { logs: 'ship', 'sidecar.lanternfish.example/inject': 'false' },
    ageMs: 52 * minuteMs,
    getError: pod =>
      `pods "${pod}" is forbidden: ValidatingAdmissionPolicy 'no-latest-tag' with binding 'no-latest-tag' denied request: images must have a tag other than latest`,
  })
  addService(builder, workload, { port: 8080 })
  const search: WorkloadOptions = {
    namespace,
    team,
    name: 'search',
    ageMs: 120 * dayMs,
    image: `${registry}/shop/search-index`,
    imageTags: ['3.0.4'],
    replicas: 2,
    container: { name: 'search', port: 9200, cpu: '500m', memory: '1Gi' },
  }
  addStatefulSet(builder, { ...search, storage: '20Gi', storageClass: 'block-ssd' })
  addService(builder, search, { port: 9200, isHeadless: true })
  const createdAt = builder.ago(workload.ageMs)
  const features = makeObject('ConfigMap', namespace, 'feature-flags', createdAt, {
    labels: { team },
    data: { 'flags.yaml': 'newCheckout: true\nvouchers: false\nsearchSuggestions: true\n' },
  })
  builder.apply(features, { time: builder.ago(18 * minuteMs) })
}

function addThumbnails(builder: SampleBuilder): void {
  addCronJob(builder, {
    namespace,
    team,
    name: 'thumbnails',
    ageMs: 90 * dayMs,
    image: `${registry}/shop/thumbnails`,
    imageTags: ['0.9.7'],
    container: { name: 'thumbnails', args: ['--since=1h'] },
    schedule: '15 * * * *',
    runAges: getLastRunAges(builder.now, hourMs, 15 * minuteMs),
    durationMs: 95_000,
  })
}

function addRbacAndNetworkPolicy(builder: SampleBuilder): void {
  const createdAt = builder.ago(214 * dayMs)
  builder.create('ServiceAccount', namespace, 'web', createdAt, { labels: { team } })
  const role = makeObject('Role', namespace, 'flag-reader', createdAt, {
    rules: [
      {
        apiGroups: [''],
        resources: ['configmaps'],
        resourceNames: ['feature-flags'],
        verbs: ['get', 'watch'],
      },
    ],
  })
  const binding = makeObject('RoleBinding', namespace, 'web-reads-flags', createdAt, {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'flag-reader' },
    subjects: [{ kind: 'ServiceAccount', name: 'web', namespace }],
  })
  const developers = makeObject('RoleBinding', namespace, 'shop-developers', createdAt, {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'team-developer' },
    subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'shop-developers' }],
  })
  const policy = makeObject('NetworkPolicy', namespace, 'search-from-catalog', createdAt, {
    generation: 1,
    spec: {
      podSelector: { matchLabels: { 'app.kubernetes.io/name': 'search' } },
      ingress: [
        {
          from: [{ podSelector: { matchLabels: { 'app.kubernetes.io/name': 'catalog' } } }],
          ports: [{ protocol: 'TCP', port: 9200 }],
        },
      ],
      policyTypes: ['Ingress'],
    },
  })
  for (const object of [role, binding, developers, policy]) builder.apply(object)
}

function addAutoscaler(builder: SampleBuilder, target: string): void {
  const cpuMetric = (fields: object): object => ({ type: 'Resource', resource: { name: 'cpu', ...fields } })
  const createdAt = builder.ago(150 * dayMs)
  const object = makeObject('HorizontalPodAutoscaler', namespace, target, createdAt, {
    labels: { team },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: target },
      minReplicas: 3,
      maxReplicas: 12,
      metrics: [cpuMetric({ target: { type: 'Utilization', averageUtilization: 70 } })],
    },
    status: {
      currentReplicas: 3,
      desiredReplicas: 3,
      currentMetrics: [cpuMetric({ current: { averageUtilization: 61, averageValue: '152m' } })],
      conditions: [
        { type: 'AbleToScale', reason: 'ReadyForNewScale' },
        { type: 'ScalingActive', reason: 'ValidMetricFound' },
      ].map(condition => ({ ...condition, status: 'True', lastTransitionTime: toTimestamp(createdAt) })),
    },
  })
  builder.apply(object, { controller: 'kube-controller-manager', statusTime: builder.ago(minuteMs) })
}

function addPdb(builder: SampleBuilder, name: string, threshold: object, disruptionsAllowed: number): void {
  const createdAt = builder.ago(150 * dayMs)
  const object = makeObject('PodDisruptionBudget', namespace, name, createdAt, {
    labels: { team },
    generation: 1,
    spec: { ...threshold, selector: { matchLabels: { 'app.kubernetes.io/name': name } } },
    status: {
      observedGeneration: 1,
      disruptionsAllowed,
      currentHealthy: disruptionsAllowed + 1,
      desiredHealthy: 1,
      expectedPods: disruptionsAllowed + 1,
      conditions: [],
    },
  })
  builder.apply(object, { controller: 'kube-controller-manager' })
}
