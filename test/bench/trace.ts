import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { type KubeObject, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import { percentile, report } from './figures.ts'

const apiVersion = 'admissionregistration.k8s.io/v1'
const generate = <T>(count: number, make: (n: number) => T): T[] =>
  Array.from({ length: count }, (_, n) => make(n))

const rule = {
  operations: ['CREATE', 'UPDATE'],
  apiGroups: [''],
  apiVersions: ['v1'],
  resources: ['configmaps'],
}
const meta = (name: string) => ({ name, uid: name, resourceVersion: '1' })

/** Half of the webhooks match the object, and a quarter of those use a match condition. */
const webhooks = (kind: 'Mutating' | 'Validating'): readonly KubeObject[] =>
  generate(20, n => ({
    apiVersion,
    kind: `${kind}WebhookConfiguration`,
    metadata: meta(`${kind}-${n}`),
    webhooks: generate(5, index => ({
      name: `w${index}.c${n}.example.com`,
      rules: [{ ...rule, resources: index % 2 === 0 ? ['*'] : ['pods', 'deployments'] }],
      namespaceSelector: { matchExpressions: [{ key: 'skip', operator: 'DoesNotExist' }] },
      objectSelector: index === 4 ? { matchLabels: { app: 'other' } } : {},
      ...(index === 0 ? { matchConditions: [{ name: 'c', expression: "object.metadata.name != 'x'" }] } : {}),
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      clientConfig: { url: 'https://w.example.com/' },
    })),
  }))

const policies: readonly KubeObject[] = generate(50, n => [
  {
    apiVersion,
    kind: 'ValidatingAdmissionPolicy',
    metadata: meta(`p${n}`),
    spec: {
      matchConstraints: { resourceRules: [{ ...rule, resources: n % 2 === 0 ? ['configmaps'] : ['pods'] }] },
      variables: [{ name: 'labels', expression: 'object.metadata.?labels.orValue({})' }],
      matchConditions: [{ name: 'not-system', expression: "request.namespace != 'kube-system'" }],
      validations: [
        {
          expression: `size(object.data) < ${n + 10}`,
          messageExpression: "'too many: ' + string(size(object.data))",
        },
        { expression: "variables.labels.all(key, key.size() < 63) && 'app' in variables.labels" },
      ],
    },
  },
  {
    apiVersion,
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: meta(`p${n}-b`),
    spec: { policyName: `p${n}`, validationActions: ['Deny'] },
  },
]).flat()

const objects: readonly KubeObject[] = [
  ...webhooks('Mutating'),
  ...webhooks('Validating'),
  ...policies,
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop', labels: { team: 'web' } } },
]

const resources: readonly ResourceInfo[] = generate(150, n => ({
  group: n === 0 ? '' : `g${n % 12}.example.com`,
  version: 'v1',
  singular: '',
  shortNames: [],
  categories: [],
  resource: n === 0 ? 'configmaps' : `things${n}`,
  kind: n === 0 ? 'ConfigMap' : `Thing${n}`,
  namespaced: true,
  verbs: [],
  preferred: true,
  subresources: [],
}))

const validations = (object: string, n: number): readonly object[] => [
  { expression: `size(${object}.data) < ${n + 10}`, message: 'Too many keys.' },
  { expression: `${object}.metadata.labels.all(key, key.size() < 63) && 'app' in ${object}.metadata.labels` },
]

const engineWebhook = (configuration: string, name: string, path: string): KubeObject => ({
  apiVersion,
  kind: 'ValidatingWebhookConfiguration',
  metadata: meta(configuration),
  webhooks: [
    {
      name,
      rules: [rule],
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      clientConfig: { url: `https://w.example.com${path}` },
    },
  ],
})

const kyvernoConfigurationName = 'kyverno-resource-validating-webhook-cfg'

/** 50 native policies, of which half match, and 250 engine policies that all match. */
const mixedPolicyObjects: readonly KubeObject[] = [
  ...objects.filter(({ webhooks }) => webhooks === undefined),
  engineWebhook(
    kyvernoConfigurationName,
    'vpol.validate.kyverno.svc-fail',
    `/vpol/${generate(100, n => `v${n}`).join('/')}`,
  ),
  engineWebhook(`${kyvernoConfigurationName}-legacy`, 'validate.kyverno.svc-fail', '/validate/fail'),
  engineWebhook('gatekeeper', 'validation.gatekeeper.sh', '/v1/admit'),
  ...generate(100, n => ({
    apiVersion: 'policies.kyverno.io/v1',
    kind: 'ValidatingPolicy',
    metadata: meta(`v${n}`),
    spec: { matchConstraints: { resourceRules: [rule] }, validations: validations('object', n) },
  })),
  ...generate(50, n => ({
    apiVersion: 'kyverno.io/v1',
    kind: 'ClusterPolicy',
    metadata: meta(`c${n}`),
    spec: {
      rules: [
        {
          name: 'check',
          match: { any: [{ resources: { kinds: ['ConfigMap'] } }] },
          validate: { failureAction: 'Enforce', cel: { expressions: validations('object', n) } },
        },
      ],
    },
  })),
  ...generate(100, n => {
    const source = { validations: validations('variables.anyObject', n) }
    const targets = [{ code: [{ engine: 'K8sNativeValidation', source }] }]
    const spec = { crd: { spec: { names: { kind: `T${n}` } } }, targets }
    return [
      {
        apiVersion: 'templates.gatekeeper.sh/v1',
        kind: 'ConstraintTemplate',
        metadata: meta(`t${n}`),
        spec,
      },
      { apiVersion: 'constraints.gatekeeper.sh/v1', kind: `T${n}`, metadata: meta(`t${n}`), spec: {} },
    ]
  }).flat(),
]

function createCluster(items: readonly KubeObject[]): ClusterState {
  const byKind = Map.groupBy(items, object => object.kind)
  const engineKinds = [...byKind].flatMap(([kind, [first]]) =>
    first && /kyverno|gatekeeper/.test(first.apiVersion)
      ? resources
          .slice(1, 2)
          .map(info => ({ ...info, ...parseApiVersion(first.apiVersion), kind, resource: kind }))
      : [],
  )
  return {
    minor: 36,
    now: 0,
    servedApis: { resources: [...resources, ...engineKinds], failedGroups: new Set() },
    objects: ({ kind, name }) => ({
      state: 'known',
      staleSince: null,
      items: (byKind.get(kind) ?? []).filter(item => name === '' || item.metadata.name === name),
    }),
    schema: () => ({ state: 'none' }),
    authorize: () => ({ decision: 'allow', reason: '' }),
    webhookResponse: () => ({ type: 'responded', allowed: true }),
  }
}

const request: TraceRequest = {
  operation: 'CREATE',
  verb: 'create',
  subresource: '',
  namespace: 'shop',
  name: 'a',
  resource: { group: '', version: 'v1', resource: 'configmaps' },
  kind: { group: '', version: 'v1', kind: 'ConfigMap' },
  object: {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'a', namespace: 'shop', labels: { app: 'web' } },
    data: Object.fromEntries(generate(8, n => [`key${n}`, 'value'])),
  },
  oldObject: null,
  options: null,
  user: { username: 'ada', groups: ['system:authenticated'] },
  dryRun: false,
  isObjectKnown: true,
}

/** Times tracing one object against 200 webhooks and 50 policies, and against 300 mixed CEL policies. */
export async function benchTrace(): Promise<void> {
  measure('admission.trace.200x50', createCluster(objects), 0)
  measure('admission.trace.300mixed', createCluster(mixedPolicyObjects), 250)
}

function measure(id: string, cluster: ClusterState, engineRuleCount: number): void {
  const policyCache = new PolicyCache()
  const start = performance.now()
  const { steps } = traceRequest(request, cluster, { policyCache })
  report(`${id}.cold`, performance.now() - start, 'ms')
  const passedSteps = steps
    .flatMap(({ children = [] }) => children)
    .filter(({ outcome }) => outcome === 'passed')
  if (passedSteps.length !== engineRuleCount)
    throw new Error(`${passedSteps.length} of ${engineRuleCount} engine rules passed.`)
  const times: number[] = []
  for (let round = 0; round < 60; round++) {
    const before = performance.now()
    traceRequest(request, cluster, { policyCache })
    if (round >= 20) times.push(performance.now() - before)
  }
  report(id, percentile(times, 0.5), 'ms', '50')
}
