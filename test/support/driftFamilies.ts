/**
 * Groups of objects that make one row of the drift matrix each, with edits that have an effect and edits that
 * have none. An edit replaces or removes (`undefined`) the value at a path, which starts with the object's role.
 */
import { gzipSync } from 'node:zlib'
import { minimalCrd } from './minimalCrd.ts'

export type Edits = Readonly<Record<string, unknown>>

export interface Family {
  /** The first object names the row. */
  readonly objects: Readonly<Record<string, unknown>>
  /** The edits, a part of the expected summary, and the kind of the object that the difference must name. */
  readonly real: readonly (readonly [edits: Edits, summary: string, kind: string])[]
  readonly ignored: readonly Edits[]
}

const admission = 'admissionregistration.k8s.io/v1'
const rbac = 'rbac.authorization.k8s.io'
const enforceLabel = 'pod-security.kubernetes.io/enforce'

export const create = (apiVersion: string, kind: string, name: string, content = {}, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name, ...metadata },
  ...content,
})
const namespace = (name: string, labels = {}) => create('v1', 'Namespace', name, {}, { labels })
const rule = (resources: readonly string[]) => ({
  apiGroups: ['unused.example.com'],
  apiVersions: ['v1'],
  operations: ['CREATE', 'UPDATE'],
  resources,
})

function nativePolicy(name: string, parameterKind: 'ConfigMap' | 'Secret'): Family {
  const validations = [{ expression: 'has(object.spec)' }, { expression: 'has(params.data)' }]
  const [data, mask] = parameterKind === 'Secret' ? ['stringData', true] : ['data', false]
  return {
    objects: {
      policy: create(admission, 'ValidatingAdmissionPolicy', name, {
        spec: {
          paramKind: { apiVersion: 'v1', kind: parameterKind },
          matchConstraints: { resourceRules: [rule(['cats', 'dogs'])] },
          validations,
        },
      }),
      binding: create(admission, 'ValidatingAdmissionPolicyBinding', name, {
        spec: {
          policyName: name,
          validationActions: ['Deny', 'Audit'],
          paramRef: { name, namespace: 'default', parameterNotFoundAction: 'Deny' },
          matchResources: { namespaceSelector: { matchLabels: { team: name } } },
        },
      }),
      parameter: create('v1', parameterKind, name, { [data]: { max: 'hunter2' } }, { namespace: 'default' }),
      namespace: namespace(name, { team: name }),
    },
    real: [
      [
        { 'policy spec failurePolicy': 'Ignore' },
        'failurePolicy Ignore here, Fail in staging',
        'ValidatingAdmissionPolicy',
      ],
      [
        { 'policy spec validations 1 expression': 'true' },
        'different validations',
        'ValidatingAdmissionPolicy',
      ],
      [
        { 'binding spec validationActions': ['Warn'] },
        'Warn here, Audit+Deny in staging',
        'ValidatingAdmissionPolicyBinding',
      ],
      [{ binding: undefined }, `lacks binding ${name}`, 'ValidatingAdmissionPolicyBinding'],
      [
        { [`parameter ${data} max`]: 'hunter3' },
        mask ? 'different max' : 'max hunter3 here, hunter2 in staging',
        parameterKind,
      ],
      [{ parameter: undefined }, `lacks parameter default/${name}`, parameterKind],
      [
        { 'namespace metadata labels team': 'other' },
        `namespace ${name}: exempt here, Audit+Deny in staging`,
        'Namespace',
      ],
    ],
    ignored: [
      { 'policy spec matchConstraints resourceRules': [rule(['dogs', 'cats'])] },
      { 'policy spec validations': validations.toReversed() },
      { 'policy metadata annotations': { description: 'Other words.' } },
      { 'binding spec validationActions': ['Audit', 'Deny'] },
      { 'binding metadata name': `${name}-renamed` },
      { 'parameter metadata labels': { 'helm.sh/chart': 'limits-2' } },
      { 'namespace metadata labels unrelated': 'yes' },
    ],
  }
}

function kyvernoPolicy(name: string): Family {
  const kyvernoRule = (ruleName: string) => ({
    name: ruleName,
    match: { any: [{ resources: { kinds: ['Cat', 'Dog'] } }] },
    context: [{ name: 'limits', configMap: { name, namespace: 'default' } }],
    validate: { failureAction: 'Enforce', pattern: { spec: { sizes: [1, 2] } } },
  })
  const exception = create(
    'kyverno.io/v2',
    'PolicyException',
    name,
    {
      spec: {
        exceptions: [{ policyName: name, ruleNames: ['a'] }],
        match: { any: [{ resources: { names: ['tom'] } }] },
      },
    },
    { namespace: 'default' },
  )
  return {
    objects: {
      policy: create('kyverno.io/v1', 'ClusterPolicy', name, {
        spec: { rules: ['a', 'b'].map(kyvernoRule) },
      }),
      exception,
      parameter: create('v1', 'ConfigMap', name, { data: { max: '1' } }, { namespace: 'default' }),
    },
    real: [
      [
        { 'policy spec rules 0 validate failureAction': 'Audit' },
        'Audit here, Enforce in staging',
        'ClusterPolicy',
      ],
      [{ 'policy spec rules 0 validate pattern spec sizes': [2, 1] }, 'sizes 2+1 here', 'ClusterPolicy'],
      [{ exception: undefined }, `lacks exception default/${name}`, 'PolicyException'],
      [
        { 'exception spec match any 0 resources names': ['*'] },
        `exception default/${name}`,
        'PolicyException',
      ],
      [{ 'parameter data max': '5' }, 'max 5 here, 1 in staging', 'ConfigMap'],
    ],
    ignored: [
      { 'policy spec rules': ['b', 'a'].map(kyvernoRule) },
      { 'policy spec background': true },
      { 'policy status': { conditions: [{ type: 'Ready', status: 'True' }] } },
    ],
  }
}

