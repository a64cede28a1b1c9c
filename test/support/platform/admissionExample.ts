/** Adds webhooks, an opt-in policy library and three faults to the platform fixture. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { KubeObject } from '#shared/kube/index.ts'
import { pathOf, rejectionOf, retry } from './api.ts'
import { installObjects, type Platform } from './index.ts'
import { admissionApiVersion, deployment, injector, inNamespace, object, rule, webhook } from './objects.ts'

const libraryDomain = 'library.example.com'
const workloadRules = [rule('', 'pods'), rule('apps', 'deployments')].map(item => ({
  ...item,
  apiVersions: ['v1'],
}))
const podSpec = (check: string): readonly string[] => [
  `object.kind != 'Pod' || ${check.replaceAll('SPEC', 'object.spec')}`,
  `object.kind != 'Deployment' || ${check.replaceAll('SPEC', 'object.spec.template.spec')}`,
]
const everyContainer = (check: string): readonly string[] => podSpec(`SPEC.containers.all(c, ${check})`)

const podPolicies: readonly (readonly [name: string, message: string, expressions: readonly string[]])[] = [
  [
    'privilege-escalation',
    'Containers must not allow privilege escalation',
    everyContainer(
      'has(c.securityContext) && has(c.securityContext.allowPrivilegeEscalation) && !c.securityContext.allowPrivilegeEscalation',
    ),
  ],
  [
    'resource-limits',
    'Containers need a memory limit',
    everyContainer("has(c.resources.limits) && 'memory' in c.resources.limits"),
  ],
  ['image-tag', 'Images need a tag other than latest', everyContainer("!c.image.endsWith(':latest')")],
  ...[
    'hostPID',
    'hostIPC',
    'hostNetwork',
    'shareProcessNamespace',
    'hostname',
    'subdomain',
    'nodeName',
    'dnsConfig',
    'hostAliases',
    'runtimeClassName',
  ].map(
    field =>
      [
        `no-${field.replace(/[A-Z]+/g, '-$&').toLowerCase()}`,
        `Pods must not set ${field}`,
        podSpec(`!has(SPEC.${field})`),
      ] as const,
  ),
]

/** A namespace opts in with the label `library.example.com/NAME`, set to `deny` or `warn`. */
function libraryPolicy(name: string, spec: object, bindingSpec: object = {}): readonly KubeObject[] {
  const policyName = `${name}.${libraryDomain}`
  const bindings = ['Deny', 'Warn'].map(action => {
    const value = action.toLowerCase()
    const matchResources = { namespaceSelector: { matchLabels: { [`${libraryDomain}/${name}`]: value } } }
    return object(
      admissionApiVersion,
      'ValidatingAdmissionPolicyBinding',
      `${name}-${value}.${libraryDomain}`,
      {
        spec: { policyName, validationActions: [action, 'Audit'], matchResources, ...bindingSpec },
      },
    )
  })
  return [object(admissionApiVersion, 'ValidatingAdmissionPolicy', policyName, { spec }), ...bindings]
}

const library: readonly KubeObject[] = [
  ...podPolicies.flatMap(([name, message, expressions]) =>
    libraryPolicy(name, {
      matchConstraints: { resourceRules: workloadRules },
      validations: expressions.map(expression => ({ expression, message })),
    }),
  ),
  ...libraryPolicy(
    'service-type',
    {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConstraints: { resourceRules: [rule('', 'services')] },
      validations: [
        {
          expression: "object.spec.type in params.data.allowedTypes.split(', ')",
          message: 'Only the listed Service types are allowed',
        },
      ],
    },
    { paramRef: { name: 'service-types', parameterNotFoundAction: 'Deny' } },
  ),
]

const teams = ['payments', 'storefront', 'catalog', 'checkout']
const teamSelector = { namespaceSelector: { matchLabels: { tier: 'app' } } }

/** By namespace. `storefront` lacks the parameter of `service-type`. */
const optIns: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  payments: { 'service-type': 'deny', 'privilege-escalation': 'deny', 'image-tag': 'deny' },
  storefront: { 'service-type': 'deny', 'privilege-escalation': 'warn', 'image-tag': 'deny' },
  catalog: { 'service-type': 'warn', 'privilege-escalation': 'warn', 'image-tag': 'deny' },
  checkout: { 'privilege-escalation': 'warn', 'image-tag': 'deny' },
}

