/** The manifests of a fixture copy: an application, and the API extensions that it depends on. */
import { at, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import {
  admissionApiVersion,
  databaseCrd,
  object,
  rule,
  validatingConfiguration,
  webhook,
} from '../platform/objects.ts'
import type { KeyPair } from '../realistic/conversion.ts'
import {
  applicationObjects,
  mounts,
  podTemplate,
  preferDisk,
  selectorOf,
  service,
  tlsSecret,
} from './application.ts'
import { type Copy, copyLabel } from './copy.ts'

export const backendNames = { webhook: 'guard', operator: 'database-operator', api: 'usage-api' } as const

export const aggregatedGroup = ({ id }: Copy): string => `usage.${id}.example.com`
const databaseGroup = ({ id }: Copy): string => `data.${id}.example.com`

export function database(copy: Copy, version: 'v1' | 'v1beta1', name: string): KubeObject {
  const group = databaseGroup(copy)
  const spec = { engine: 'postgres', [version === 'v1' ? 'replicas' : 'size']: 1 }
  return object(
    `${group}/${version}`,
    'Database',
    `${copy.appNamespace}/${name}`,
    { spec },
    { finalizers: [`${group}/cleanup`] },
  )
}

function backend(copy: Copy, name: string, tls: KeyPair): readonly KubeObject[] {
  const id = `${copy.systemNamespace}/${name}`
  const template = podTemplate(
    copy,
    name,
    { ports: [{ name: 'https', containerPort: 8443 }], volumeMounts: mounts('tls') },
    {
      serviceAccountName: name,
      affinity: preferDisk('hdd'),
      volumes: [{ name: 'tls', secret: { secretName: `${name}-tls` } }],
    },
  )
  const strategy = { type: name === backendNames.operator ? 'Recreate' : 'RollingUpdate' }
  return [
    object('apps/v1', 'Deployment', id, {
      spec: { replicas: 1, selector: selectorOf(name), strategy, template },
    }),
    object('v1', 'ServiceAccount', id),
    service(copy.systemNamespace, name, 'https', 443),
    tlsSecret(`${id}-tls`, tls),
  ]
}

export function policyWithBinding(
  { id }: Copy,
  name: string,
  matchRule: object,
  spec: object,
  bindingSpec = {},
): readonly KubeObject[] {
  const policyName = `${id}-${name}`
  const matchConstraints = {
    resourceRules: [matchRule],
    namespaceSelector: { matchLabels: { [copyLabel]: id } },
  }
  const matchResources = { namespaceSelector: { matchLabels: { tier: 'apps' } } }
  return [
    object(admissionApiVersion, 'ValidatingAdmissionPolicy', policyName, {
      spec: { matchConstraints, ...spec },
    }),
    object(admissionApiVersion, 'ValidatingAdmissionPolicyBinding', policyName, {
      spec: { policyName, validationActions: ['Deny'], matchResources, ...bindingSpec },
    }),
  ]
}

function extensions(copy: Copy, caBundle: string): readonly KubeObject[] {
  const namespace = copy.systemNamespace
  const clientConfig = (name: string, path?: string): object => ({
    caBundle,
    service: { namespace, name, port: 443, ...(path && { path }) },
  })
  const namespaceSelector = {
    matchLabels: { [copyLabel]: copy.id },
    ...(!copy.isSelfDependent && {
      matchExpressions: [{ key: 'tier', operator: 'NotIn', values: ['system'] }],
    }),
  }
  const fields = {
    namespaceSelector,
    failurePolicy: 'Fail',
    clientConfig: clientConfig(backendNames.webhook),
  }
  const parameter = object('v1', 'ConfigMap', `${namespace}/replica-limit`, { data: { max: '10' } })
  const conversionWebhook = {
    ...fieldsOf(at(databaseCrd, 'spec', 'conversion', 'webhook')),
    clientConfig: clientConfig(backendNames.operator, '/convert'),
  }
  return [
    validatingConfiguration(
      `${copy.id}-guard`,
      webhook('pods.guard.example.com', {}, rule('', 'pods', ['CREATE']), fields),
      webhook('ingresses.guard.example.com', {}, rule('networking.k8s.io', 'ingresses'), fields),
    ),
    parameter,
    ...policyWithBinding(
      copy,
      'replica-limit',
      rule('apps', 'deployments'),
      {
        paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
        validations: [{ expression: 'object.spec.replicas <= int(params.data.max)' }],
      },
      { paramRef: { ...parameter.metadata, parameterNotFoundAction: 'Deny' } },
    ),
    object(databaseCrd.apiVersion, databaseCrd.kind, `databases.${databaseGroup(copy)}`, {
      spec: {
        ...fieldsOf(databaseCrd.spec),
        group: databaseGroup(copy),
        conversion: { strategy: 'Webhook', webhook: conversionWebhook },
      },
    }),
    database(copy, 'v1', 'orders'),
    object('apiregistration.k8s.io/v1', 'APIService', `v1.${aggregatedGroup(copy)}`, {
      spec: {
        group: aggregatedGroup(copy),
        version: 'v1',
        groupPriorityMinimum: 100,
        versionPriority: 100,
        ...clientConfig(backendNames.api),
      },
    }),
  ]
}

export function fixtureObjects(copy: Copy, tls: KeyPair): readonly KubeObject[] {
  const namespace = (name: string, tier: string): KubeObject =>
    object('v1', 'Namespace', name, {}, { labels: { [copyLabel]: copy.id, tier } })
  const taints = [{ key: copyLabel, value: copy.id, effect: 'NoSchedule' }]
  return [
    namespace(copy.appNamespace, 'apps'),
    namespace(copy.systemNamespace, 'system'),
    ...copy.nodes.map((name, index) =>
      object('v1', 'Node', name, { spec: { taints } }, { labels: { disk: index === 0 ? 'ssd' : 'hdd' } }),
    ),
    ...applicationObjects(copy, tls),
    ...Object.values(backendNames).flatMap(name => backend(copy, name, tls)),
    ...extensions(copy, btoa(tls.cert)),
  ]
}
