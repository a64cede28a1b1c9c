/** Objects of the platform fixture that do not come from upstream manifests. */
import type { KubeObject } from '#shared/kube/index.ts'
import { buildCrds } from '../realistic/crds.ts'

export const admissionApiVersion = 'admissionregistration.k8s.io/v1'
export const container = { name: 'app', image: 'registry.example.com/app:1' }

/** @param id `name` or `namespace/name` */
export function object(apiVersion: string, kind: string, id: string, fields = {}, metadata = {}): KubeObject {
  const [name = '', namespace] = id.split('/').reverse()
  return { apiVersion, kind, metadata: { name, ...(namespace && { namespace }), ...metadata }, ...fields }
}

export function deployment(id: string, fields = {}, labels: object = { app: id.split('/')[1] }): KubeObject {
  // No grace period, because the mock nodes do not confirm the deletion of Pods that never started.
  const template = {
    metadata: { labels },
    spec: { terminationGracePeriodSeconds: 0, containers: [{ ...container, ...fields }] },
  }
  return object(
    'apps/v1',
    'Deployment',
    id,
    { spec: { selector: { matchLabels: labels }, template } },
    { labels },
  )
}

export interface Backend {
  readonly deployment: KubeObject
  readonly service: KubeObject
}

function backend(namespace: string, name: string, serviceName = name, labels = {}): Backend {
  const selector = { app: name, ...labels }
  return {
    deployment: deployment(
      `${namespace}/${name}`,
      { ports: [{ name: 'https', containerPort: 8443 }] },
      selector,
    ),
    service: object('v1', 'Service', `${namespace}/${serviceName}`, {
      spec: { selector, ports: [{ name: 'https', port: 443, targetPort: 'https' }] },
    }),
  }
}

export const ingress: Backend = backend(
  'ingress-nginx',
  'ingress-nginx-controller',
  'ingress-nginx-controller-admission',
)
export const gatekeeper: Backend = backend(
  'gatekeeper-system',
  'gatekeeper-controller-manager',
  'gatekeeper-webhook-service',
  { 'gatekeeper.sh/system': 'yes' },
)
export const adapter: Backend = backend('monitoring', 'prometheus-adapter')
export const injector: Backend = backend('mesh-system', 'injector')
export const operator: Backend = backend('data', 'database-operator')
export const frontend: Backend = backend('boutique', 'frontend')

export const rule = (group: string, resource: string, operations = ['CREATE', 'UPDATE']): object => ({
  apiGroups: [group],
  apiVersions: ['*'],
  operations,
  resources: [resource],
})

export const inNamespace = (name: string, operator = 'In'): object => ({
  namespaceSelector: { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator, values: [name] }] },
})

export const webhook = (name: string, service: object, matchRule: object, fields = {}): object => ({
  name,
  clientConfig: { service },
  rules: [matchRule],
  sideEffects: 'None',
  admissionReviewVersions: ['v1'],
  ...fields,
})

export const validatingConfiguration = (name: string, ...webhooks: readonly object[]): KubeObject =>
  object(admissionApiVersion, 'ValidatingWebhookConfiguration', name, { webhooks })

export const ingressWebhook: KubeObject = validatingConfiguration(
  'ingress-nginx-admission',
  webhook(
    'validate.nginx.ingress.kubernetes.io',
    ingress.service.metadata,
    rule('networking.k8s.io', 'ingresses'),
  ),
)
const outsideGatekeeper = inNamespace('gatekeeper-system', 'NotIn')
export const gatekeeperWebhook: KubeObject = validatingConfiguration(
  'gatekeeper-validating-webhook-configuration',
  webhook('validation.gatekeeper.sh', gatekeeper.service.metadata, rule('*', '*'), {
    ...outsideGatekeeper,
    failurePolicy: 'Ignore',
  }),
  webhook(
    'check-ignore-label.gatekeeper.sh',
    gatekeeper.service.metadata,
    rule('', 'namespaces'),
    outsideGatekeeper,
  ),
)
export const injectorWebhook: KubeObject = object(
  admissionApiVersion,
  'MutatingWebhookConfiguration',
  'injector',
  {
    webhooks: [
      webhook(
        'inject.example.com',
        { ...injector.service.metadata, path: '/inject' },
        rule('', 'pods', ['CREATE']),
        inNamespace('mesh'),
      ),
    ],
  },
)
export const apiService: KubeObject = object(
  'apiregistration.k8s.io/v1',
  'APIService',
  'v1beta1.metrics.k8s.io',
  {
    spec: {
      group: 'metrics.k8s.io',
      version: 'v1beta1',
      groupPriorityMinimum: 100,
      versionPriority: 100,
      insecureSkipTLSVerify: true,
      service: adapter.service.metadata,
    },
  },
)