const applications: readonly KubeObject[] = [
  ...teams.map(name =>
    object(
      'v1',
      'Namespace',
      name,
      {},
      { labels: { tier: 'app', 'pod-security.kubernetes.io/enforce': 'baseline' } },
    ),
  ),
  ...teams.map(name => deployment(`${name}/web`)),
  object('v1', 'Service', 'catalog/web', {
    spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 80 }] },
  }),
  object('v1', 'ConfigMap', 'payments/service-types', { data: { allowedTypes: 'ClusterIP' } }),
  object('v1', 'ConfigMap', 'catalog/service-types', { data: { allowedTypes: 'ClusterIP, LoadBalancer' } }),
  deployment('payments/route-guard', { ports: [{ containerPort: 8443 }] }),
  object('v1', 'Service', 'payments/route-guard', {
    spec: { selector: { app: 'route-gaurd' }, ports: [{ port: 443, targetPort: 8443 }] },
  }),
]

const served = (path: string): object => ({ ...injector.service.metadata, path })

function configuration(
  phase: 'Mutating' | 'Validating',
  name: string,
  ...webhooks: readonly object[]
): KubeObject {
  return object(admissionApiVersion, `${phase}WebhookConfiguration`, name, { webhooks })
}

const quietResources = ['podtemplates', 'limitranges', 'resourcequotas', 'replicationcontrollers']

/** Webhooks that nothing calls. */
function operatorWebhooks(phase: 'Mutating' | 'Validating', name: string, count: number): KubeObject {
  const webhooks = Array.from({ length: count }, (_, index) =>
    webhook(
      `${phase.toLowerCase()}-${index}.${name}.example.com`,
      served('/'),
      rule('', quietResources[index] ?? ''),
      inNamespace('data'),
    ),
  )
  return configuration(phase, name, ...webhooks)
}

const podCreation = rule('', 'pods', ['CREATE'])
const webhooks: readonly KubeObject[] = [
  operatorWebhooks('Mutating', 'backup-operator', 4),
  configuration(
    'Mutating',
    'secrets-injector',
    webhook('secrets.platform.example.com', served('/slow'), podCreation, inNamespace('checkout')),
  ),
  configuration(
    'Mutating',
    'tz-injector',
    webhook('tz.platform.example.com', served('/'), podCreation, {
      ...teamSelector,
      failurePolicy: 'Ignore',
    }),
  ),
  operatorWebhooks('Validating', 'backup-operator', 4),
  operatorWebhooks('Validating', 'queue-operator', 4),
  configuration(
    'Validating',
    'route-guard',
    webhook(
      'routes.platform.example.com',
      { namespace: 'payments', name: 'route-guard' },
      rule('networking.k8s.io', 'ingresses'),
      teamSelector,
    ),
  ),
  configuration(
    'Validating',
    'spend-guard',
    webhook(
      'spend.platform.example.com',
      { namespace: 'payments', name: 'spend-guard' },
      rule('apps', 'deployments'),
      { ...teamSelector, failurePolicy: 'Ignore' },
    ),
  ),
]

/** Above a quarter of the webhook's timeout, which counts as slow. */
const slowCallMs = 2600

/**
 * The faults: `route-guard` blocks Ingresses, `spend-guard` is bypassed, and `service-type` lacks a parameter.
 * `secrets-injector` is slow.
 * @returns a function that removes the policies and webhooks again
 */
export async function installAdmissionExample(platform: Platform): Promise<() => Promise<void>> {
  const { api, backends } = platform
  backends.webhooks.set('/slow', () => sleep(slowCallMs, {}))
  await installObjects(platform, [...applications, ...library, ...webhooks])
  for (const [namespace, policies] of Object.entries(optIns)) {
    const operations = Object.entries(policies).map(([name, value]) => ({
      op: 'add',
      path: `/metadata/labels/${libraryDomain}~1${name}`,
      value,
    }))
    await api.send('PATCH', `/api/v1/namespaces/${namespace}`, operations)
  }
  return async () => {
    const namespaces = applications.filter(({ kind }) => kind === 'Namespace')
    for (const item of [...webhooks, ...library, ...namespaces]) await api.send('DELETE', pathOf(item))
  }
}

/** Sends dry runs that reach the example's webhooks, so that the API server has metrics for them. */
export async function callExampleWebhooks({ api }: Platform): Promise<void> {
  const ingress = object('networking.k8s.io/v1', 'Ingress', 'catalog/probe', {
    spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
  })
  await retry(async () => {
    if ((await rejectionOf(api.dryRun(ingress))) === undefined)
      throw new Error('route-guard is not active yet')
  })
  const pod = (namespace: string): KubeObject =>
    object('v1', 'Pod', `${namespace}/probe`, { spec: { containers: [{ name: 'app', image: 'app:1' }] } })
  const requests = [pod('checkout'), pod('catalog'), pod('mesh'), deployment('catalog/probe')]
  await Promise.all(requests.map(item => rejectionOf(api.dryRun(item))))
}
