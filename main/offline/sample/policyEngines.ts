/**
 * Sample Kyverno and Gatekeeper installations: CRDs, controllers, settings and webhooks. The webhooks match
 * only the `labs` namespace.
 */
import type { SampleBuilder } from './builder.ts'
import { addCrd, anyObjectSchema } from './crds.ts'
import { kinds, type SampleKindName } from './kinds.ts'
import { withDefaultManagers } from './managedFields.ts'
import { dayMs, makeObject } from './objects.ts'
import { addWebhookBackend, caBundle } from './platform.ts'
import { makeClientConfig, makeWebhook, rule } from './webhooks.ts'

const namespace = 'policy-engines'

export const labsSelector = { matchLabels: { 'kubernetes.io/metadata.name': 'labs' } }

const clusterScopedKinds: readonly SampleKindName[] = [
  'ValidatingPolicy',
  'MutatingPolicy',
  'ClusterPolicy',
  'ConstraintTemplate',
  'RequiredAnnotation',
  'AllowedRegistry',
]

export function addPolicyEngines(builder: SampleBuilder): void {
  const createdAt = builder.ago(80 * dayMs)
  for (const name of [namespace, 'labs']) {
    const object = makeObject('Namespace', '', name, createdAt, {
      labels: { 'kubernetes.io/metadata.name': name },
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    })
    builder.add(withDefaultManagers(object), makeObject('ServiceAccount', name, 'default', createdAt))
  }
  for (const kind of [...clusterScopedKinds, 'PolicyException', 'Config', 'PolicyReport'] as const) {
    const { group, resource, apiVersion } = kinds[kind]
    addCrd(builder, {
      group,
      version: apiVersion.slice(group.length + 1),
      plural: resource,
      kind,
      scope: clusterScopedKinds.includes(kind) ? 'Cluster' : 'Namespaced',
      shortNames: [],
      columns: [{ name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' }],
      spec: anyObjectSchema,
      status: anyObjectSchema,
      hasOtherFields: kind === 'PolicyReport',
    })
  }
  const addBackend = (name: string, tag: string, args: readonly string[]): void =>
    addWebhookBackend(builder, { namespace, name, imageTags: [tag], ageMs: 80 * dayMs }, 'guard', args)
  addBackend('kyverno', '1.19.1', ['--enablePolicyException=true'])
  addBackend('gatekeeper', '3.23.1', ['--default-create-vap-for-templates=false'])
  const settings = [
    makeObject('ConfigMap', namespace, 'kyverno', createdAt, {
      data: {
        excludeGroups: 'system:nodes',
        resourceFilters: `[Event,*,*] [ReplicaSet,*,*] [*/*,kube-system,*] [*/*,${namespace},*]`,
      },
    }),
    makeObject('Config', namespace, 'config', createdAt, {
      spec: { match: [{ excludedNamespaces: ['kube-*', namespace], processes: ['*'] }] },
    }),
  ]
  for (const object of settings) builder.apply(object)
  addEngineWebhooks(builder, createdAt)
}

function addEngineWebhooks(builder: SampleBuilder, createdAt: number): void {
  const writeOperations = ['CREATE', 'UPDATE']
  const deploymentRule = rule(['apps'], ['deployments'], writeOperations)
  const makeEngineWebhook = (
    name: string,
    path: string,
    rules: readonly object[],
    overrides: object = {},
  ): object => {
    const backend = name.includes('kyverno') ? 'kyverno' : 'gatekeeper'
    const clientConfig = makeClientConfig(namespace, backend, path, caBundle(builder, 'guard'))
    const options = { namespaceSelector: labsSelector, timeoutSeconds: 3, ...overrides }
    return { ...makeWebhook(name, clientConfig, rules, options), name }
  }
  const kind = 'ValidatingWebhookConfiguration'
  const addConfiguration = (name: string, manager: string, webhooks: readonly object[]): void =>
    builder.apply(makeObject(kind, '', name, createdAt, { generation: 1, webhooks }), { manager })
  addConfiguration('kyverno-resource-validating-webhook-cfg', 'kyverno', [
    makeEngineWebhook('validate.kyverno.svc-fail', '/validate/fail', [
      rule([''], ['configmaps'], writeOperations),
    ]),
    makeEngineWebhook('vpol.validate.kyverno.svc-fail', '/vpol/require-owner', [
      rule([''], ['pods', 'pods/ephemeralcontainers'], writeOperations),
      deploymentRule,
    ]),
  ])
  addConfiguration('gatekeeper-validating-webhook-configuration', 'argocd-controller', [
    makeEngineWebhook('validation.gatekeeper.sh', '/v1/admit', [deploymentRule], {
      failurePolicy: 'Ignore',
    }),
  ])
}
