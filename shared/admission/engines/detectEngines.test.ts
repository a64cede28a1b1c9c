import { expect, it } from 'vitest'
import { runSteps } from '#shared/async/index.ts'
import type { KubeObject, ObjectListState, ResourceInfo } from '#shared/kube/index.ts'
import { guessResourceName } from '#shared/kube/index.ts'
import { forbiddenList, loadedList, servedApis, webhooks } from '#test/support/admission/cluster.ts'
import { detectEngines } from './detectEngines.ts'
import { productSignatures } from './productSignatures.ts'

function createResourceInfo(group: string, name: string): ResourceInfo {
  const [first] = servedApis.resources
  if (first === undefined) throw new Error('The discovery fixture has no resources')
  return { ...first, group, kind: name, resource: guessResourceName(name), subresources: [] }
}

const clusterPolicyResource = createResourceInfo('kyverno.io', 'ClusterPolicy')
const constraintResource = createResourceInfo('constraints.gatekeeper.sh', 'K8sRequiredLabels')

function webhookConfiguration(name: string, metadata: object = {}, webhook: object = {}): KubeObject {
  const object = webhooks('Validating', name, { name: 'x.y.z', ...webhook })
  return { ...object, metadata: { name, ...metadata } } as KubeObject
}

function detect(
  objects: readonly KubeObject[],
  listObjects: (info: ResourceInfo) => ObjectListState = () => loadedList(),
) {
  return runSteps(
    detectEngines({
      objects,
      servedApis: { resources: [clusterPolicyResource, constraintResource], failedGroups: new Set() },
      listObjects,
    }),
  )
}

it.each([
  [
    webhookConfiguration('kyverno-resource-validating-webhook-cfg'),
    'kyverno',
    'name kyverno-resource-validating-webhook-cfg',
  ],
  [
    webhookConfiguration('x', {}, { name: 'validate.kyverno.svc-fail' }),
    'kyverno',
    'webhook validate.kyverno.svc-fail',
  ],
  [
    webhookConfiguration('x', { labels: { 'gatekeeper.sh/system': 'yes' } }),
    'gatekeeper',
    'label gatekeeper.sh/system: yes',
  ],
  [
    webhookConfiguration('x', {}, { clientConfig: { service: { namespace: 'i', name: 'istiod-canary' } } }),
    'istio',
    'Service istiod-canary',
  ],
  [
    webhookConfiguration('x', {}, { name: 'webhook.cert-manager.io' }),
    'cert-manager',
    'webhook webhook.cert-manager.io',
  ],
  [
    webhookConfiguration('x', {}, { name: 'linkerd-proxy-injector.linkerd.io' }),
    'linkerd',
    'webhook linkerd-proxy-injector.linkerd.io',
  ],
  [webhookConfiguration('x', {}, { name: 'vault.hashicorp.com' }), 'vault', 'webhook vault.hashicorp.com'],
  [
    webhookConfiguration('clusterwide-privileged', { labels: { kubewarden: 'true' } }),
    'kubewarden',
    'label kubewarden: true',
  ],
  [
    webhookConfiguration('x', {
      ownerReferences: [{ apiVersion: 'kyverno.io/v1', kind: 'ClusterPolicy', name: 'p' }],
    }),
    'kyverno',
    'owner in API group kyverno.io',
  ],
])('detects an engine by its most specific signature (case %#)', (object, id, evidence) => {
  expect(detect([object]).map(engine => [engine.id, engine.recognizedBy])).toEqual([[id, evidence]])
})

it('ignores unrecognized configurations', () => {
  expect(
    detect([
      webhookConfiguration('custom-webhook', { labels: { 'gatekeeper.sh/system': 'no' } }),
      { kind: 'X' } as never,
    ]),
  ).toEqual([])
})

it('links a configuration to its owner and lists the source kinds', () => {
  const object = webhookConfiguration('x', {
    ownerReferences: [{ apiVersion: 'kyverno.io/v1', kind: 'ClusterPolicy', name: 'p' }],
  })
  const policy = { apiVersion: 'kyverno.io/v1', kind: 'ClusterPolicy', metadata: { name: 'p' } }
  const [engine] = detect([object], info =>
    info === clusterPolicyResource ? loadedList(policy as never) : loadedList(),
  )
  expect(engine?.objects[0]?.generatedFrom).toMatchObject({
    kind: 'ClusterPolicy',
    ref: { name: 'p', resource: { resource: 'clusterpolicies' } },
  })
  expect(engine?.sources).toMatchObject([
    { kind: 'ClusterPolicy', count: 1, objects: [{ ref: { name: 'p' } }] },
  ])
})

it('reports a null count for an unreadable kind', () => {
  const [engine] = detect(
    [webhookConfiguration('gatekeeper-validating-webhook-configuration')],
    () => forbiddenList,
  )
  expect(engine?.sources).toMatchObject([{ kind: 'K8sRequiredLabels', count: null, objects: [] }])
})

it("does not mention another engine in an engine's description", () => {
  const crossMentions = productSignatures.flatMap(({ name, purpose }) =>
    productSignatures
      .filter(other => other.name !== name && purpose.includes(other.name))
      .map(other => `${name}: ${other.name}`),
  )
  expect(crossMentions).toEqual([])
})
