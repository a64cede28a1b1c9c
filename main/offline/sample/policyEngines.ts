/**
 * Sample Kyverno and Gatekeeper installations: CRDs, controllers, settings and webhooks. The webhooks match
 * only the `labs` namespace.
 */
import type { SampleBuilder } from './builder.ts'
import { addCrd, anyObject } from './crds.ts'
import { kinds, type SampleKindName } from './kinds.ts'
import { withManagedFields } from './managedFields.ts'
import { days, makeObject } from './objects.ts'
import { addWebhookBackend, caBundle } from './platform.ts'
import { makeClientConfig, makeWebhook, rule } from './webhooks.ts'

const namespace = 'policy-engines'

export const labsSelector = { matchLabels: { 'kubernetes.io/metadata.name': 'labs' } }

const clusterKinds: readonly SampleKindName[] = [
  'ValidatingPolicy',
  'MutatingPolicy',
  'ClusterPolicy',
  'ConstraintTemplate',
  'RequiredAnnotation',
  'AllowedRegistry',
]

export function addPolicyEngines(builder: SampleBuilder): void {
  const created = builder.ago(80 * days)
  for (const name of [namespace, 'labs']) {
    const object = makeObject('Namespace', '', name, created, {
      labels: { 'kubernetes.io/metadata.name': name },
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    })
    builder.add(withManagedFields(object), makeObject('ServiceAccount', name, 'default', created))
  }
  for (const kind of [...clusterKinds, 'PolicyException', 'Config', 'PolicyReport'] as const) {
    const { group, resource, apiVersion } = kinds[kind]
    addCrd(builder, {
      group,
      version: apiVersion.slice(group.length + 1),
      plural: resource,
      kind,
      scope: clusterKinds.includes(kind) ? 'Cluster' : 'Namespaced',
      shortNames: [],
      columns: [{ name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' }],
      spec: anyObject,
      status: anyObject,
      hasOtherFields: kind === 'PolicyReport',
    })
  }
  const addBackend = (name: string, tag: string, args: readonly string[]): void =>
    addWebhookBackend(builder, { namespace, name, tags: [tag], age: 80 * days }, 'guard', args)
  addBackend('kyverno', '1.19.1', ['--enablePolicyException=true'])
  addBackend('gatekeeper', '3.23.1', ['--default-create-vap-for-templates=false'])
  const settings = [
    makeObject('ConfigMap', namespace, 'kyverno', created, {
      data: {
        excludeGroups: 'system:nodes',
        resourceFilters: `[Event,*,*] [ReplicaSet,*,*] [*/*,kube-system,*] [*/*,${namespace},*]`,
      },
    }),
    makeObject('Config', namespace, 'config', created, {
      spec: { match: [{ excludedNamespaces: ['kube-*', namespace], processes: ['*'] }] },
    }),
  ]
  for (const object of settings) builder.apply(object)
  addEngineWebhooks(builder, created)
}

function addEngineWebhooks(builder: SampleBuilder, created: number): void {
  const writeOperations = ['CREATE', 'UPDATE']
  const deployments = rule(['apps'], ['deployments'], writeOperations)
  const makeEngineWebhook = (
    name: string,
    path: string,
    rules: readonly object[],
    overrides: object = {},
  ): object => {
    const backend = name.includes('kyverno') ? 'kyverno' : 'gatekeeper'
    const clientConfig = makeClientConfig(namespace, backend, path, caBundle(builder, 'guard'))
    return {
      ...makeWebhook(name, clientConfig, rules, {
        namespaceSelector: labsSelector,
        timeoutSeconds: 3,
        ...overrides,
      }),
      name,
    }
  }
  const add = (kind: SampleKindName, name: string, manager: string, webhooks: readonly object[]): void =>
    builder.apply(makeObject(kind, '', name, created, { generation: 1, webhooks }), { manager })
  add('ValidatingWebhookConfiguration', 'kyverno-resource-validating-webhook-cfg', 'kyverno', [
    makeEngineWebhook('validate.kyverno.svc-fail', '/validate/fail', [
      rule([''], ['configmaps'], writeOperations),
    ]),
    makeEngineWebhook('vpol.validate.kyverno.svc-fail', '/vpol/require-owner', [
      rule([''], ['pods', 'pods/ephemeralcontainers'], writeOperations),
      deployments,
    ]),
  ])
  add('ValidatingWebhookConfiguration', 'gatekeeper-validating-webhook-configuration', 'argocd-controller', [
    makeEngineWebhook('validation.gatekeeper.sh', '/v1/admit', [deployments], { failurePolicy: 'Ignore' }),
  ])
}
