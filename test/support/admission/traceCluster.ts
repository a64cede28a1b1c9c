import type {
  ClusterState,
  SchemaLookup,
  TraceRequest,
  TraceStep,
  WebhookCall,
  WebhookResponse,
} from '#shared/apiserver/request/types.ts'
import type { JsonObject, KubeObject, ObjectListState, ResourceInfo } from '#shared/kube/index.ts'
import type { AuthorizationLookup } from '#shared/rbac/request.ts'

export interface ClusterOptions {
  readonly objects?: readonly KubeObject[]
  /** Load states by kind, which override `objects`. */
  readonly lists?: Readonly<Record<string, ObjectListState>>
  readonly schema?: (kind: TraceRequest['kind']) => SchemaLookup
  readonly authorize?: AuthorizationLookup
  /** By webhook name. Webhooks that are not listed have an unknown response. */
  readonly responses?: Readonly<Record<string, WebhookResponse>>
  readonly served?: readonly ResourceInfo[]
  /** Records webhook calls. */
  readonly calls?: WebhookCall[]
  readonly mayLackCrds?: boolean
}

export function resourceInfo(
  apiVersion: string,
  resource: string,
  kind: string,
  { namespaced = true, subresources = [] as readonly (readonly [string, string])[] } = {},
): ResourceInfo {
  const [group = '', version = ''] = String(apiVersion).includes('/')
    ? apiVersion.split('/')
    : ['', apiVersion]
  return {
    group,
    version,
    resource,
    kind,
    namespaced,
    singular: kind.toLowerCase(),
    shortNames: [],
    categories: [],
    verbs: ['get', 'list', 'watch'],
    preferred: true,
    subresources: subresources.map(([name, subresourceKind]) => ({
      name,
      kind: subresourceKind,
      verbs: ['update'],
    })),
  }
}

export const servedResources: readonly ResourceInfo[] = [
  resourceInfo('v1', 'configmaps', 'ConfigMap'),
  resourceInfo('v1', 'namespaces', 'Namespace', {
    namespaced: false,
    subresources: [['finalize', 'Namespace']],
  }),
  resourceInfo('v1', 'pods', 'Pod', {
    subresources: [
      ['exec', 'PodExecOptions'],
      ['status', 'Pod'],
    ],
  }),
  resourceInfo('v1', 'events', 'Event'),
  resourceInfo('events.k8s.io/v1', 'events', 'Event'),
  resourceInfo('apps/v1', 'deployments', 'Deployment', {
    subresources: [
      ['scale', 'Scale'],
      ['status', 'Deployment'],
    ],
  }),
  resourceInfo('apps/v1', 'daemonsets', 'DaemonSet'),
  resourceInfo('autoscaling/v2', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler'),
  resourceInfo('autoscaling/v1', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler'),
  resourceInfo('rbac.authorization.k8s.io/v1', 'clusterroles', 'ClusterRole', { namespaced: false }),
  resourceInfo('example.com/v2', 'things', 'Thing'),
  resourceInfo('example.com/v1', 'limits', 'Limit', { namespaced: false }),
]

export function createClusterState(options: ClusterOptions = {}): ClusterState {
  const { objects = [], responses = {}, calls = [] } = options
  const byKind = Map.groupBy(objects, ({ kind }) => kind)
  return {
    minor: 36,
    now: 0,
    servedApis: {
      resources: options.served ?? servedResources,
      failedGroups: new Set(['broken.example.com']),
      ...(options.mayLackCrds === undefined ? {} : { mayLackCrds: options.mayLackCrds }),
    },
    objects: ({ kind, namespace, name }) =>
      options.lists?.[kind] ?? {
        state: 'known',
        staleSince: null,
        items: (byKind.get(kind) ?? []).filter(
          item =>
            (namespace === '' || (item.metadata.namespace ?? '') === namespace) &&
            (name === '' || item.metadata.name === name),
        ),
      },
    schema: options.schema ?? (() => permissiveSchema),
    authorize: options.authorize ?? (() => ({ decision: 'allow', reason: '' })),
    webhookResponse: call => {
      calls.push(call)
      return Object.hasOwn(responses, call.webhook) ? (responses[call.webhook] ?? null) : null
    },
  }
}

/** A schema that accepts any object. */
export const permissiveSchema: SchemaLookup = {
  state: 'known',
  root: 'any',
  schemas: { any: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
}

export const toJsonObject = (value: unknown): JsonObject => value as JsonObject

export const namespaceNamed = (name: string, labels: Record<string, string> = {}): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels: { 'kubernetes.io/metadata.name': name, ...labels } },
})

/** Defaults to creating a ConfigMap in namespace shop. */
export function createRequest(overrides: Partial<TraceRequest> = {}): TraceRequest {
  return {
    operation: 'CREATE',
    verb: 'create',
    resource: { group: '', version: 'v1', resource: 'configmaps' },
    kind: { group: '', version: 'v1', kind: 'ConfigMap' },
    subresource: '',
    namespace: 'shop',
    name: 'a',
    object: toJsonObject({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'a', namespace: 'shop', labels: { app: 'x' } },
      data: { a: '1' },
    }),
    oldObject: null,
    options: null,
    user: { username: 'ada', groups: ['system:authenticated'] },
    dryRun: false,
    isObjectKnown: true,
    ...overrides,
  }
}

export const rule = (overrides: object = {}): object => ({
  operations: ['*'],
  apiGroups: [''],
  apiVersions: ['v1'],
  resources: ['configmaps'],
  ...overrides,
})

const admissionApiVersion = 'admissionregistration.k8s.io/v1'

export function webhooks(
  kind: 'Mutating' | 'Validating',
  name: string,
  ...hooks: readonly object[]
): KubeObject {
  const common = {
    rules: [rule()],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    clientConfig: { url: 'https://x.example.com/' },
  }
  const entries = hooks.map((hook, index) => ({ name: `h${index}.${name}.example.com`, ...common, ...hook }))
  return {
    apiVersion: admissionApiVersion,
    kind: `${kind}WebhookConfiguration`,
    metadata: { name },
    webhooks: entries,
  }
}

export const policy = (name: string, spec: object = {}): KubeObject => ({
  apiVersion: admissionApiVersion,
  kind: 'ValidatingAdmissionPolicy',
  metadata: { name },
  spec: { matchConstraints: { resourceRules: [rule()] }, ...spec },
})

export const binding = (policyName: string, spec: object = {}, name = `${policyName}-b`): KubeObject => ({
  apiVersion: admissionApiVersion,
  kind: 'ValidatingAdmissionPolicyBinding',
  metadata: { name },
  spec: { policyName, validationActions: ['Deny'], ...spec },
})

export const mutatingPolicy = (name: string, expression: string, spec: object = {}): KubeObject => ({
  apiVersion: admissionApiVersion,
  kind: 'MutatingAdmissionPolicy',
  metadata: { name },
  spec: {
    matchConstraints: { resourceRules: [rule()] },
    reinvocationPolicy: 'Never',
    mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression } }],
    ...spec,
  },
})

export const mutatingBinding = (policyName: string, spec: object = {}): KubeObject => ({
  apiVersion: admissionApiVersion,
  kind: 'MutatingAdmissionPolicyBinding',
  metadata: { name: `${policyName}-b` },
  spec: { policyName, ...spec },
})

/** Summarizes the steps of a phase as `name outcome`. */
export const outcomes = (steps: readonly TraceStep[], phase: TraceStep['phase']): readonly string[] =>
  steps.filter(step => step.phase === phase).map(step => `${step.webhook ?? step.name} ${step.outcome}`)
