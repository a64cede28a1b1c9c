import { parseAllDocuments } from 'yaml'
import { readEngines } from '#shared/admission/engines/engine.ts'
import type { Finding } from '#shared/admission/findings/types.ts'
import type { Counts, ServingCertificate } from '#shared/admission/health/types.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { ExpressionCache } from '#shared/policy/findings/cache.ts'
import type { FindingSources } from '#shared/policy/findings/checkInput.ts'
import { runChecks } from '#shared/policy/findings/runChecks.ts'
import type { SampleRun } from '#shared/policy/findings/sampleEvaluator.ts'
import { findOutdatedCopies } from '#shared/policy/rollout/outdatedCopies.ts'
import { endpointSlice, loadedList, namespace, servedApis, service } from '../admission/cluster.ts'
import { createEngineTestCluster } from '../admission/engines.ts'

type Fields = Record<string, unknown>

const group = 'admissionregistration.k8s.io'
export const now = Date.UTC(2026, 5, 1)
const day = 86_400_000

function resourceInfo(
  groupName: string,
  version: string,
  resource: string,
  kind: string,
  overrides: object = {},
): ResourceInfo {
  const [first] = servedApis.resources
  if (first === undefined) throw new Error('the fixture has no served resources')
  return {
    ...first,
    group: groupName,
    version,
    resource,
    kind,
    subresources: [],
    preferred: true,
    ...overrides,
  }
}

const clusterScoped = { namespaced: false }
const resources = [
  ...servedApis.resources,
  resourceInfo('apps', 'v1', 'statefulsets', 'StatefulSet'),
  resourceInfo('autoscaling', 'v2', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler'),
  resourceInfo('autoscaling', 'v1', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler', {
    preferred: false,
  }),
  resourceInfo('coordination.k8s.io', 'v1', 'leases', 'Lease'),
  resourceInfo('authentication.k8s.io', 'v1', 'tokenreviews', 'TokenReview', clusterScoped),
  resourceInfo('', 'v1', 'events', 'Event'),
  resourceInfo('events.k8s.io', 'v1', 'events', 'Event'),
  ...['Validating', 'Mutating'].flatMap(phase => [
    resourceInfo(
      group,
      'v1',
      `${phase.toLowerCase()}webhookconfigurations`,
      `${phase}WebhookConfiguration`,
      clusterScoped,
    ),
    resourceInfo(
      group,
      'v1',
      `${phase.toLowerCase()}admissionpolicies`,
      `${phase}AdmissionPolicy`,
      clusterScoped,
    ),
  ]),
]

const configMapRule = (operations: readonly string[]): Fields => ({
  operations,
  apiGroups: [''],
  apiVersions: ['v1'],
  resources: ['configmaps'],
})

/** Returns a healthy webhook that produces no findings. */
function hook(overrides: Fields): Fields {
  return {
    name: 'a.acme.io',
    failurePolicy: 'Fail',
    matchPolicy: 'Equivalent',
    timeoutSeconds: 5,
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    rules: [configMapRule(['CREATE', 'UPDATE'])],
    clientConfig: {
      service: { namespace: 'acme', name: 'hook', port: 443, path: '/check' },
      caBundle: 'good',
    },
    ...overrides,
  }
}

function configuration(phase: 'Validating' | 'Mutating', name: string, list: readonly Fields[]): KubeObject {
  return {
    apiVersion: `${group}/v1`,
    kind: `${phase}WebhookConfiguration`,
    metadata: { name, creationTimestamp: '2026-01-01T00:00:00Z' },
    webhooks: list.map(hook),
  } as unknown as KubeObject
}

function policy(phase: 'Validating' | 'Mutating', name: string, spec: Fields): KubeObject {
  const body =
    phase === 'Validating'
      ? { validations: [{ expression: 'object.metadata.name != "x"' }] }
      : { reinvocationPolicy: 'Never', mutations: [] }
  return {
    apiVersion: `${group}/v1`,
    kind: `${phase}AdmissionPolicy`,
    metadata: { name, generation: 1, creationTimestamp: '2026-01-01T00:00:00Z' },
    spec: {
      failurePolicy: 'Fail',
      matchConstraints: { resourceRules: [configMapRule(['CREATE', 'UPDATE'])] },
      ...body,
      ...spec,
    },
  } as unknown as KubeObject
}

function binding(phase: 'Validating' | 'Mutating', name: string, spec: Fields): KubeObject {
  const actions = phase === 'Validating' ? { validationActions: ['Deny'] } : {}
  return {
    apiVersion: `${group}/v1`,
    kind: `${phase}AdmissionPolicyBinding`,
    metadata: { name, creationTimestamp: '2026-01-01T00:00:00Z' },
    spec: { policyName: 'p', ...actions, ...spec },
  } as unknown as KubeObject
}

/**
 * Expands a shorthand document into a healthy object with the given overrides. The shorthands are `hook`,
 * `mutatingHook`, `hooks`, `policy`, `mutatingPolicy`, `binding` and `mutatingBinding`. The `objectName` key sets
 * the object's name. Other documents are returned unchanged.
 */
