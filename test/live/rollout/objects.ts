/** Workloads with similar names, and one policy that they violate in each engine's terms. All start with Warn. */
import type { KubeObject } from '#shared/kube/index.ts'
import type { RolloutPolicy } from '#shared/policy/rollout/types.ts'

export const scopeLabel = 'rollout-test'

/** `ro-clean` has no violations, and no policy selects `ro-outside`. */
export const namespaces = ['ro-a', 'ro-b', 'ro-clean', 'ro-outside']

/** `web-api` has all labels of `web` but one. */
const labelsOf = (app: string, isBad: boolean): object => ({
  app,
  part: 'web',
  ...(isBad && { legacy: 'true' }),
})

function podTemplate(app: string, isBad: boolean, restartPolicy = 'Always'): object {
  const spec = {
    schedulerName: 'none',
    hostIPC: isBad,
    restartPolicy,
    containers: [{ name: 'app', image: 'app:1' }],
  }
  return { metadata: { labels: labelsOf(app, isBad) }, spec }
}

export function deployment(namespace: string, name: string, isBad = true): KubeObject {
  const spec = { selector: { matchLabels: { app: name } }, template: podTemplate(name, isBad) }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace, labels: { ...labelsOf(name, isBad) } },
    spec,
  }
}

function cronJob(namespace: string, name: string): KubeObject {
  const labels = { ...labelsOf(name, true) }
  const jobTemplate = { metadata: { labels }, spec: { template: podTemplate(name, true, 'Never') } }
  const spec = { schedule: '0 0 1 1 *', suspend: true, jobTemplate }
  return { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name, namespace, labels }, spec }
}

export const cronJobs = ['report', 'report-2']

export const workloads: readonly KubeObject[] = [
  ...['ro-a', 'ro-b', 'ro-outside'].map(namespace => deployment(namespace, 'web')),
  deployment('ro-a', 'web-api'),
  deployment('ro-a', 'fine', false),
  deployment('ro-clean', 'fine', false),
  ...cronJobs.map(name => cronJob('ro-a', name)),
  {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: 'legacy', labels: { app: 'legacy', legacy: 'true' } },
    value: 1,
  },
]

export interface RolloutCase {
  readonly title: string
  readonly policy: RolloutPolicy
  readonly objects: readonly object[]
  /** The kinds that the rollout writes. */
  readonly resources: string
  readonly matchesClusterScope?: boolean
  readonly rule?: string
}

const namespaceSelector = { matchLabels: { [scopeLabel]: 'true' } }
const rule = (group: string, ...resources: string[]): object => ({
  apiGroups: [group],
  apiVersions: ['v1'],
  operations: ['CREATE', 'UPDATE'],
  resources,
})
const allRules = [
  rule('', 'pods'),
  rule('apps', 'deployments', 'replicasets'),
  rule('batch', 'jobs', 'cronjobs'),
  rule('scheduling.k8s.io', 'priorityclasses'),
]
const hasNoLabel = (object = 'object'): string =>
  `!has(${object}.metadata.labels) || !('legacy' in ${object}.metadata.labels)`
const hasNoHostIpc = '!has(object.spec.hostIPC) || !object.spec.hostIPC'
const create = (apiVersion: string, kind: string, name: string, spec: object): object => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
})

const admission = 'admissionregistration.k8s.io/v1'
export const nativeCase: RolloutCase = {
  title: 'ValidatingAdmissionPolicy',
  policy: { kind: 'ValidatingAdmissionPolicy', namespace: '', name: 'no-legacy' },
  resources: 'validatingadmissionpolicybindings,validatingadmissionpolicies',
  matchesClusterScope: true,
  objects: [
    create(admission, 'ValidatingAdmissionPolicy', 'no-legacy', {
      matchConstraints: { resourceRules: allRules },
      validations: [{ expression: hasNoLabel() }],
    }),
    create(admission, 'ValidatingAdmissionPolicyBinding', 'no-legacy', {
      policyName: 'no-legacy',
      validationActions: ['Warn', 'Audit'],
      matchResources: { namespaceSelector },
    }),
  ],
}

function celCase(
  title: string,
  name: string,
  resourceRules: object[],
  expression: string,
  extra = {},
): RolloutCase {
  const spec = {
    validationActions: ['Warn'],
    matchConstraints: { resourceRules, namespaceSelector },
    validations: [{ expression }],
    ...extra,
  }
  return {
    title,
    policy: { kind: 'ValidatingPolicy', namespace: '', name },
    resources: 'validatingpolicies.policies.kyverno.io,policyexceptions.policies.kyverno.io',
    matchesClusterScope: resourceRules.length > 1,
    objects: [create('policies.kyverno.io/v1', 'ValidatingPolicy', name, spec)],
  }
}

