import type { KubeObject } from '#shared/kube/index.ts'
import type { Random } from './random.ts'

/** A kind that the fuzzer sends requests for. */
export interface FuzzKind {
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly kind: string
  readonly isNamespaced: boolean
  readonly subresources: readonly string[]
  /** Generates the fields other than `apiVersion`, `kind` and `metadata`. */
  readonly content: (random: Random) => Readonly<Record<string, unknown>>
}

export const customGroup = 'fuzz.example.com'
export const customVersions: readonly string[] = [`${customGroup}/v1`, `${customGroup}/v2`]

export const kinds: readonly FuzzKind[] = [
  {
    group: '',
    version: 'v1',
    resource: 'configmaps',
    kind: 'ConfigMap',
    isNamespaced: true,
    subresources: [],
    content: random => ({
      ...random.maybe(0.85, () => ({ data: generateData(random) })),
      ...random.maybe(0.1, () => ({ immutable: false })),
    }),
  },
  {
    group: 'apps',
    version: 'v1',
    resource: 'deployments',
    kind: 'Deployment',
    isNamespaced: true,
    subresources: ['scale', 'status'],
    content: random => ({
      spec: {
        replicas: 0,
        selector: { matchLabels: { app: 'x' } },
        template: { metadata: { labels: { app: 'x' } }, spec: podSpec(random) },
        ...random.maybe(0.2, () => ({ paused: random.chance(0.5) })),
        ...random.maybe(0.2, () => ({ minReadySeconds: random.int(9) })),
      },
    }),
  },
  {
    group: '',
    version: 'v1',
    resource: 'pods',
    kind: 'Pod',
    isNamespaced: true,
    subresources: ['status', 'eviction'],
    content: random => ({ spec: { ...podSpec(random), nodeSelector: { unschedulable: 'x' } } }),
  },
  {
    group: '',
    version: 'v1',
    resource: 'services',
    kind: 'Service',
    isNamespaced: true,
    subresources: ['status'],
    content: random => ({
      spec: {
        clusterIP: 'None',
        selector: { app: random.pick(['x', 'y']) },
        ports: [
          { name: 'web', port: random.pick([80, 443, 8080, 30000]) },
          ...(random.chance(0.3)
            ? [{ name: 'other', port: 9000, targetPort: random.pick(['http', 9001]) }]
            : []),
        ],
      },
    }),
  },
  {
    group: 'autoscaling',
    version: 'v2',
    resource: 'horizontalpodautoscalers',
    isNamespaced: true,
    kind: 'HorizontalPodAutoscaler',
    subresources: [],
    content: random => ({
      spec: {
        ...scaleTarget(random),
        metrics: [
          {
            type: 'Resource',
            resource: {
              name: 'cpu',
              target: { type: 'Utilization', averageUtilization: 40 + random.int(50) },
            },
          },
        ],
      },
    }),
  },
  {
    group: 'autoscaling',
    version: 'v1',
    resource: 'horizontalpodautoscalers',
    isNamespaced: true,
    kind: 'HorizontalPodAutoscaler',
    subresources: [],
    content: random => ({
      spec: {
        ...scaleTarget(random),
        ...random.maybe(0.8, () => ({ targetCPUUtilizationPercentage: 40 + random.int(50) })),
      },
    }),
  },
  ...['v1', 'v2'].map(version => ({
    group: customGroup,
    version,
    resource: 'widgets',
    kind: 'Widget',
    isNamespaced: true,
    subresources: ['status'],
    content: (random: Random) => ({
      spec: {
        size: random.pick([1, 3, 5, 8]),
        ...random.maybe(0.5, () => ({ colour: random.pick(['red', 'blue', 'green']) })),
        ...random.maybe(0.3, () => ({ names: random.sample(['a', 'b', 'c']) })),
        ...random.maybe(0.1, () => ({ unknownField: 'x' })),
      },
    }),
  })),
  {
    group: '',
    version: 'v1',
    resource: 'secrets',
    kind: 'Secret',
    isNamespaced: true,
    subresources: [],
    content: random => ({
      ...random.maybe(0.4, () => ({ type: random.pick(['Opaque', 'example.com/custom']) })),
      ...random.maybe(0.7, () => ({ data: { k: random.pick(['YQ==', '']) } })),
      ...random.maybe(0.4, () => ({ stringData: { max: random.pick(['1', '10']) } })),
    }),
  },
  {
    group: '',
    version: 'v1',
    resource: 'persistentvolumeclaims',
    isNamespaced: true,
    subresources: [],
    kind: 'PersistentVolumeClaim',
    content: random => ({
      spec: {
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: random.pick(['1Gi', '500Mi', '0.5Gi']) } },
        ...random.maybe(0.4, () => ({ storageClassName: random.pick(['', 'absent']) })),
      },
    }),
  },
  {
    group: 'batch',
    version: 'v1',
    resource: 'jobs',
    kind: 'Job',
    isNamespaced: true,
    subresources: ['status'],
    content: random => ({
      spec: {
        suspend: true,
        ...random.maybe(0.5, () => ({ parallelism: random.int(3) })),
        template: { spec: { ...podSpec(random), restartPolicy: random.pick(['Never', 'OnFailure']) } },
      },
    }),
  },
  {
    group: 'coordination.k8s.io',
    version: 'v1',
    resource: 'leases',
    kind: 'Lease',
    isNamespaced: true,
    subresources: [],
    content: random => ({
      spec: { holderIdentity: random.pick(['a', 'b']), leaseDurationSeconds: 1 + smallInt(random) },
    }),
  },
  {
    group: '',
    version: 'v1',
    resource: 'serviceaccounts',
    kind: 'ServiceAccount',
    isNamespaced: true,
    subresources: ['token'],
    content: random => random.maybe(0.3, () => ({ automountServiceAccountToken: random.chance(0.5) })),
  },
  {
    group: 'rbac.authorization.k8s.io',
    version: 'v1',
    resource: 'clusterroles',
    kind: 'ClusterRole',
    isNamespaced: false,
    subresources: [],
    content: random => ({
      rules: [
        {
          apiGroups: [''],
          resources: random.sample(['pods', 'configmaps', 'secrets']),
          verbs: random.pick([['get'], ['*'], ['get', 'list']]),
        },
      ],
    }),
  },
  {
    group: '',
    version: 'v1',
    resource: 'namespaces',
    kind: 'Namespace',
    isNamespaced: false,
    subresources: ['status'],
    content: () => ({}),
  },
]

