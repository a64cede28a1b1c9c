import { registry, type SampleBuilder } from './builder.ts'
import { base64 } from './certificates.ts'
import { addCronJob } from './jobs.ts'
import { addIngress, addService } from './networking.ts'
import { dayMs, getLastRunAges, hourMs, makeObject, minuteMs, selectorWith } from './objects.ts'
import { addStatefulSet } from './stateful.ts'
import { addDeployment, type WorkloadOptions } from './workloads.ts'

const namespace = 'payments'
const team = 'payments'

/** Deployment whose only pod crash-loops. */
export const fraudWorkload: WorkloadOptions = {
  namespace,
  team,
  name: 'fraud-check',
  ageMs: 75 * dayMs,
  image: `${registry}/payments/fraud-check`,
  imageTags: ['0.21.3', '0.22.0'],
  replicas: 1,
  container: { name: 'fraud-check', port: 8080, env: { MODEL_PATH: '/models/v7' }, memory: '512Mi' },
  states: [{ type: 'crashLooping', restarts: 17, lastRestartAgeMs: 3 * minuteMs }],
}

/** Adds the payments team's gateway, ledger, fraud check and nightly settlement CronJob. */
export function addPayments(builder: SampleBuilder): void {
  const gateway: WorkloadOptions = {
    namespace,
    team,
    name: 'gateway',
    ageMs: 300 * dayMs,
    image: `${registry}/payments/gateway`,
    imageTags: ['4.0.9', '4.1.0', '4.1.1'],
    replicas: 3,
    container: { name: 'gateway', port: 8443, secret: 'acquirer-credentials', cpu: '200m', memory: '256Mi' },
    labels: { 'pci-scope': 'in' },
  }
  addDeployment(builder, gateway)
  addService(builder, gateway, { port: 443, targetPort: 8443, externalIp: '203.0.113.41' })
  addIngress(builder, gateway, 'pay')
  const ledger: WorkloadOptions = {
    namespace,
    team,
    name: 'ledger',
    ageMs: 300 * dayMs,
    image: `${registry}/payments/ledger`,
    imageTags: ['8.2.0', '8.3.1'],
    replicas: 3,
    container: { name: 'ledger', port: 5432, cpu: '500m', memory: '2Gi' },
    labels: { 'pci-scope': 'in' },
  }
  addStatefulSet(builder, { ...ledger, storage: '100Gi', storageClass: 'block-ssd' })
  addService(builder, ledger, { port: 5432, isHeadless: true })
  addDeployment(builder, fraudWorkload)
  addService(builder, fraudWorkload, { port: 8080 })
  addCronJob(builder, {
    namespace,
    team,
    name: 'settle',
    ageMs: 290 * dayMs,
    image: `${registry}/payments/settle`,
    imageTags: ['2.5.0'],
    container: { name: 'settle', secret: 'acquirer-credentials' },
    schedule: '30 2 * * *',
    runAges: getLastRunAges(builder.now, dayMs, 2.5 * hourMs),
    durationMs: 11 * minuteMs + 20_000,
  })
  addSupportingObjects(builder)
}

function addSupportingObjects(builder: SampleBuilder): void {
  const createdAt = builder.ago(300 * dayMs)
  const objects = [
    makeObject('Secret', namespace, 'acquirer-credentials', createdAt, {
      type: 'Opaque',
      labels: { team },
      data: { MERCHANT_ID: base64('lanternfish-0417'), API_KEY: base64('not-a-real-key') },
    }),
    makeObject('ServiceAccount', namespace, 'settle', createdAt, { labels: { team } }),
    makeObject('RoleBinding', namespace, 'payments-developers', createdAt, {
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'team-developer' },
      subjects: [
        { apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'payments-developers' },
        { apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'ines@lanternfish.example' },
      ],
    }),
    makeObject('NetworkPolicy', namespace, 'default-deny', createdAt, {
      generation: 1,
      spec: { podSelector: {}, policyTypes: ['Ingress'] },
    }),
    makeObject('NetworkPolicy', namespace, 'ledger-from-gateway', createdAt, {
      generation: 2,
      spec: {
        podSelector: { matchLabels: { 'app.kubernetes.io/name': 'ledger' } },
        ingress: [
          { from: [{ podSelector: selectorWith('app.kubernetes.io/name', 'In', ['gateway', 'settle']) }] },
        ],
        policyTypes: ['Ingress'],
      },
    }),
    makeObject('ConfigMap', namespace, 'settlement-calendar', createdAt, {
      labels: { team },
      // No controller removes this finalizer, so deleting the object or its namespace gets stuck.
      finalizers: ['lanternfish.example/archive'],
      data: { holidays: '2026-12-25\n2027-01-01\n', cutoff: '02:30' },
    }),
  ]
  for (const object of objects) builder.apply(object)
}
