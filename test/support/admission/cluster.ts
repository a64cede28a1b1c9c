import type { KubeObject, ObjectListState, ResourceInfo } from '#shared/kube/index.ts'

/** Builders for the cluster objects and lookup results used in admission tests. */
export function loadedList(...items: readonly KubeObject[]): ObjectListState {
  return { state: 'known', items, staleSince: null }
}

export const forbiddenList: ObjectListState = {
  state: 'unreadable',
  error: { kind: 'denied', message: 'No permission to list services in namespace shop.', status: 403 },
}

export function namespace(name: string, labels: Record<string, string> = {}): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels: { 'kubernetes.io/metadata.name': name, ...labels } },
  }
}

function resourceInfo(
  group: string,
  version: string,
  resource: string,
  name: string,
  namespaced = true,
  subresources: readonly string[] = [],
): ResourceInfo {
  return {
    group,
    version,
    resource,
    kind: name,
    singular: name.toLowerCase(),
    shortNames: [],
    categories: [],
    namespaced,
    verbs: ['get', 'list', 'watch'],
    preferred: true,
    subresources: subresources.map(subresource => ({ name: subresource, kind: name, verbs: ['update'] })),
  }
}

export const servedApis = {
  resources: [
    resourceInfo('', 'v1', 'pods', 'Pod', true, ['exec', 'status', 'ephemeralcontainers']),
    resourceInfo('', 'v1', 'configmaps', 'ConfigMap'),
    resourceInfo('', 'v1', 'namespaces', 'Namespace', false),
    resourceInfo('apps', 'v1', 'deployments', 'Deployment', true, ['scale', 'status']),
    resourceInfo('rbac.authorization.k8s.io', 'v1', 'clusterroles', 'ClusterRole', false),
    resourceInfo('example.com', 'v1', 'limits', 'Limit', false),
  ],
  failedGroups: new Set(['broken.example.com']),
}

const admissionApiVersion = 'admissionregistration.k8s.io/v1'
const podRule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }

export function policy(name: string, spec: object = {}, overrides: object = {}): KubeObject {
  return {
    apiVersion: admissionApiVersion,
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name, generation: 1 },
    spec: { matchConstraints: { resourceRules: [podRule] }, validations: [{ expression: 'true' }], ...spec },
    ...overrides,
  }
}

export function binding(name: string, policyName: string, spec: object = {}): KubeObject {
  return {
    apiVersion: admissionApiVersion,
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name },
    spec: { policyName, validationActions: ['Deny'], ...spec },
  }
}

export function webhooks(phase: 'Mutating' | 'Validating', name: string, ...list: object[]): KubeObject {
  const defaults = {
    rules: [podRule],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    clientConfig: { service: { namespace: 'acme', name: 'hook', port: 443 }, caBundle: 'good' },
  }
  return {
    apiVersion: admissionApiVersion,
    kind: `${phase}WebhookConfiguration`,
    metadata: { name },
    webhooks: list.map(entry => ({ ...defaults, ...entry })),
  }
}

export function service(ns: string, name: string, spec: object = {}): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: ns },
    spec: { selector: { app: name }, ports: [{ name: 'https', port: 443, targetPort: 8443 }], ...spec },
  }
}

export function endpointSlice(
  ns: string,
  serviceName: string,
  ready: readonly boolean[],
  name = `${serviceName}-x1`,
): KubeObject {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name, namespace: ns, labels: { 'kubernetes.io/service-name': serviceName } },
    endpoints: ready.map((isReady, index) => ({
      addresses: [`10.0.0.${index}`],
      conditions: { ready: isReady },
      targetRef: { kind: 'Pod', namespace: ns, name: `${serviceName}-${index}` },
    })),
  }
}
