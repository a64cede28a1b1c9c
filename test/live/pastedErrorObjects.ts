/** The policies, webhooks and limits that produce the errors in pastedErrors.test.ts. */
import type { Webhook } from '../cluster/harness/index.ts'

const apiVersion = 'admissionregistration.k8s.io/v1'
const rule = (group: string, resource: string, ...operations: readonly string[]) => ({
  apiGroups: [group],
  apiVersions: ['v1'],
  operations,
  resources: [resource],
})
const inNamespace = (name: string) => ({
  namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
})
const configMapRule = rule('', 'configmaps', 'CREATE', 'UPDATE')
const hasKey = (key: string): string => `has(object.data) && '${key}' in object.data`
const missingKey = (key: string): string => `!(${hasKey(key)})`
const onlyWithKey = (key: string) => [{ name: key, expression: hasKey(key) }]

function policy(
  type: 'Validating' | 'Mutating',
  name: string,
  resourceRule: object,
  spec: object,
  bindings: Readonly<Record<string, object>> = { [name]: inNamespace('rules') },
  bindingSpec: object = {},
): readonly object[] {
  const isValidating = type === 'Validating'
  return [
    {
      apiVersion,
      kind: `${type}AdmissionPolicy`,
      metadata: { name },
      spec: {
        matchConstraints: { resourceRules: [resourceRule] },
        ...(isValidating ? {} : { reinvocationPolicy: 'Never' }),
        ...spec,
      },
    },
    ...Object.entries(bindings).map(([binding, matchResources]) => ({
      apiVersion,
      kind: `${type}AdmissionPolicyBinding`,
      metadata: { name: binding },
      spec: {
        policyName: name,
        matchResources,
        ...(isValidating ? { validationActions: ['Deny'] } : {}),
        ...bindingSpec,
      },
    })),
  ]
}

const patch = (expression: string) => ({ patchType: 'JSONPatch', jsonPatch: { expression } })
const alwaysDeny = [{ expression: 'false', message: 'not allowed here' }]