export const databaseCrd = buildCrds({ service: { ...operator.service.metadata, path: '/convert' } }).at(
  -1,
) as KubeObject
export const database = (version: string, name: string): KubeObject =>
  object(`${databaseCrd.metadata.name.replace('databases.', '')}/${version}`, 'Database', `data/${name}`, {
    spec: { engine: 'postgres', [version === 'v1' ? 'replicas' : 'size']: 1 },
  })

export interface NativePolicy {
  readonly parameter: KubeObject
  readonly policy: KubeObject
  readonly binding: KubeObject
}

function nativePolicy(
  kind: string,
  name: string,
  matchRule: object,
  spec: object,
  bindingSpec = {},
): NativePolicy {
  const parameter = object('v1', 'ConfigMap', `policies/${name}`, { data: { value: '10' } })
  const paramKind = { apiVersion: 'v1', kind: 'ConfigMap' }
  const paramRef = { ...parameter.metadata, parameterNotFoundAction: 'Deny' }
  return {
    parameter,
    policy: object(admissionApiVersion, kind, name, {
      spec: {
        paramKind,
        matchConstraints: { resourceRules: [matchRule], ...inNamespace('tenant') },
        ...spec,
      },
    }),
    binding: object(admissionApiVersion, `${kind}Binding`, name, {
      spec: { policyName: name, paramRef, ...bindingSpec },
    }),
  }
}

export const replicaLimit: NativePolicy = nativePolicy(
  'ValidatingAdmissionPolicy',
  'replica-limit',
  rule('apps', 'deployments'),
  { validations: [{ expression: 'object.spec.replicas <= int(params.data.value)' }] },
  { validationActions: ['Deny'] },
)
/** The API server permanently stops watching ConfigMaps once no validating policy uses them as parameters. */
const portLimit = nativePolicy(
  'ValidatingAdmissionPolicy',
  'port-limit',
  rule('', 'services'),
  { validations: [{ expression: 'size(object.spec.ports) <= int(params.data.value)' }] },
  { validationActions: ['Deny'] },
)
export const costCenter: NativePolicy = nativePolicy(
  'MutatingAdmissionPolicy',
  'cost-center',
  rule('', 'secrets'),
  {
    reinvocationPolicy: 'Never',
    mutations: [
      {
        patchType: 'ApplyConfiguration',
        applyConfiguration: {
          expression: "Object{metadata: Object.metadata{labels: {'cost-center': string(params.data.value)}}}",
        },
      },
    ],
  },
)

function clusterCrd(group: string, version: string, kind: string): KubeObject {
  const plural = `${kind.toLowerCase()}s`
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const versions = [{ name: version, served: true, storage: true, schema }]
  return object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${plural}.${group}`, {
    spec: { group, scope: 'Cluster', names: { plural, kind }, versions },
  })
}

const validations = [
  { expression: '!object.spec.?hostIPC.orValue(false)', message: 'hostIPC is not allowed.' },
]
const constraintObjects = [
  clusterCrd('constraints.gatekeeper.sh', 'v1beta1', 'NoHostIpc'),
  object('templates.gatekeeper.sh/v1', 'ConstraintTemplate', 'nohostipc', {
    spec: {
      crd: { spec: { names: { kind: 'NoHostIpc' } } },
      targets: [
        {
          target: 'admission.k8s.gatekeeper.sh',
          code: [{ engine: 'K8sNativeValidation', source: { validations } }],
        },
      ],
    },
  }),
  object('constraints.gatekeeper.sh/v1beta1', 'NoHostIpc', 'pods', {
    spec: { match: { kinds: [{ apiGroups: [''], kinds: ['Pod'] }] } },
  }),
]

const namespaces = (names: string): readonly KubeObject[] =>
  names.split(' ').map(name => object('v1', 'Namespace', name))

/** Installed in both the small and the full fixture. */
export const commonObjects: readonly KubeObject[] = [
  ...namespaces('boutique data mesh mesh-system policies tenant shop batch limited'),
  ...[injector, operator, replicaLimit, portLimit, costCenter].flatMap(Object.values),
  // Metrics count an expression error as a denial, so Gatehouse needs an object to evaluate the policy on.
  deployment('tenant/api'),
  ...constraintObjects,
  injectorWebhook,
  databaseCrd,
  database('v1', 'orders'),
]

/** Replaces the upstream manifests in the small fixture. The names are the same, so the same faults apply. */
export const upstreamSubstitutes: readonly KubeObject[] = [
  ...namespaces('ingress-nginx gatekeeper-system monitoring'),
  ...[ingress, gatekeeper, adapter, frontend].flatMap(Object.values),
  clusterCrd('templates.gatekeeper.sh', 'v1', 'ConstraintTemplate'),
  ingressWebhook,
  gatekeeperWebhook,
  apiService,
]
