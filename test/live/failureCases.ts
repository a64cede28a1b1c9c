/** Failures to inject into namespace `broken`, each with the cause that must be reported. */
export const namespace = 'broken'

export interface FailureCase {
  readonly name: string
  readonly objects: readonly object[]
  /** `kubectl` arguments to run after the objects exist. */
  readonly commands?: readonly (readonly string[])[]
  readonly code: string
  readonly title: string | RegExp
  /** `Kind/name`. */
  readonly responsibleObject: string
}

const admission = 'admissionregistration.k8s.io/v1'
const image = 'registry.example.com/app:1'
/** The mock nodes leave Pods with this label alone, so a test can report what a real kubelet would. */
const unmanagedLabels = { 'test-cluster.gatehouse.test/shown-only': 'true' }
const longAgo = '2026-01-01T00:00:00Z'

const object = (
  apiVersion: string,
  kind: string,
  name: string,
  fields: object = {},
  metadata: object = {},
) => ({
  apiVersion,
  kind,
  metadata: { name, namespace, ...metadata },
  ...fields,
})

function workload(
  name: string,
  container = {},
  spec = {},
  { kind = 'Deployment', replicas = 1, labels = {}, metadata = {} } = {},
) {
  const template = {
    metadata: { labels: { app: name, ...labels } },
    spec: { containers: [{ name: 'app', image, ...container }], ...spec },
  }
  return object(
    'apps/v1',
    kind,
    name,
    { spec: { replicas, selector: { matchLabels: { app: name } }, template } },
    metadata,
  )
}

const pod = (name: string, container = {}) =>
  object(
    'v1',
    'Pod',
    name,
    { spec: { nodeName: 'node-1', containers: [{ name: 'app', image, ...container }] } },
    { labels: unmanagedLabels },
  )
const patchStatus = (target: string, status: object) => [
  'patch',
  target,
  '-n',
  namespace,
  '--subresource=status',
  '--type=merge',
  '-p',
  JSON.stringify({ status }),
]
const containerStatus = (phase: string, fields: object) => ({
  phase,
  conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: longAgo }],
  containerStatuses: [{ name: 'app', image, imageID: '', ready: false, restartCount: 0, ...fields }],
})
const pvcVolume = (claimName: string) => ({
  volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
})
const namespaceObject = (name: string, labels = {}) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels },
})
const inNamespace = (name: string) => ({ metadata: { namespace: name } })
const podRule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }
const webhook = (name: string, clientConfig: object) => ({
  apiVersion: admission,
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name },
  webhooks: [
    {
      name: `${name}.example.com`,
      clientConfig,
      rules: [podRule],
      objectSelector: { matchLabels: { app: name } },
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    },
  ],
})

/** Must be in effect before the workloads are created. */
export function admissionSetup(denyingWebhook: object): readonly object[] {
  return [
    ...[namespaceObject(namespace), namespaceObject('limited'), namespaceObject('ranged')],
    namespaceObject('locked', { 'pod-security.kubernetes.io/enforce': 'baseline' }),
    object('v1', 'ResourceQuota', 'no-pods', { spec: { hard: { pods: '0' } } }, { namespace: 'limited' }),
    object(
      'v1',
      'LimitRange',
      'small',
      { spec: { limits: [{ type: 'Container', max: { memory: '64Mi' } }] } },
      { namespace: 'ranged' },
    ),
    webhook('denied', denyingWebhook),
    webhook('unreachable', { service: { namespace, name: 'absent' } }),
    {
      ...{ apiVersion: admission, kind: 'ValidatingAdmissionPolicy', metadata: { name: 'no-latest' } },
      spec: {
        matchConstraints: { resourceRules: [podRule] },
        validations: [
          { expression: "!object.spec.containers[0].image.endsWith(':latest')", message: 'Use a fixed tag.' },
        ],
      },
    },
    {
      ...{ apiVersion: admission, kind: 'ValidatingAdmissionPolicyBinding', metadata: { name: 'no-latest' } },
      spec: { policyName: 'no-latest', validationActions: ['Deny'] },
    },
  ]
}

const failureCase = (
  name: string,
  code: string,
  title: string | RegExp,
  responsibleObject: string,
  objects: readonly object[],
  ...commands: (readonly string[])[]
): FailureCase => ({ name, code, title, responsibleObject, objects, commands })

