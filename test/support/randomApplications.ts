/** Generates objects from a few names, so that their references often match and often break. */
import type { KubeObject } from '#shared/kube/index.ts'
import { object } from './platform/objects.ts'
import { seededRandom } from './random.ts'

const keyOf = ({ kind, metadata }: KubeObject) => `${kind}/${metadata.namespace}/${metadata.name}`

export const runningStatus = {
  phase: 'Running',
  conditions: [{ type: 'Ready', status: 'True' }],
  containerStatuses: [{ name: 'app', ready: true, state: { running: {} } }],
}

export function createChangeGenerator(seed: number) {
  const random = seededRandom(seed)
  const pick = <T>(...items: T[]) => items[Math.floor(random() * items.length)] as T
  const name = () => pick('a', 'b')
  const podSpec = () => ({
    containers: [
      {
        name: 'app',
        ports: [{ name: name(), containerPort: 80 }],
        envFrom: [{ [pick('secretRef', 'configMapRef')]: { name: name() } }],
      },
    ],
  })
  const pullError = {
    phase: 'Pending',
    containerStatuses: [{ name: 'app', state: { waiting: { reason: 'ErrImagePull' } } }],
  }
  const builders: ((id: string) => KubeObject)[] = [
    id => object('v1', pick('ConfigMap', 'Secret'), id),
    id =>
      object('v1', 'Service', id, {
        spec: {
          selector: { app: name() },
          ports: [{ port: pick(80, 81), targetPort: pick<unknown>(80, name()) }],
        },
      }),
    id =>
      object('networking.k8s.io/v1', 'Ingress', id, {
        spec: { defaultBackend: { service: { name: name(), port: { number: 80 } } } },
      }),
    id =>
      object('networking.k8s.io/v1', 'NetworkPolicy', id, {
        spec: { podSelector: { matchLabels: { app: name() } }, policyTypes: ['Ingress'] },
      }),
    id =>
      object('apps/v1', 'StatefulSet', id, {
        spec: { replicas: 1, template: { metadata: { labels: { app: name() } }, spec: podSpec() } },
        status: { replicas: 1, updatedReplicas: 1, availableReplicas: 1, readyReplicas: pick(0, 1, 1) },
      }),
    id =>
      object(
        'v1',
        'Pod',
        id,
        {
          spec: podSpec(),
          status: pick<object>(runningStatus, runningStatus, pullError, { phase: 'Succeeded' }),
        },
        {
          labels: { app: name() },
          ownerReferences: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: name(), controller: true }],
        },
      ),
  ]
  const objects = new Map<string, KubeObject>()
  /** Creates, replaces or deletes one of `objects`. */
  const change = () => {
    const target = pick(...builders)(`${pick('x', 'y')}/${name()}`)
    const before = objects.get(keyOf(target)) ?? null
    const after = before !== null && random() < 0.4 ? null : target
    if (after === null) objects.delete(keyOf(target))
    else objects.set(keyOf(target), after)
    return { before, after, target }
  }
  return { objects, change, changes: (length: number) => Array.from({ length }, change) }
}
