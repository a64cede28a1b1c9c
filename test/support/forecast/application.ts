/** The application namespace of a fixture copy. */
import type { KubeObject } from '#shared/kube/index.ts'
import { container, object } from '../platform/objects.ts'
import type { KeyPair } from '../realistic/conversion.ts'
import { type Copy, copyLabel } from './copy.ts'

export const selectorOf = (app: string): object => ({ matchLabels: { app } })

export function podTemplate({ id }: Copy, app: string, containerFields: object, spec: object = {}): object {
  const resources = { requests: { cpu: '100m', memory: '128Mi' }, limits: { memory: '256Mi' } }
  return {
    metadata: { labels: { app, release: 'stable' } },
    spec: {
      terminationGracePeriodSeconds: 0,
      tolerations: [{ key: copyLabel, value: id, effect: 'NoSchedule' }],
      containers: [{ ...container, resources, ...containerFields }],
      ...spec,
    },
  }
}

/** Makes the scheduler's choice reproducible. */
export function preferDisk(disk: 'ssd' | 'hdd'): object {
  const preference = { matchExpressions: [{ key: 'disk', operator: 'In', values: [disk] }] }
  return { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] } }
}

export function service(
  namespace: string,
  app: string,
  portName: string,
  port: number,
  spec = {},
): KubeObject {
  return object('v1', 'Service', `${namespace}/${app}`, {
    spec: {
      selector: { app, release: 'stable' },
      ports: [{ name: portName, port, targetPort: portName }],
      ...spec,
    },
  })
}

export const mounts = (...names: readonly string[]): readonly object[] =>
  names.map(name => ({ name, mountPath: `/mnt/${name}` }))

export const tlsSecret = (id: string, { cert, key }: KeyPair): KubeObject =>
  object('v1', 'Secret', id, {
    type: 'kubernetes.io/tls',
    data: { 'tls.crt': btoa(cert), 'tls.key': btoa(key) },
  })

const password = { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'credentials', key: 'password' } } }

const claimSpec = ({ id }: Copy): object => ({
  storageClassName: id,
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
})

function webObjects(copy: Copy): readonly KubeObject[] {
  const id = `${copy.appNamespace}/web`
  const selector = selectorOf('web')
  const host = `${copy.id}.example.com`
  const template = podTemplate(
    copy,
    'web',
    {
      ports: [{ name: 'http', containerPort: 8080 }],
      env: [password, { name: 'MODE', valueFrom: { configMapKeyRef: { name: 'settings', key: 'mode' } } }],
      envFrom: [{ configMapRef: { name: 'flags', optional: true } }],
      volumeMounts: mounts('config'),
    },
    {
      serviceAccountName: 'web',
      priorityClassName: copy.id,
      volumes: [
        { name: 'config', configMap: { name: 'files', items: [{ key: 'web.conf', path: 'web.conf' }] } },
      ],
      topologySpreadConstraints: [
        {
          maxSkew: 1,
          topologyKey: 'kubernetes.io/hostname',
          whenUnsatisfiable: 'DoNotSchedule',
          nodeTaintsPolicy: 'Honor',
          labelSelector: selector,
        },
      ],
    },
  )
  const strategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  const paths = [
    { path: '/', pathType: 'Prefix', backend: { service: { name: 'web', port: { name: 'http' } } } },
  ]
  return [
    object('apps/v1', 'Deployment', id, { spec: { replicas: 2, selector, strategy, template } }),
    object('v1', 'ServiceAccount', id),
    service(copy.appNamespace, 'web', 'http', 80),
    object('networking.k8s.io/v1', 'Ingress', id, {
      spec: {
        ingressClassName: 'nginx',
        tls: [{ hosts: [host], secretName: 'web-tls' }],
        rules: [{ host, http: { paths } }],
      },
    }),
    object('policy/v1', 'PodDisruptionBudget', id, { spec: { minAvailable: 1, selector } }),
    object('autoscaling/v2', 'HorizontalPodAutoscaler', id, {
      spec: {
        minReplicas: 2,
        maxReplicas: 4,
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      },
    }),
  ]
}

