import type { KubeObject } from '#shared/kube/index.ts'
import type { Random } from './random.ts'

type Fields = Readonly<Record<string, unknown>>

const apiVersion = 'admissionregistration.k8s.io/v1'

/** Generates an admission object for a dry run, with zero to two corruptions applied. */
export function generateAdmissionObject(
  random: Random,
  name: string,
): { readonly resource: string; readonly object: KubeObject } {
  const [resource, kind, make, corruptions] = random.pick(templates)
  let fields = make(name)
  for (let remaining = random.pick([0, 1, 1, 1, 2]); remaining > 0; remaining--)
    fields = random.pick(corruptions)(fields, random)
  return { resource, object: { apiVersion, kind, metadata: { name }, ...fields } }
}

type Corruption = (fields: Fields, random: Random) => Fields

/** Returns a copy with `value` set at `path`. Undefined deletes the field. */
function setIn(fields: Fields, path: readonly (string | number)[], value: unknown): Fields {
  const [first, ...rest] = path
  if (first === undefined) return fields
  const copy = Array.isArray(fields) ? [...fields] : { ...fields }
  const child = (copy as Record<string | number, unknown>)[first]
  const updated = rest.length === 0 ? value : setIn((child ?? {}) as Fields, rest, value)
  if (updated === undefined) delete (copy as Record<string | number, unknown>)[first]
  else (copy as Record<string | number, unknown>)[first] = updated
  return copy as Fields
}

/** Creates a corruption that sets `path` to one of `values`. */
const setOneOf =
  (path: readonly (string | number)[], ...values: readonly unknown[]): Corruption =>
  (fields, random) =>
    setIn(fields, path, random.pick(values.map(value => ({ value }))).value)

const rule: Fields = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE'],
  resources: ['configmaps'],
}

const ruleCorruptions = (path: readonly (string | number)[]): readonly Corruption[] => [
  setOneOf([...path, 'operations'], [], ['CREATE', '*'], ['create'], ['CREATE', 'CREATE']),
  setOneOf([...path, 'apiGroups'], [], ['', '*'], ['*', 'apps']),
  setOneOf([...path, 'apiVersions'], [], ['v1', ''], ['*', 'v1']),
  setOneOf(
    [...path, 'resources'],
    [],
    ['*', 'pods'],
    ['pods/*', 'pods/log'],
    ['*/scale', 'a/scale'],
    ['*/*', 'x'],
    [''],
  ),
  setOneOf([...path, 'scope'], 'Unsupported', 'Cluster'),
]

const selectorCorruptions = (path: readonly (string | number)[]): readonly Corruption[] =>
  ['namespaceSelector', 'objectSelector'].map(name =>
    setOneOf(
      [...path, name],
      { matchLabels: { 'a/b/c': 'x' } },
      { matchLabels: { a: 'not valid!' } },
      { matchExpressions: [{ key: 'a', operator: 'In' }] },
      { matchExpressions: [{ key: 'a', operator: 'Exists', values: ['x'] }] },
      { matchExpressions: [{ key: 'a', operator: 'Unsupported', values: ['x'] }] },
      { matchExpressions: [{ key: '', operator: 'NotIn', values: ['x', '-'] }] },
    ),
  )

const conditionCorruptions = (path: readonly (string | number)[]): readonly Corruption[] => [
  setOneOf(
    [...path, 'matchConditions'],
    [{ name: 'a', expression: 'object.x' }],
    [{ name: 'a', expression: 'params.x == 1' }],
    [{ name: 'a', expression: '' }],
    [{ name: '', expression: 'true' }],
    [{ name: 'not a name', expression: 'true' }],
    [{ name: 'a', expression: "'x'" }],
    [
      { name: 'a', expression: 'true' },
      { name: 'a', expression: ' undeclared(1)' },
    ],
  ),
]