const podFailures: readonly FailureCase[] = [
  failureCase('image', 'image', 'Cannot pull image registry.invalid/app:1', 'Deployment/image', [
    workload('image', { image: 'registry.invalid/app:1' }),
  ]),
  failureCase('crash', 'crash', 'Container app of Deployment crash keeps crashing', 'Deployment/crash', [
    workload('crash', { command: ['sh', '-c', 'exit 3'] }),
  ]),
  failureCase(
    'init container',
    'crash',
    'Container migrate of Deployment init keeps crashing',
    'Deployment/init',
    [workload('init', {}, { initContainers: [{ name: 'migrate', image, command: ['false'] }] })],
  ),
  failureCase('failed Job', 'crash', 'Container app of Job import failed', 'Job/import', [
    object('batch/v1', 'Job', 'import', {
      spec: {
        backoffLimit: 0,
        template: {
          spec: { restartPolicy: 'Never', containers: [{ name: 'app', image, command: ['false'] }] },
        },
      },
    }),
  ]),
  failureCase(
    'out of memory',
    'memory',
    'Container app of Pod oom runs out of memory',
    'Pod/oom',
    [pod('oom')],
    patchStatus(
      'pod/oom',
      containerStatus('Running', {
        state: { waiting: { reason: 'CrashLoopBackOff' } },
        lastState: { terminated: { exitCode: 137, reason: 'OOMKilled' } },
      }),
    ),
  ),
  failureCase(
    'readiness probe',
    'probe',
    'Container app of Pod unready is not ready',
    'Pod/unready',
    [pod('unready')],
    patchStatus('pod/unready', containerStatus('Running', { state: { running: {} } })),
  ),
  failureCase('resources', 'scheduling', 'No node has enough cpu', 'Deployment/huge', [
    workload('huge', { resources: { requests: { cpu: '9000' } } }),
  ]),
  failureCase(
    'node selector',
    'scheduling',
    /^No node matches the node selector/,
    'Deployment/unschedulable',
    [workload('unschedulable', {}, { nodeSelector: { disk: 'tape' } })],
  ),
  failureCase(
    'missing PVC',
    'missing',
    'PersistentVolumeClaim absent not found',
    'PersistentVolumeClaim/absent',
    [workload('no-pvc', {}, pvcVolume('absent'))],
  ),
  failureCase('missing StorageClass', 'missing', 'StorageClass gold not found', 'StorageClass/gold', [
    object('v1', 'PersistentVolumeClaim', 'data', {
      spec: {
        storageClassName: 'gold',
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
      },
    }),
    workload('stateful', {}, pvcVolume('data'), { kind: 'StatefulSet' }),
  ]),
  failureCase(
    'missing Secret',
    'missing',
    'Secret db-password not found',
    'Secret/db-password',
    ['orders', 'invoices'].map(name =>
      workload(
        name,
        { envFrom: [{ secretRef: { name: 'db-password' } }] },
        {},
        { replicas: 20, labels: unmanagedLabels },
      ),
    ),
  ),
  failureCase('missing ConfigMap', 'missing', 'ConfigMap settings not found', 'ConfigMap/settings', [
    workload(
      'no-config',
      { volumeMounts: [{ name: 'a', mountPath: '/etc/app' }] },
      { volumes: [{ name: 'a', configMap: { name: 'settings' } }] },
      { labels: unmanagedLabels },
    ),
  ]),
  failureCase(
    'missing key',
    'key',
    'ConfigMap flags has no key mode',
    'ConfigMap/flags',
    [
      object('v1', 'ConfigMap', 'flags'),
      pod('keyless', {
        env: [{ name: 'MODE', valueFrom: { configMapKeyRef: { name: 'flags', key: 'mode' } } }],
      }),
    ],
    patchStatus(
      'pod/keyless',
      containerStatus('Pending', {
        state: {
          waiting: {
            reason: 'CreateContainerConfigError',
            message: `couldn't find key mode in ConfigMap ${namespace}/flags`,
          },
        },
      }),
    ),
  ),
]

