/** Requests for the trace tests, each with a title, an object, CLI flags and the expected verdict. */

export const configMap = (
  name: string,
  data: Readonly<Record<string, string>> = {},
  overrides: object = {},
) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'traced', ...overrides },
  data,
})

const podHeader = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'traced' },
})
export const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'new', namespace: 'traced' },
  spec: {
    selector: { matchLabels: { app: 'a' } },
    template: {
      metadata: { labels: { app: 'a' } },
      spec: {
        containers: [
          {
            name: 'a',
            image: 'a',
            ports: [{ containerPort: 80 }],
            resources: { requests: { cpu: '1000m' } },
          },
        ],
      },
    },
  },
}

export const requests: readonly (readonly [string, object, readonly string[], 'allowed' | 'denied'])[] = [
  ['an object that violates no policy', configMap('plain'), [], 'allowed'],
  ['a policy denial', configMap('denied', { forbidden: 'yes' }), [], 'denied'],
  ['a denial with a messageExpression', configMap('long-name-that-is-rejected'), [], 'denied'],
  ['a policy warning', configMap('warned', { legacy: 'yes' }), [], 'allowed'],
  ['a label added by a policy', configMap('labeled', { label: 'web' }), [], 'allowed'],
  ['an allowed update', configMap('stored', { a: '2' }), ['--operation', 'update'], 'allowed'],
  [
    'an update to a frozen key',
    configMap('stored', { a: '1', frozen: 'no' }),
    ['--operation', 'update'],
    'denied',
  ],
  ['an allowed deletion', configMap('stored'), ['--operation', 'delete'], 'allowed'],
  ['a denied deletion', configMap('critical'), ['--operation', 'delete'], 'denied'],
  ['a missing namespace', configMap('plain', {}, { namespace: 'absent' }), [], 'denied'],
  ['a user without permissions', configMap('plain'), ['--as', 'guest'], 'denied'],
  [
    'an object that fails validation',
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'invalid', namespace: 'traced' },
      spec: { replicas: 1 },
    },
    [],
    'denied',
  ],
  [
    'a Pod that exceeds the quota',
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'large', namespace: 'limited' },
      spec: { containers: [{ name: 'a', image: 'a', resources: { requests: { cpu: '9' } } }] },
    },
    [],
    'denied',
  ],
  ['a Deployment with defaulted fields', deployment, [], 'allowed'],
  [
    'a Pod mutated by admission plugins',
    { ...podHeader('small'), spec: { containers: [{ name: 'a', image: 'a:1' }] } },
    [],
    'allowed',
  ],
  [
    'a ServiceAccount without permissions',
    configMap('plain'),
    ['--as', 'system:serviceaccount:traced:default'],
    'denied',
  ],
  [
    'scaling an existing object',
    {
      apiVersion: 'autoscaling/v1',
      kind: 'Scale',
      metadata: { name: 'scaled', namespace: 'traced' },
      spec: { replicas: 3 },
    },
    ['--operation', 'update', '--subresource', 'scale', '--resource', 'deployments'],
    'allowed',
  ],
  [
    'deleting the default namespace',
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } },
    ['--operation', 'delete'],
    'denied',
  ],
]