const smallInt = (random: Random): number => random.int(9)

function generateData(random: Random): Readonly<Record<string, string>> {
  const keys = random.sample(['k', 'max', 'level', 'a.b'])
  return Object.fromEntries(keys.map(key => [key, random.pick(['1', '2', '10', 'x', 'high', ''])]))
}

function podSpec(random: Random): Readonly<Record<string, unknown>> {
  return {
    containers: random.times(1 + random.int(2), index => ({
      name: `c${index}`,
      image: random.pick(['web', 'web:1', 'registry.example.com/web:latest', 'web@sha256:abc']),
      ...random.maybe(0.4, () => ({
        resources: { requests: { cpu: random.pick(['100m', '0.5', '1000m']), memory: '64Mi' } },
      })),
      ...random.maybe(0.3, () => ({ env: [{ name: 'A', value: random.pick(['1', 'two']) }] })),
      ...random.maybe(0.2, () => ({ securityContext: { privileged: random.chance(0.5) } })),
      ...random.maybe(0.2, () => ({ ports: [{ containerPort: random.pick([80, 8080]) + index }] })),
    })),
    ...random.maybe(0.2, () => ({ volumes: [{ name: 'v', emptyDir: {} }] })),
    ...random.maybe(0.2, () => ({ hostNetwork: random.chance(0.5) })),
    ...random.maybe(0.06, () => ({ serviceAccountName: random.pick(['absent', 'default', 'stored']) })),
    ...random.maybe(0.06, () => ({ priorityClassName: random.pick(['absent', 'system-cluster-critical']) })),
    ...random.maybe(0.03, () => ({ runtimeClassName: 'absent' })),
  }
}

function scaleTarget(random: Random): Readonly<Record<string, unknown>> {
  return {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'stored' },
    minReplicas: 1,
    maxReplicas: 2 + random.int(8),
  }
}

/** Uses few distinct keys and values, so that selectors often match. `cell` is the fuzz scenario's name. */
export function generateLabels(random: Random, cell: string): Readonly<Record<string, string>> {
  return {
    ...random.maybe(0.85, () => ({ 'fuzz-cell': cell })),
    ...random.maybe(0.5, () => ({ tier: random.pick(['web', 'db', '']) })),
    ...random.maybe(0.3, () => ({ env: random.pick(['prod', 'test']) })),
  }
}

export function generateObject(
  { group, version, kind, isNamespaced, content }: FuzzKind,
  metadata: { readonly name?: string; readonly generateName?: string; readonly namespace: string },
  random: Random,
  cell: string,
): KubeObject {
  const { namespace, ...nameFields } = metadata
  const labels = generateLabels(random, cell)
  return {
    apiVersion: group === '' ? version : `${group}/${version}`,
    kind,
    metadata: {
      ...nameFields,
      ...(isNamespaced ? { namespace } : {}),
      ...(Object.keys(labels).length > 0 ? { labels } : {}),
      ...random.maybe(0.3, () => ({ annotations: { note: random.pick(['x', 'a b']) } })),
    } as KubeObject['metadata'],
    ...content(random),
  }
}

const widgetSchema = (extra: object) => ({
  openAPIV3Schema: {
    type: 'object',
    required: ['spec'],
    properties: {
      spec: {
        type: 'object',
        properties: {
          size: { type: 'integer', minimum: 1, maximum: 7 },
          colour: { type: 'string', enum: ['red', 'blue'], default: 'blue' },
          names: { type: 'array', maxItems: 5, items: { type: 'string', maxLength: 20 } },
          ...extra,
        },
        'x-kubernetes-validations': [{ rule: 'self.size != 3 || self.colour == "red"' }],
      },
      status: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
    },
  },
})

/** A namespaced CRD with two versions, and a cluster-scoped CRD for parameters. */
export const fuzzCrds: readonly KubeObject[] = [
  {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `widgets.${customGroup}` },
    spec: {
      group: customGroup,
      scope: 'Namespaced',
      names: { plural: 'widgets', singular: 'widget', kind: 'Widget', listKind: 'WidgetList' },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          subresources: { status: {} },
          schema: widgetSchema({ depth: { type: 'integer' } }),
        },
        {
          name: 'v2',
          served: true,
          storage: false,
          subresources: { status: {} },
          schema: widgetSchema({ depth: { type: 'integer', default: 4 } }),
        },
      ],
    },
  },
  {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `limits.${customGroup}` },
    spec: {
      group: customGroup,
      scope: 'Cluster',
      names: { plural: 'limits', singular: 'limit', kind: 'Limit', listKind: 'LimitList' },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        },
      ],
    },
  },
]