function classicCase(title: string, name: string, validate: object, spec = {}): RolloutCase {
  // Without operations, a CEL rule also denies deletions, so no namespace would be ready.
  const operations = 'cel' in validate ? ['CREATE', 'UPDATE'] : undefined
  const match = { any: [{ resources: { kinds: ['Pod'], operations, namespaceSelector } }] }
  return {
    title,
    rule: 'host-ipc',
    policy: { kind: 'ClusterPolicy', namespace: '', name },
    resources: 'clusterpolicies.kyverno.io,policyexceptions.kyverno.io',
    objects: [
      create('kyverno.io/v1', 'ClusterPolicy', name, {
        ...spec,
        rules: [{ name: 'host-ipc', match, validate: { message: 'No hostIPC.', ...validate } }],
      }),
    ],
  }
}

const pattern = { spec: { '=(hostIPC)': false } }

export const kyvernoCases: readonly RolloutCase[] = [
  celCase('ValidatingPolicy with autogen', 'no-legacy-pods', [rule('', 'pods')], hasNoHostIpc),
  celCase('ValidatingPolicy that generates a native policy', 'no-legacy-native', allRules, hasNoLabel(), {
    autogen: { validatingAdmissionPolicy: { enabled: true } },
  }),
  classicCase(
    'ClusterPolicy with CEL',
    'no-legacy-cel',
    { cel: { expressions: [{ expression: hasNoHostIpc }] } },
    { validationFailureAction: 'Audit' },
  ),
  classicCase('ClusterPolicy with a pattern and rule-level overrides', 'no-legacy-pattern', {
    pattern,
    failureAction: 'Audit',
    failureActionOverrides: [{ action: 'Audit', namespaces: ['ro-a', 'ro-b'] }],
  }),
]

/** Moves a case's policy into `ro-a`. */
function toNamespaced(test: RolloutCase, kind: string, resources: string): RolloutCase {
  const policy = { ...test.policy, kind, namespace: 'ro-a' }
  const metadata = { name: policy.name, namespace: policy.namespace }
  return {
    ...test,
    title: kind,
    policy,
    resources,
    objects: test.objects.map(item => ({ ...item, kind, metadata })),
  }
}

export const namespacedCases: readonly RolloutCase[] = [
  toNamespaced(
    celCase('', 'no-legacy-here', [rule('', 'pods')], hasNoHostIpc),
    'NamespacedValidatingPolicy',
    'namespacedvalidatingpolicies,policyexceptions.policies.kyverno.io',
  ),
  toNamespaced(
    classicCase('', 'no-legacy-here', { pattern }),
    'Policy',
    'policies.kyverno.io,policyexceptions.kyverno.io',
  ),
]

function gatekeeperCase(
  title: string,
  kind: string,
  target: object,
  matchesClusterScope = true,
): RolloutCase {
  const name = kind.toLowerCase()
  const kinds = [
    {
      apiGroups: ['', 'apps', 'batch', 'scheduling.k8s.io'],
      kinds: [
        'Pod',
        'Deployment',
        'ReplicaSet',
        'Job',
        'CronJob',
        ...(matchesClusterScope ? ['PriorityClass'] : []),
      ],
    },
  ]
  return {
    title,
    policy: { kind: 'ConstraintTemplate', namespace: '', name, constraint: 'no-legacy' },
    resources: name,
    matchesClusterScope,
    objects: [
      create('templates.gatekeeper.sh/v1', 'ConstraintTemplate', name, {
        crd: { spec: { names: { kind } } },
        targets: [{ target: 'admission.k8s.gatekeeper.sh', ...target }],
      }),
      create('constraints.gatekeeper.sh/v1beta1', kind, 'no-legacy', {
        enforcementAction: 'warn',
        match: { kinds, namespaceSelector },
      }),
    ],
  }
}

const celTarget = {
  code: [
    {
      engine: 'K8sNativeValidation',
      source: { validations: [{ expression: hasNoLabel('variables.anyObject') }] },
    },
  ],
}

export const gatekeeperCases: readonly RolloutCase[] = [
  gatekeeperCase('constraint with Rego', 'LegacyRego', {
    rego: 'package legacy\nviolation[{"msg": "No legacy."}] { input.review.object.metadata.labels.legacy }',
  }),
  gatekeeperCase('constraint that generates a native policy', 'LegacyCel', celTarget),
  gatekeeperCase(
    'constraint whose copy also generates a native binding',
    'LegacyWorkloads',
    celTarget,
    false,
  ),
]
