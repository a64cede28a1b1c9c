import { expect, it } from 'vitest'
import { runSteps } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { webhooks } from '#test/support/admission/cluster.ts'
import { createLimitRange, enforce, writeRule } from '#test/support/admission/workloads.ts'
import { withField } from '#test/support/forecast/edits.ts'
import { createForecastInput, namespaceWithAccount, node, running } from '#test/support/forecastInput.ts'
import { object } from '#test/support/platform/objects.ts'
import { forecastChange } from './change.ts'

const base = [
  node('n1'),
  ...namespaceWithAccount('shop'),
  ...running('Deployment', 'shop/web', ['n1']),
  object('storage.k8s.io/v1', 'StorageClass', 'fast', { provisioner: 'example.com/disk' }),
]

function forecast(objects: readonly KubeObject[], before: KubeObject | null, after: KubeObject) {
  const changes = [{ before, after }]
  const { breaks, gaps } = runSteps(
    forecastChange(createForecastInput([...base, ...objects], changes), changes),
  )
  return { causes: breaks.map(({ responsibleObject }) => responsibleObject.kind), gaps }
}

it.each([
  [{ rules: [writeRule('services')] }, { rules: [writeRule('services', 'pods')] }],
  [{}, { rules: [writeRule('*')] }],
  [{}, { rules: [writeRule('pods/*')] }],
  [{ rules: [{ ...writeRule('pods'), operations: ['UPDATE'] }] }, {}],
  [{ objectSelector: { matchLabels: { checked: 'yes' } } }, {}],
  [{ matchConditions: [{ name: 'one', expression: 'request.name == "one"' }] }, {}],
])('reports a failing webhook again if it is widened, but not if it is narrowed: %#', (narrow, wide) => {
  const clientConfig = { service: { namespace: 'shop', name: 'gone' } }
  const create = (fields: object) =>
    webhooks('Validating', 'guard', { name: 'guard', clientConfig, rules: [writeRule('pods')], ...fields })
  const edit = (from: object, to: object) => forecast([create(from)], create(from), create(to)).causes
  expect(edit(narrow, wide)).toHaveLength(1)
  expect(edit(wide, narrow)).toEqual([])
})

const maxStorage = (storage: string) => [
  createLimitRange('shop', { type: 'PersistentVolumeClaim', max: { storage } }),
]
const requireLabel = (key: string) =>
  enforce('labels', 'persistentvolumeclaims', `"${key}" in object.metadata.labels`)

it.each([
  [maxStorage('1Gi'), ['LimitRange']],
  [maxStorage('5Gi'), []],
  [requireLabel('owner'), ['ValidatingAdmissionPolicy']],
  [requireLabel('app'), []],
  [requireLabel('backup'), []],
])('runs admission on the new claims of a StatefulSet: %#', (objects, causes) => {
  const claim = {
    metadata: { name: 'data', labels: { backup: 'daily' } },
    spec: {
      storageClassName: 'fast',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '5Gi' } },
    },
  }
  const [db] = running('StatefulSet', 'shop/db', ['n1'], { spec: { volumeClaimTemplates: [claim] } })
  expect(forecast(objects, null, db)).toEqual({ causes, gaps: [] })
})

it.each([
  ['kyverno.io/v1', 'ClusterPolicy', { rules: [{ name: 'pin', mutate: { patchStrategicMerge: {} } }] }],
  ['policies.kyverno.io/v1', 'MutatingPolicy', { matchConstraints: { resourceRules: [writeRule('pods')] } }],
])('reports a gap for the mutations of a new %s %s', (apiVersion, kind, spec) => {
  expect(forecast([], null, object(apiVersion, kind, 'pin', { spec })).gaps).toContain(
    `New Pods were checked without the planned mutations of ${kind} pin.`,
  )
})

it.each([
  ['oldObject != null || "team" in object.metadata.labels', true],
  ['oldObject != null || object.spec.replicas >= 2', true],
  ['object.spec.replicas >= 1', true],
  ['oldObject == null || object.spec.replicas == oldObject.spec.replicas', true],
  ['object.spec.replicas <= 2', false],
])('if ReplicaSets need %s, Pods are replaced, and rollouts are denied: %s', (expression, isDenied) => {
  const [api, ...pods] = running('Deployment', 'shop/api', ['n1', 'n1'])
  const policy = enforce('guard', 'replicasets', expression)
  const objects = [node('n1'), ...namespaceWithAccount('shop'), api, ...pods]
  const listTitles = (stored: readonly KubeObject[], ...changes: ObjectChange[]) =>
    runSteps(forecastChange(createForecastInput([...objects, ...stored], changes), changes)).breaks.map(
      ({ when, title }) => `${when}: ${title}`,
    )
  const later = isDenied ? ['later: Deployment api in shop could not be deployed again'] : []
  const restarted = withField(api, ['spec', 'template', 'metadata', 'annotations'], { restarted: 'now' })
  expect(listTitles([], ...policy.map(after => ({ before: null, after })))).toEqual(later)
  expect(listTitles(policy, { before: pods[0]!, after: null })).toEqual([])
  expect(listTitles(policy, { before: api, after: restarted })).toEqual(
    isDenied ? [expect.stringMatching(/^now/)] : [],
  )
})