function otherWorkloads(copy: Copy): readonly KubeObject[] {
  const namespace = copy.appNamespace
  const worker = podTemplate(
    copy,
    'worker',
    { envFrom: [{ secretRef: { name: 'queue' } }], volumeMounts: mounts('uploads') },
    {
      nodeSelector: { disk: 'ssd' },
      volumes: [
        { name: 'uploads', persistentVolumeClaim: { claimName: 'uploads' } },
        { name: 'unmounted', configMap: { name: 'legacy' } },
      ],
    },
  )
  const db = podTemplate(
    copy,
    'db',
    { ports: [{ name: 'sql', containerPort: 5432 }], env: [password], volumeMounts: mounts('data') },
    { affinity: preferDisk('hdd') },
  )
  const sources = [
    { configMap: { name: 'files' } },
    { secret: { name: 'queue', items: [{ key: 'token', path: 'token' }] } },
  ]
  const agent = podTemplate(
    copy,
    'agent',
    { ports: [{ name: 'metrics', containerPort: 9100, hostPort: 9100 }], volumeMounts: mounts('config') },
    { nodeSelector: { 'kubernetes.io/os': 'linux' }, volumes: [{ name: 'config', projected: { sources } }] },
  )
  const report = podTemplate(
    copy,
    'report',
    { envFrom: [{ configMapRef: { name: 'report' } }], resources: {} },
    { restartPolicy: 'Never', serviceAccountName: 'report' },
  )
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: claimSpec(copy) }]
  return [
    object('apps/v1', 'Deployment', `${namespace}/worker`, {
      spec: { replicas: 1, selector: selectorOf('worker'), strategy: { type: 'Recreate' }, template: worker },
    }),
    object('apps/v1', 'StatefulSet', `${namespace}/db`, {
      spec: {
        replicas: 1,
        serviceName: 'db',
        selector: selectorOf('db'),
        template: db,
        volumeClaimTemplates,
      },
    }),
    object('apps/v1', 'DaemonSet', `${namespace}/agent`, {
      spec: { selector: selectorOf('agent'), template: agent },
    }),
    // Scheduled for leap days, so that only the oracle starts a Job.
    object('batch/v1', 'CronJob', `${namespace}/report`, {
      spec: { schedule: '0 3 29 2 *', jobTemplate: { spec: { template: report } } },
    }),
    object('v1', 'ServiceAccount', `${namespace}/report`),
    service(namespace, 'db', 'sql', 5432, { clusterIP: 'None' }),
  ]
}

function boundClaim(copy: Copy, name: string): readonly KubeObject[] {
  const volumeName = `${copy.id}-${name}`
  return [
    object('v1', 'PersistentVolume', volumeName, {
      spec: {
        storageClassName: copy.id,
        accessModes: ['ReadWriteOnce'],
        capacity: { storage: '1Gi' },
        hostPath: { path: `/mnt/${name}` },
      },
    }),
    object('v1', 'PersistentVolumeClaim', `${copy.appNamespace}/${name}`, {
      spec: { ...claimSpec(copy), volumeName },
    }),
  ]
}

/** Workloads are in the order of their replacement. `web` is last, because a blocked surge Pod would race the others for quota. */
export function applicationObjects(copy: Copy, tls: KeyPair): readonly KubeObject[] {
  const core = (kind: string, name: string, fields: object): KubeObject =>
    object('v1', kind, `${copy.appNamespace}/${name}`, fields)
  return [
    ...otherWorkloads(copy),
    ...webObjects(copy),
    ...boundClaim(copy, 'uploads'),
    ...boundClaim(copy, 'data-db-0'),
    object('storage.k8s.io/v1', 'StorageClass', copy.id, { provisioner: 'kubernetes.io/no-provisioner' }),
    object('scheduling.k8s.io/v1', 'PriorityClass', copy.id, { value: 1000, preemptionPolicy: 'Never' }),
    core('ConfigMap', 'settings', { data: { mode: 'production', theme: 'light' } }),
    core('ConfigMap', 'files', { data: { 'web.conf': 'workers 4', 'agent.conf': 'interval 30' } }),
    core('ConfigMap', 'flags', { data: { BETA: 'off' } }),
    core('ConfigMap', 'legacy', { data: { format: 'xml' } }),
    core('ConfigMap', 'report', { data: { FORMAT: 'csv' } }),
    core('Secret', 'credentials', { data: { username: btoa('shop'), password: btoa('test-password') } }),
    core('Secret', 'queue', { data: { token: btoa('test-token') } }),
    tlsSecret(`${copy.appNamespace}/web-tls`, tls),
    core('ResourceQuota', 'compute', {
      spec: { hard: { pods: '12', 'requests.cpu': '2', 'limits.memory': '4Gi' } },
    }),
    core('LimitRange', 'defaults', {
      spec: {
        limits: [
          {
            type: 'Container',
            defaultRequest: { cpu: '50m', memory: '64Mi' },
            default: { memory: '256Mi' },
            max: { memory: '1Gi' },
          },
        ],
      },
    }),
  ]
}