function gatekeeperTemplate(name: string, kind: string): Family {
  const spec = { match: { excludedNamespaces: ['a', 'b'] }, parameters: { max: 3 } }
  return {
    objects: {
      template: create('templates.gatekeeper.sh/v1', 'ConstraintTemplate', name, {
        spec: {
          crd: { spec: { names: { kind }, validation: { openAPIV3Schema: { type: 'object' } } } },
          targets: [{ target: 'admission.k8s.gatekeeper.sh', rego: 'package limit' }],
        },
      }),
      constraint: create('constraints.gatekeeper.sh/v1beta1', kind, name, { spec }),
    },
    real: [
      [{ 'constraint spec enforcementAction': 'warn' }, 'warn here, deny in staging', kind],
      [{ 'constraint spec parameters max': 9 }, 'max 9 here, 3 in staging', kind],
      [{ constraint: undefined }, `lacks constraint ${name}`, kind],
      [{ 'template spec targets 0 rego': 'package other' }, 'different targets', 'ConstraintTemplate'],
    ],
    ignored: [
      { 'constraint spec enforcementAction': 'deny' },
      { 'constraint spec match excludedNamespaces': ['b', 'a'] },
      { 'template spec crd spec validation openAPIV3Schema description': 'Other words.' },
    ],
  }
}

function webhooks(name: string, caBundle: string): Family {
  const kind = 'ValidatingWebhookConfiguration'
  const webhook = (prefix: string) => ({
    name: `${prefix}.example.com`,
    clientConfig: { service: { namespace: 'default', name } },
    rules: [rule(['cats'])],
    namespaceSelector: { matchExpressions: [{ key: `skip-${name}`, operator: 'DoesNotExist' }] },
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  })
  return {
    objects: {
      configuration: create(admission, kind, name, { webhooks: ['a', 'b'].map(webhook) }),
      namespace: namespace(name),
    },
    real: [
      [{ 'configuration webhooks 0 timeoutSeconds': 3 }, 'timeoutSeconds 3 here, 10 in staging', kind],
      [{ 'configuration webhooks 1 rules': [rule(['dogs'])] }, 'different rules', kind],
      [{ 'configuration webhooks': [webhook('a')] }, 'b.example.com', kind],
      [
        { [`namespace metadata labels skip-${name}`]: 'true' },
        `not called for namespace ${name}`,
        'Namespace',
      ],
    ],
    ignored: [
      { 'configuration webhooks': ['b', 'a'].map(webhook) },
      { 'configuration webhooks 0 clientConfig caBundle': caBundle },
    ],
  }
}

function podSecurity(name: string): Family {
  return {
    objects: { namespace: namespace(name, { [enforceLabel]: 'restricted' }) },
    real: [
      [
        { [`namespace metadata labels ${enforceLabel}`]: 'baseline' },
        'enforce baseline here, restricted in staging',
        'Namespace',
      ],
      [{ [`namespace metadata labels ${enforceLabel}`]: undefined }, 'enforce unset here', 'Namespace'],
      [
        { [`namespace metadata labels ${enforceLabel}-version`]: 'v1.25' },
        'restricted:v1.25 here',
        'Namespace',
      ],
    ],
    ignored: [
      { [`namespace metadata labels ${enforceLabel}-version`]: 'latest' },
      { 'namespace metadata labels team': 'a' },
    ],
  }
}

function crd(name: string): Family {
  const kind = 'CustomResourceDefinition'
  const object = minimalCrd(`${name}.example.com`, ['a', 'b', 'c', 'description'])
  const spec = 'crd spec versions 0 schema openAPIV3Schema properties spec'
  const withRequired = applyEdits({ crd: object }, { [`${spec} required`]: ['a', 'b'] })
  const version = {
    name: 'v2',
    served: true,
    storage: false,
    schema: { openAPIV3Schema: { type: 'object' } },
  }
  return {
    objects: withRequired,
    real: [
      [{ [`${spec} properties`]: { a: { type: 'string' } } }, 'lacks 3 fields', kind],
      [{ [`${spec} properties description`]: undefined }, 'lacks 1 field', kind],
      [{ [`${spec} properties z`]: { type: 'string' } }, '1 extra field', kind],
      [{ [`${spec} properties b maxLength`]: 5 }, '1 field differs', kind],
      [{ 'crd spec versions 1': version }, 'extra version v2', kind],
      [{ 'crd spec versions 0 served': false }, 'v1 served false here, true in staging', kind],
    ],
    ignored: [{ [`${spec} description`]: 'Other words.' }, { [`${spec} required`]: ['b', 'a'] }],
  }
}

