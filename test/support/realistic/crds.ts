/** Minimal CRDs modeled on well-known projects, plus one for a fictional database operator. */
import { realisticFixture } from './names.ts'

const anyObject = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
const readyColumn = {
  name: 'Ready',
  type: 'string',
  jsonPath: '.status.conditions[?(@.type=="Ready")].status',
}

function version(name: string, spec: object, storage: boolean, columns: readonly object[]): object {
  return {
    name,
    served: true,
    storage,
    subresources: { status: {} },
    schema: { openAPIV3Schema: { type: 'object', properties: { spec, status: anyObject } } },
    additionalPrinterColumns: [
      ...columns,
      { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
    ],
  }
}

function crd(name: string, kind: string, spec: object): object {
  const [plural, ...group] = name.split('.')
  const annotations = name.endsWith('.k8s.io')
    ? { 'api-approved.kubernetes.io': 'unapproved, test fixture' }
    : {}
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name, annotations },
    spec: { group: group.join('.'), names: { plural, kind }, scope: 'Namespaced', ...spec },
  }
}

const oneVersion = (name: string, ...columns: readonly object[]): object => ({
  versions: [version(name, anyObject, true, columns)],
})

const engine = { type: 'string', enum: ['postgres', 'mysql'], description: 'The database engine.' }
const replicas = { type: 'integer', minimum: 1, description: 'The number of database servers.' }

const databaseV1 = {
  type: 'object',
  required: ['engine', 'replicas'],
  properties: {
    engine: {
      ...engine,
      'x-kubernetes-validations': [{ rule: 'self == oldSelf', message: 'engine is immutable' }],
    },
    replicas,
    highAvailability: { type: 'boolean', description: 'Fail over to a standby server automatically.' },
  },
  'x-kubernetes-validations': [
    {
      rule: '!has(self.highAvailability) || !self.highAvailability || self.replicas >= 2',
      message: 'high availability needs at least 2 replicas',
    },
  ],
}

/** v1 renamed `size` to `replicas`. */
const databaseV1beta1 = {
  type: 'object',
  properties: { engine, size: replicas, highAvailability: { type: 'boolean' } },
}

export function buildCrds(clientConfig: object): readonly object[] {
  const gateway = 'gateway.networking.k8s.io'
  return [
    crd(
      'applications.argoproj.io',
      'Application',
      oneVersion(
        'v1alpha1',
        { name: 'Sync Status', type: 'string', jsonPath: '.status.sync.status' },
        { name: 'Health Status', type: 'string', jsonPath: '.status.health.status' },
      ),
    ),
    crd('kustomizations.kustomize.toolkit.fluxcd.io', 'Kustomization', oneVersion('v1', readyColumn)),
    crd('gitrepositories.source.toolkit.fluxcd.io', 'GitRepository', oneVersion('v1', readyColumn)),
    crd(`gatewayclasses.${gateway}`, 'GatewayClass', { ...oneVersion('v1'), scope: 'Cluster' }),
    crd(`gateways.${gateway}`, 'Gateway', oneVersion('v1')),
    crd(`httproutes.${gateway}`, 'HTTPRoute', oneVersion('v1')),
    crd('issuers.cert-manager.io', 'Issuer', oneVersion('v1', readyColumn)),
    crd('certificates.cert-manager.io', 'Certificate', oneVersion('v1', readyColumn)),
    crd(realisticFixture.databaseCrd, 'Database', {
      versions: [
        version('v1', databaseV1, true, [readyColumn]),
        version('v1beta1', databaseV1beta1, false, [readyColumn]),
      ],
      conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig } },
    }),
  ]
}
