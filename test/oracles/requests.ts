/** Seeded requests for the policies in `fixtures`. */
import type { KubeObject } from '#shared/kube/index.ts'
import { createRandom } from '../live/celRandom.ts'

export interface OracleRequest {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'
  /** The stored object for a deletion. */
  readonly object: KubeObject
  readonly oldObject?: KubeObject
  readonly subresource?: { readonly name: string; readonly parent: KubeObject }
  readonly user: { readonly username: string; readonly groups: readonly string[] }
}

export const namespaces = ['shop', 'shop-dev', 'lab', 'filtered']
const requestCount = 200

/** The ConfigMaps that exist before the policies, for updates and deletions. */
export const storedObjects: readonly KubeObject[] = namespaces.flatMap(namespace =>
  [{ team: 'web', tier: 'web' }, { tier: 'db' }].map(labels => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `stored-${labels.tier}`, namespace, labels },
    data: { mode: 'normal' },
  })),
)

type Picker = <Value>(...values: readonly [Value, ...Value[]]) => Value

function randomLabels(pick: Picker): { readonly labels?: Record<string, string> } {
  const labels = {
    ...pick<object>({}, { team: 'web' }),
    ...pick<object>({}, { tier: 'web' }, { tier: 'db' }),
  }
  return Object.keys(labels).length === 0 ? {} : { labels }
}

function randomContent(
  kind: string,
  pick: Picker,
): { readonly apiVersion: string } & Record<string, unknown> {
  const spec = {
    containers: [{ name: 'app', image: pick('nginx:1.27', 'nginx:1.27', 'nginx:latest') }],
    ...pick<object>({}, {}, { hostNetwork: true }),
  }
  const metadata = { labels: { app: 'web', ...randomLabels(pick).labels } }
  switch (kind) {
    case 'Pod':
      return { apiVersion: 'v1', spec }
    case 'Deployment': {
      const selector = { matchLabels: { app: 'web' } }
      return {
        apiVersion: 'apps/v1',
        spec: { replicas: pick(1, 3, 9), selector, template: { metadata, spec } },
      }
    }
    case 'CronJob': {
      const template = { metadata, spec: { ...spec, restartPolicy: 'Never' } }
      return { apiVersion: 'batch/v1', spec: { schedule: '0 3 * * *', jobTemplate: { spec: { template } } } }
    }
    case 'Service':
      return {
        apiVersion: 'v1',
        spec: pick<object>(
          { ports: [{ port: 80 }] },
          { type: 'ExternalName', externalName: 'db.example.com' },
        ),
      }
    case 'ConfigMap':
      return {
        apiVersion: 'v1',
        data: pick<object>({ mode: 'normal' }, { mode: 'debug' }, { mode: 'trace' }, { size: '1' }),
      }
    default:
      return { apiVersion: 'v1' }
  }
}

export function seededRequests(seed: number): readonly OracleRequest[] {
  const random = createRandom(seed)
  const choose = <Value>(values: readonly Value[]): Value =>
    values[Math.floor(random() * values.length)] as Value
  const pick: Picker = (...values) => choose(values)
  return Array.from({ length: requestCount }, (_, index): OracleRequest => {
    const groups = ['system:masters', ...pick<string[]>([], [], [], ['operators']), 'system:authenticated']
    const user = { username: pick('ada', 'bob'), groups }
    const operation = choose<OracleRequest['operation']>([...Array(10).fill('CREATE'), 'UPDATE', 'DELETE'])
    const stored = choose(storedObjects)
    if (operation === 'DELETE') return { operation, user, object: stored }
    if (operation === 'UPDATE') {
      const metadata = {
        name: stored.metadata.name,
        namespace: stored.metadata.namespace,
        ...randomLabels(pick),
      }
      const object = { kind: 'ConfigMap', ...randomContent('ConfigMap', pick), metadata } as KubeObject
      return { operation, user, object, oldObject: stored }
    }
    const kind = pick(
      'Pod',
      'Pod',
      'Deployment',
      'Deployment',
      'CronJob',
      'Service',
      'Service',
      'ConfigMap',
      'ConfigMap',
      'Namespace',
    )
    const metadata = {
      name: `${pick('web', 'agent')}-${index}`,
      ...(kind === 'Namespace' ? {} : { namespace: choose(namespaces) }),
      ...randomLabels(pick),
    }
    return { operation, user, object: { kind, ...randomContent(kind, pick), metadata } }
  })
}