const policies: readonly object[] = [
  ...policy(
    'Validating',
    'keys',
    configMapRule,
    {
      validations: [
        { expression: missingKey('short'), message: 'this key is reserved' },
        { expression: missingKey('long'), message: 'this key is reserved for "platform" & <admins>' },
        { expression: missingKey('bare') },
        {
          expression: missingKey('joined'),
          messageExpression: `'ConfigMap ' + object.metadata.name + ' has a joined key'`,
        },
        {
          expression: missingKey('format'),
          messageExpression: `'%s has %d keys'.format([object.metadata.name, size(object.data)])`,
          reason: 'Forbidden',
        },
        { expression: `${missingKey('crash')} ||\n  object.data.absent == 'x'`, message: 'never shown' },
        { expression: missingKey('twin-a'), message: 'ask the platform team' },
        { expression: missingKey('twin-b'), message: 'ask the platform team' },
        {
          expression: missingKey('fallback'),
          message: 'the fallback message',
          messageExpression: `'value ' + object.data.absent`,
        },
      ],
    },
    { 'keys-rules': inNamespace('rules'), 'keys-other': inNamespace('other') },
  ),
  ...policy('Validating', 'condition', configMapRule, {
    matchConditions: [
      ...onlyWithKey('condition'),
      { name: 'broken', expression: `object.data.absent == 'x'` },
    ],
    validations: alwaysDeny,
  }),
  ...policy(
    'Validating',
    'advice',
    configMapRule,
    { matchConditions: onlyWithKey('advice'), validations: alwaysDeny },
    undefined,
    { validationActions: ['Warn'] },
  ),
  ...policy(
    'Validating',
    'params',
    rule('', 'secrets', 'CREATE'),
    { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' }, validations: alwaysDeny },
    { 'params-missing': inNamespace('other') },
    { paramRef: { name: 'absent', namespace: 'other', parameterNotFoundAction: 'Deny' } },
  ),
  ...policy('Validating', 'keep', rule('', 'configmaps', 'DELETE'), { validations: alwaysDeny }),
  ...policy('Validating', 'no-exec', rule('', 'pods/exec', 'CONNECT'), { validations: alwaysDeny }),
  ...policy('Validating', 'replicas', rule('apps', 'deployments', 'CREATE', 'UPDATE'), {
    validations: [
      { expression: 'object.spec.replicas != 7', message: 'seven replicas are not allowed' },
      {
        expression: 'object.spec.replicas <= 5',
        messageExpression: `'at most 5 replicas, not ' + string(object.spec.replicas)`,
      },
    ],
  }),
  ...policy('Validating', 'images', rule('', 'pods', 'CREATE'), {
    validations: [
      { expression: `object.spec.containers.all(c, c.image.contains(':'))`, message: 'images need a tag' },
      {
        expression: `object.spec.containers.all(c, !c.image.endsWith(':latest'))`,
        message: 'the tag latest is not allowed',
      },
    ],
  }),
  ...policy('Mutating', 'mutate-error', configMapRule, {
    matchConditions: onlyWithKey('mutate-error'),
    mutations: [
      patch(`[JSONPatch{op: 'add', path: '/data/a', value: 'a'}]`),
      patch(`[JSONPatch{op: 'add', path: '/data/b', value: object.data.absent}]`),
    ],
  }),
  ...policy('Mutating', 'mutate-patch', configMapRule, {
    matchConditions: onlyWithKey('mutate-patch'),
    mutations: [
      { patchType: 'ApplyConfiguration', applyConfiguration: { expression: `Object{data: {'a': 'a'}}` } },
      patch(`[JSONPatch{op: 'remove', path: '/data/absent'}]`),
    ],
  }),
]

function webhooks(server: Webhook): readonly object[] {
  const hook = (key: string, path: string) => ({
    name: `${key}.example.com`,
    clientConfig: server.clientConfig(path),
    rules: [configMapRule],
    matchConditions: onlyWithKey(key),
    sideEffects: 'None',
    timeoutSeconds: 1,
    admissionReviewVersions: ['v1'],
    ...inNamespace('rules'),
  })
  return [
    {
      apiVersion,
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'checks' },
      webhooks: [hook('deny', '/deny'), hook('error', '/error'), hook('slow', '/slow-5s')],
    },
    {
      apiVersion,
      kind: 'MutatingWebhookConfiguration',
      metadata: { name: 'changes' },
      webhooks: [hook('invalid', '/invalid')],
    },
  ]
}

const coreObject = (kind: string, namespace: string, name: string, spec: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { namespace, name },
  spec,
})
const enforceLabel = 'pod-security.kubernetes.io/enforce'
const namespaceLabels = {
  rules: {},
  other: {},
  full: {},
  sized: {},
  limits: {},
  strict: { [enforceLabel]: 'restricted' },
  'base-a': { [enforceLabel]: 'baseline' },
  'base-b': { [enforceLabel]: 'baseline' },
}

export const namespaces: readonly string[] = Object.keys(namespaceLabels)

export function pastedErrorObjects(server: Webhook): readonly object[] {
  return [
    ...Object.entries(namespaceLabels).map(([name, labels]) => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name, labels },
    })),
    coreObject('ResourceQuota', 'full', 'compute', { hard: { pods: '0' } }),
    coreObject('ResourceQuota', 'sized', 'compute', { hard: { pods: '9' } }),
    coreObject('ResourceQuota', 'sized', 'memory', { hard: { 'requests.memory': '1Gi' } }),
    coreObject('LimitRange', 'limits', 'cpu', { limits: [{ type: 'Container', max: { cpu: '1' } }] }),
    coreObject('LimitRange', 'limits', 'memory', {
      limits: [{ type: 'Container', min: { memory: '64Mi' } }],
    }),
    coreObject('LimitRange', 'other', 'ratio', {
      limits: [{ type: 'Container', maxLimitRequestRatio: { cpu: '2' } }],
    }),
    ...policies,
    ...webhooks(server),
  ]
}