const webhookCorruptions: readonly Corruption[] = [
  ...ruleCorruptions(['webhooks', 0, 'rules', 0]),
  ...selectorCorruptions(['webhooks', 0]),
  ...conditionCorruptions(['webhooks', 0]),
  setOneOf(['webhooks', 0, 'name'], 'short', 'two.parts', 'Capital.example.com', 'b.example.com', ''),
  setOneOf(['webhooks', 0, 'sideEffects'], 'Some', 'Unknown', 'Unsupported', undefined),
  setOneOf(['webhooks', 0, 'timeoutSeconds'], 0, 31, -1, 30),
  setOneOf(['webhooks', 0, 'failurePolicy'], 'Unsupported', 'Ignore'),
  setOneOf(['webhooks', 0, 'matchPolicy'], 'Unsupported', 'Exact'),
  setOneOf(['webhooks', 0, 'reinvocationPolicy'], 'Always', 'IfNeeded'),
  setOneOf(
    ['webhooks', 0, 'admissionReviewVersions'],
    [],
    ['v2'],
    ['v1', 'v1'],
    ['v2', 'v1beta1'],
    ['1x', 'v1'],
  ),
  setOneOf(
    ['webhooks', 0, 'clientConfig'],
    ...['http://x.example.com', 'https://', 'https://u@x/y', 'https://x/#f', 'https://x/?q=1', 'x'].map(
      url => ({ url }),
    ),
    { service: { name: 'a', namespace: 'b' } },
    { service: { namespace: 'b' } },
    { service: { name: 'a' } },
    { service: { name: 'a', namespace: 'b', port: 0 } },
    { service: { name: 'a', namespace: 'b', port: 70000 } },
    { service: { name: 'a', namespace: 'b', path: 'no/slash' } },
    { service: { name: 'a', namespace: 'b', path: '/a//b' } },
    { service: { name: 'a', namespace: 'b', path: '/A_b/' } },
    {},
  ),
]

const webhooks = (name: string): Fields => ({
  webhooks: ['a', 'b'].map(prefix => ({
    name: `${prefix}.example.com`,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { url: 'https://127.0.0.1:1/' },
    rules: [rule],
    namespaceSelector: { matchLabels: { owner: name } },
  })),
})

const policyCorruptions: readonly Corruption[] = [
  ...ruleCorruptions(['spec', 'matchConstraints', 'resourceRules', 0]),
  ...selectorCorruptions(['spec', 'matchConstraints']),
  ...conditionCorruptions(['spec']),
  setOneOf(['spec', 'matchConstraints', 'resourceRules', 0, 'resourceNames'], ['a', 'a'], ['a/b'], ['..']),
  setOneOf(['spec', 'matchConstraints', 'resourceRules'], [], undefined),
  setOneOf(['spec', 'matchConstraints'], undefined),
  setOneOf(['spec', 'failurePolicy'], 'Unsupported', 'Ignore'),
  setOneOf(['spec', 'matchConstraints', 'matchPolicy'], 'Unsupported'),
  setOneOf(
    ['spec', 'paramKind'],
    { apiVersion: 'v1', kind: 'ConfigMap' },
    { apiVersion: 'a/b/c', kind: 'X' },
    { apiVersion: 'UPPER.example.com/v1', kind: 'X' },
    { apiVersion: 'x.example.com/1v', kind: 'X' },
    { apiVersion: 'x.example.com/', kind: 'X-' },
    { apiVersion: '', kind: '' },
  ),
  setOneOf(
    ['spec', 'variables'],
    [{ name: 'v', expression: 'object.x' }],
    [{ name: 'invalid-identifier', expression: 'true' }],
    [{ name: 'v', expression: 'variables.w' }],
    [{ name: 'v', expression: '' }],
    [{ name: 'in', expression: '1 +' }],
  ),
]