function helmRelease(name: string): Family {
  const chart = { metadata: { name: 'shop', version: '1.6.0' } }
  return {
    objects: {
      release: {
        kind: 'HelmRelease',
        metadata: { name },
        version: 1,
        chart,
        config: { password: 'hunter2' },
      },
    },
    real: [
      [{ 'release chart metadata version': '1.4.2' }, 'chart 1.4.2, reference 1.6.0', 'HelmRelease'],
      [{ 'release config password': 'hunter4' }, '1 value differs', 'HelmRelease'],
    ],
    ignored: [{ 'release version': 7 }, { 'release info': { description: 'Upgrade complete' } }],
  }
}

/** Stores a release as Helm does. */
export function toHelmSecret(release: { metadata: { name: string }; version: number }) {
  const { name } = release.metadata
  const stringData = { release: gzipSync(JSON.stringify({ info: {}, ...release, name })).toString('base64') }
  const labels = { owner: 'helm', name, status: 'deployed' }
  return create(
    'v1',
    'Secret',
    `sh.helm.release.v1.${name}.v${release.version}`,
    { stringData },
    { namespace: 'default', labels },
  )
}

function clusterRole(name: string): Family {
  const grant = (resources: readonly string[], verbs: readonly string[]) => ({
    apiGroups: [''],
    resources,
    verbs,
  })
  return {
    objects: {
      role: create(
        `${rbac}/v1`,
        'ClusterRole',
        name,
        { rules: [grant(['pods', 'secrets'], ['get', 'list'])] },
        { labels: {} },
      ),
    },
    real: [
      [{ 'role rules 2': grant(['secrets'], ['delete']) }, 'also allows delete secrets', 'ClusterRole'],
      [{ 'role rules': [grant(['pods'], ['get'])] }, 'lacks 3 permissions', 'ClusterRole'],
      // This also changes the aggregated rules of view, edit and admin, which must not be reported.
      [{ [`role metadata labels ${rbac}/aggregate-to-view`]: 'true' }, 'aggregated into view', 'ClusterRole'],
    ],
    ignored: [
      { 'role rules': [grant(['secrets'], ['list', 'get']), grant(['pods'], ['get', 'list'])] },
      { 'role metadata labels team': 'a' },
    ],
  }
}

function clusterRoleBinding(name: string): Family {
  const subjects = ['a', 'b'].map(user => ({ kind: 'User', name: user }))
  return {
    objects: {
      binding: create(`${rbac}/v1`, 'ClusterRoleBinding', name, {
        roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'view' },
        subjects,
      }),
    },
    real: [
      [
        { 'binding subjects 2': { kind: 'Group', name: 'interns' } },
        'also binds Group interns',
        'ClusterRoleBinding',
      ],
      [{ 'binding roleRef name': 'edit' }, 'role edit here, view in staging', 'ClusterRoleBinding'],
    ],
    ignored: [{ 'binding subjects': subjects.toReversed() }],
  }
}

/** @param constraintKind the kind of a Gatekeeper constraint whose CRD exists, or null to leave Gatekeeper out */
export function createFamilies(
  prefix: string,
  caBundle: string,
  constraintKind: string | null,
): readonly Family[] {
  return [
    nativePolicy(`${prefix}-native`, 'ConfigMap'),
    nativePolicy(`${prefix}-secret`, 'Secret'),
    kyvernoPolicy(`${prefix}-kyverno`),
    ...(constraintKind === null ? [] : [gatekeeperTemplate(`${prefix}-gatekeeper`, constraintKind)]),
    webhooks(`${prefix}-webhooks`, caBundle),
    podSecurity(`${prefix}-pods`),
    crd(`${prefix}-crd`),
    helmRelease(`${prefix}-helm`),
    clusterRole(`${prefix}-role`),
    clusterRoleBinding(`${prefix}-binding`),
  ]
}

export function applyEdits(objects: Edits, edits: Edits): Edits {
  const copy = structuredClone(objects)
  for (const [path, value] of Object.entries(edits)) {
    const keys = path.split(' ')
    const parent = keys.slice(0, -1).reduce((node, key) => node[key] as Edits, copy) as Record<
      string,
      unknown
    >
    parent[String(keys.at(-1))] = value
  }
  // Removes the undefined fields, and the holes in lists.
  return JSON.parse(JSON.stringify(copy, (_, value) => (Array.isArray(value) ? value.flat(0) : value)))
}
