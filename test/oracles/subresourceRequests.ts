/** Requests for `pods/exec`, `pods/eviction` and `deployments/scale`, and for their parent kinds. */
import type { KubeObject } from '#shared/kube/index.ts'
import { namespaces, type OracleRequest, seededRequests } from './requests.ts'

const podSpec = { schedulerName: 'none', containers: [{ name: 'app', image: 'nginx:1.27' }] }
const labels = { app: 'stored' }

export const storedWorkloads: readonly KubeObject[] = namespaces.flatMap(namespace =>
  ['web', 'agent'].flatMap(name => [
    { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace }, spec: podSpec },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace },
      spec: {
        replicas: 0,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: podSpec },
      },
    },
  ]),
)

function requestsFor(parent: KubeObject, username: string): readonly OracleRequest[] {
  const { metadata } = parent
  const user = { username, groups: ['system:masters', 'system:authenticated'] }
  const scale = (replicas: number): KubeObject => ({
    apiVersion: 'autoscaling/v1',
    kind: 'Scale',
    metadata,
    spec: { replicas },
  })
  if (parent.kind === 'Deployment')
    return [2, 9].map(replicas => ({
      operation: 'UPDATE',
      user,
      object: scale(replicas),
      oldObject: scale(0),
      subresource: { name: 'scale', parent },
    }))
  const options = {
    apiVersion: 'v1',
    kind: 'PodExecOptions',
    command: ['true'],
    stdout: true,
  } as unknown as KubeObject
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata }
  return [
    { operation: 'CONNECT', user, object: options, subresource: { name: 'exec', parent } },
    { operation: 'CREATE', user, object: eviction, subresource: { name: 'eviction', parent } },
  ]
}

export const subresourceRequests = (seed: number): readonly OracleRequest[] => [
  ...storedWorkloads.flatMap(parent => ['ada', 'bob'].flatMap(username => requestsFor(parent, username))),
  ...seededRequests(seed)
    .filter(({ object }) => ['Pod', 'Deployment'].includes(object.kind))
    .slice(0, 36),
]