const validatingCorruptions: readonly Corruption[] = [
  ...policyCorruptions,
  setOneOf(
    ['spec', 'validations', 0, 'expression'],
    '',
    ' ',
    'object.x',
    '1',
    'undeclared',
    'params.x == 1',
    'variables.v == 1',
  ),
  setOneOf(['spec', 'validations', 0, 'message'], ' ', 'a\nb', 'valid'),
  setOneOf(
    ['spec', 'validations', 0, 'messageExpression'],
    ' ',
    'object.x',
    '1',
    "'a' + 1",
    "'valid'",
    'authorizer.path',
  ),
  setOneOf(['spec', 'validations', 0, 'reason'], 'Unauthorized', 'Unsupported', 'Forbidden'),
  setOneOf(['spec', 'validations'], [], undefined),
  setOneOf(
    ['spec', 'auditAnnotations'],
    [{ key: 'a', valueExpression: "'x'" }],
    [{ key: 'a b', valueExpression: "'x'" }],
    [{ key: 'a', valueExpression: '' }],
    [{ key: 'a', valueExpression: '1' }],
    [
      { key: 'a', valueExpression: "'x'" },
      { key: 'a', valueExpression: 'null' },
    ],
  ),
]

const mutatingCorruptions: readonly Corruption[] = [
  ...policyCorruptions,
  setOneOf(['spec', 'mutations'], [], undefined),
  setOneOf(['spec', 'reinvocationPolicy'], 'Always', 'IfNeeded', undefined),
  setOneOf(
    ['spec', 'matchConstraints', 'resourceRules', 0, 'operations'],
    ['DELETE'],
    ['UPDATE', 'DELETE'],
    ['*'],
  ),
  setOneOf(['spec', 'mutations', 0, 'patchType'], 'JSONPatch', 'Merge', undefined),
  setOneOf(['spec', 'mutations', 0, 'jsonPatch'], { expression: '[]' }),
  setOneOf(
    ['spec', 'mutations', 0, 'applyConfiguration'],
    ...[
      '',
      'object',
      '1',
      'Object{a: }',
      'Object{spec: Object.spec{x: 1}}',
      'Object{spec: Object.specx{}}',
    ].map(expression => ({ expression })),
    undefined,
  ),
]

const bindingCorruptions: readonly Corruption[] = [
  setOneOf(['spec', 'policyName'], '', 'Not_a_name', undefined),
  setOneOf(
    ['spec', 'paramRef'],
    {},
    { name: 'a' },
    { name: 'a', selector: {}, parameterNotFoundAction: 'Deny' },
    { name: 'a', parameterNotFoundAction: 'Unsupported' },
    { selector: { matchLabels: { 'a b': 'x' } }, parameterNotFoundAction: 'Allow' },
  ),
  setOneOf(
    ['spec', 'matchResources'],
    { resourceRules: [{ ...rule, operations: ['DELETE'] }] },
    { resourceRules: [{}] },
  ),
]

const actionCorruptions: readonly Corruption[] = [
  setOneOf(['spec', 'validationActions'], [], ['Deny', 'Warn'], ['Deny', 'Deny'], ['Unsupported'], undefined),
]

const constraints = { matchConstraints: { resourceRules: [rule] } }

type Template = readonly [
  resource: string,
  kind: string,
  make: (name: string) => Fields,
  corruptions: readonly Corruption[],
]

const templates: readonly Template[] = [
  ['validatingwebhookconfigurations', 'ValidatingWebhookConfiguration', webhooks, webhookCorruptions],
  ['mutatingwebhookconfigurations', 'MutatingWebhookConfiguration', webhooks, webhookCorruptions],
  [
    'validatingadmissionpolicies',
    'ValidatingAdmissionPolicy',
    () => ({ spec: { ...constraints, validations: [{ expression: 'true' }] } }),
    validatingCorruptions,
  ],
  [
    'mutatingadmissionpolicies',
    'MutatingAdmissionPolicy',
    () => ({
      spec: {
        ...constraints,
        reinvocationPolicy: 'Never',
        mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }],
      },
    }),
    mutatingCorruptions,
  ],
  [
    'validatingadmissionpolicybindings',
    'ValidatingAdmissionPolicyBinding',
    () => ({ spec: { policyName: 'none', validationActions: ['Deny'] } }),
    [...bindingCorruptions, ...actionCorruptions],
  ],
  [
    'mutatingadmissionpolicybindings',
    'MutatingAdmissionPolicyBinding',
    () => ({ spec: { policyName: 'none' } }),
    bindingCorruptions,
  ],
]