const admissionFailures: readonly FailureCase[] = [
  failureCase('missing ServiceAccount', 'missing', 'ServiceAccount robot not found', 'ServiceAccount/robot', [
    workload('worker', {}, { serviceAccountName: 'robot' }),
  ]),
  failureCase('quota', 'quota', 'ResourceQuota no-pods blocks new Pods', 'ResourceQuota/no-pods', [
    workload('over-quota', {}, {}, { kind: 'StatefulSet', ...inNamespace('limited') }),
  ]),
  failureCase('LimitRange', 'limitRange', 'LimitRange small denies new Pods', 'LimitRange/small', [
    workload('large', { resources: { limits: { memory: '1Gi' } } }, {}, inNamespace('ranged')),
  ]),
  failureCase('Pod Security', 'podSecurity', /level of namespace locked denies/, 'Namespace/locked', [
    workload('host', {}, { hostPID: true }, inNamespace('locked')),
  ]),
  failureCase('policy', 'policy', 'Policy no-latest denies new Pods', 'ValidatingAdmissionPolicy/no-latest', [
    workload('latest', { image: 'app:latest' }),
  ]),
  failureCase(
    'webhook denial',
    'webhook',
    'Webhook denied.example.com denies new Pods',
    'ValidatingWebhookConfiguration/denied',
    [workload('denied')],
  ),
  failureCase('webhook outage', 'webhook', /^Some Pod changes are blocked/, 'Service/absent', [
    workload('unreachable'),
  ]),
]

const otherFailures: readonly FailureCase[] = [
  failureCase('selector', 'selector', 'Service typo selects no Pods', 'Service/typo', [
    object('v1', 'Service', 'typo', { spec: { selector: { app: 'wbe' }, ports: [{ port: 80 }] } }),
  ]),
  failureCase('Ingress', 'missing', 'Service frontend not found', 'Service/frontend', [
    object('networking.k8s.io/v1', 'Ingress', 'site', {
      spec: { defaultBackend: { service: { name: 'frontend', port: { number: 80 } } } },
    }),
  ]),
  failureCase('targetPort', 'targetPort', /^targetPort htp of Service misnamed/, 'Service/misnamed', [
    workload('misnamed', { ports: [{ name: 'http', containerPort: 8080 }] }),
    object('v1', 'Service', 'misnamed', {
      spec: { selector: { app: 'misnamed' }, ports: [{ port: 80, targetPort: 'htp' }] },
    }),
  ]),
  failureCase('backend port', 'servicePort', 'Service manual has no port 9999', 'Ingress/wrong-port', [
    object('v1', 'Service', 'manual', { spec: { ports: [{ port: 80 }] } }),
    object('networking.k8s.io/v1', 'Ingress', 'wrong-port', {
      spec: { defaultBackend: { service: { name: 'manual', port: { number: 9999 } } } },
    }),
  ]),
  failureCase('route', 'missing', 'Service backend not found', 'Service/backend', [
    object('gateway.networking.k8s.io/v1', 'HTTPRoute', 'api', {
      spec: { rules: [{ backendRefs: [{ name: 'backend', port: 80 }] }] },
    }),
  ]),
  failureCase('autoscaler', 'missing', 'Deployment renamed not found', 'Deployment/renamed', [
    object('autoscaling/v2', 'HorizontalPodAutoscaler', 'scaler', {
      spec: {
        maxReplicas: 2,
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'renamed' },
      },
    }),
  ]),
  failureCase(
    'finalizer',
    'finalizer',
    'Deletion of ConfigMap held waits for finalizer example.com/backup',
    'ConfigMap/held',
    [object('v1', 'ConfigMap', 'held', {}, { finalizers: ['example.com/backup'] })],
    ['delete', 'configmap/held', '-n', namespace, '--wait=false'],
  ),
  failureCase(
    'custom resource',
    'status',
    'Certificate expired is degraded: Expired',
    'Certificate/expired',
    [
      object('cert-manager.io/v1', 'Certificate', 'expired', {
        spec: { secretName: 'expired', issuerRef: { name: 'ca' } },
      }),
    ],
    patchStatus('certificate/expired', {
      conditions: [
        { type: 'Ready', status: 'False', reason: 'Expired', message: 'Certificate expired on 1 January.' },
      ],
    }),
  ),
]

export const failureCases: readonly FailureCase[] = [...podFailures, ...admissionFailures, ...otherFailures]