function expandShorthand(document: Fields): KubeObject {
  const [[shorthand = '', value] = []] = Object.entries(document)
  const fields = (value ?? {}) as Fields
  const { objectName, ...spec } = fields
  const name = typeof objectName === 'string' ? objectName : ''
  switch (shorthand) {
    case 'hook':
      return configuration('Validating', name || 'c', [spec])
    case 'mutatingHook':
      return configuration('Mutating', name || 'm', [spec])
    case 'hooks':
      return configuration('Mutating', 'm', value as readonly Fields[])
    case 'policy':
      return policy('Validating', name || 'p', spec)
    case 'mutatingPolicy':
      return policy('Mutating', name || 'p', spec)
    case 'binding':
      return binding('Validating', name || 'b', spec)
    case 'mutatingBinding':
      return binding('Mutating', name || 'b', spec)
    default:
      return document as unknown as KubeObject
  }
}

export function parseObjects(yaml: string): readonly KubeObject[] {
  return parseAllDocuments(yaml).map(document => {
    const value = 'toJS' in document ? document.toJS() : null
    return expandShorthand(value as Fields)
  })
}

const certificate = {
  subject: 'CN=acme-ca',
  issuer: 'CN=acme-ca',
  notBefore: now - 100 * day,
  notAfter: now + 1000 * day,
  isCertificateAuthority: true,
  names: [],
  serial: '01',
  fingerprint: 'AA',
}

const bundles: Readonly<Record<string, CertificateBundle>> = {
  good: { certificates: [certificate], invalidCount: 0, failure: '' },
  expired: { certificates: [{ ...certificate, notAfter: now - day }], invalidCount: 0, failure: '' },
  soon: { certificates: [{ ...certificate, notAfter: now + 3 * day }], invalidCount: 0, failure: '' },
  future: { certificates: [{ ...certificate, notBefore: now + day }], invalidCount: 0, failure: '' },
  leaf: {
    certificates: [{ ...certificate, isCertificateAuthority: false, issuer: 'CN=other' }],
    invalidCount: 0,
    failure: '',
  },
  garbage: { certificates: [], invalidCount: 0, failure: 'notBase64' },
}

export interface ClusterOverrides {
  readonly serving?: ServingCertificate
  readonly metrics?: Counts
  readonly sampleRuns?: readonly SampleRun[]
  readonly endpoints?: readonly boolean[]
}

export function createSources(yaml: string, overrides: ClusterOverrides = {}): FindingSources {
  const objects = parseObjects(yaml)
  const byKind = (kind: string) => loadedList(...objects.filter(object => object.kind === kind))
  const { endpoints = [true, true] } = overrides
  const services = [service('acme', 'hook'), ...objects.filter(object => object.kind === 'Service')]
  const inNamespace = (list: readonly KubeObject[], name: string) =>
    loadedList(...list.filter(object => object.metadata.namespace === name))
  const namespaces = [
    namespace('acme', { webhook: 'yes' }),
    namespace('kube-system'),
    namespace('kube-node-lease'),
    namespace('shop', { team: 'shop' }),
  ]
  return {
    configurations: {
      mutating: byKind('MutatingWebhookConfiguration'),
      validating: byKind('ValidatingWebhookConfiguration'),
    },
    policies: {
      validating: byKind('ValidatingAdmissionPolicy'),
      mutating: byKind('MutatingAdmissionPolicy'),
    },
    bindings: {
      validating: byKind('ValidatingAdmissionPolicyBinding'),
      mutating: byKind('MutatingAdmissionPolicyBinding'),
    },
    namespaces: loadedList(...namespaces),
    servedApis: { resources, failedGroups: new Set() },
    services: name => inNamespace(services, name),
    slices: name =>
      inNamespace(endpoints.length === 0 ? [] : [endpointSlice('acme', 'hook', endpoints)], name),
    parameters: ({ resource }) => byKind(resource.kind),
    decodeCaBundle: text => bundles[text] ?? { certificates: [], invalidCount: 0, failure: 'notPem' },
    now,
    minor: 36,
    crds: byKind('CustomResourceDefinition'),
    apiServices: byKind('APIService'),
    engines: readEngines(createEngineTestCluster(objects)),
    expressions: new ExpressionCache(),
    sampleRuns: overrides.sampleRuns ?? [],
    getServingCertificate: () => overrides.serving ?? { state: 'unknown', reason: 'not checked' },
    calls: overrides.metrics && {
      events: new Map(),
      getEvidence: () => ({
        observations: [{ source: 'metrics', from: now - 1, at: now, counts: overrides.metrics ?? {} }],
        changedAt: 0,
        isChangeObserved: false,
      }),
    },
  }
}

export function getFindings(yaml: string, overrides: ClusterOverrides = {}): readonly Finding[] {
  const sources = createSources(yaml, overrides)
  return runChecks({ ...sources, outdatedCopies: findOutdatedCopies(sources, sources.engines) }).findings
}

export function servingCertificate(
  overrides: object,
  errors: Extract<ServingCertificate, { state: 'known' }>['errors'] = [],
) {
  return {
    state: 'known',
    certificate: { ...certificate, ...overrides },
    source: {
      kind: 'Secret',
      ref: { resource: { group: '', version: 'v1', resource: 'secrets' }, namespace: 'acme', name: 'tls' },
    },
    foundBy: 'Mounted by Pod hook-0.',
    errors,
  } as const satisfies ServingCertificate
}

/** Returns a bound mutating policy that sets the given fields. */
export function mutatingPolicyYaml(policy: string, binding: string, fields: string): string {
  return `mutatingPolicy: {objectName: ${policy}, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{${fields}}'}}]}\n---\nmutatingBinding: {objectName: ${binding}, policyName: ${policy}}`
}

export interface Example {
  readonly failing: string
  readonly passing: string
  readonly failingState?: ClusterOverrides
  readonly passingState?: ClusterOverrides
}
