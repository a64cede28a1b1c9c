import { isPortNumber, portBehind, portOfPod, portOfService } from '#shared/kinds/index.ts'
import { at, isPodReady, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import type { Target } from './target.ts'

/** A Pod that a port forward could connect to. */
export interface Candidate {
  readonly namespace: string
  readonly name: string
  /** Falls back to `namespace/name` if the EndpointSlice has no UID. */
  readonly uid: string
  /** Whether the Pod can accept new connections. */
  readonly isReady: boolean
  /** Whether the Pod has succeeded or failed. */
  readonly isOver: boolean
  /** Milliseconds since the epoch. */
  readonly created: number
  /** Resolves a port name or number to this Pod's port, or null if there is none. */
  portOf(asked: string): number | null
}

export interface PodRules {
  /** The Service that requested ports refer to. Null means they are Pod ports. */
  readonly service: KubeObject | null
  /** Accept running Pods even if they are not ready. */
  readonly takesUnready: boolean
}

/** Readiness is ignored for a Pod targeted by name, and with `publishNotReadyAddresses`. */
export function takesUnready({ pods, service }: Target): boolean {
  return pods.type === 'pod' || at(service, 'spec', 'publishNotReadyAddresses') === true
}

export function candidateOfPod(pod: KubeObject, { service, takesUnready }: PodRules): Candidate {
  const phase = textAt(pod, 'status', 'phase')
  const isLeaving = pod.metadata.deletionTimestamp !== undefined
  const spec = pod.spec
  return {
    namespace: pod.metadata.namespace ?? '',
    name: pod.metadata.name,
    uid: pod.metadata.uid ?? '',
    isReady: phase === 'Running' && !isLeaving && (takesUnready || isPodReady(pod)),
    isOver: phase === 'Succeeded' || phase === 'Failed',
    created: Date.parse(pod.metadata.creationTimestamp ?? '') || 0,
    portOf: asked => {
      if (service === null) return portOfPod(spec, asked)
      const port = portOfService(service, asked)
      return port === null ? null : portBehind(service, port, spec)
    },
  }
}

/** For a Service without a selector. Endpoints that are not Pods cannot be forwarded to. */
export function candidatesOfSlices(slices: Iterable<KubeObject>, service: KubeObject): readonly Candidate[] {
  return [...slices].flatMap(slice =>
    listAt(slice, 'endpoints').flatMap(endpoint => {
      const target = at(endpoint, 'targetRef')
      if (textAt(target, 'kind') !== 'Pod') return []
      const namespace = textAt(target, 'namespace') || (slice.metadata.namespace ?? '')
      const name = textAt(target, 'name')
      return [
        {
          namespace,
          name,
          uid: textAt(target, 'uid') || `${namespace}/${name}`,
          // The API treats a missing `conditions.ready` as true.
          isReady: at(endpoint, 'conditions', 'ready') !== false,
          isOver: false,
          created: Date.parse(slice.metadata.creationTimestamp ?? '') || 0,
          portOf: (asked: string) => portOfSlice(slice, service, asked),
        },
      ]
    }),
  )
}

function portOfSlice(slice: KubeObject, service: KubeObject, asked: string): number | null {
  const port = portOfService(service, asked)
  const name = isPortNumber(asked) ? textAt(port, 'name') : asked
  const ports = listAt(slice, 'ports')
  const found = ports.find(one => textAt(one, 'name') === name) ?? (ports.length === 1 ? ports[0] : undefined)
  return found === undefined ? null : numberAt(found, 'port')
}

/**
 * Keeps the current Pod while it is ready. Otherwise picks the newest, because rollouts terminate older Pods
 * first.
 * @param excluded UIDs of Pods that just failed to connect
 */
export function chosen(
  candidates: readonly Candidate[],
  current: string,
  avoided: ReadonlySet<string> = new Set(),
): Candidate | null {
  const ready = candidates.filter(({ isReady, uid }) => isReady && !avoided.has(uid))
  const same = ready.find(({ uid }) => uid === current && current !== '')
  return same ?? ready.toSorted((a, b) => b.created - a.created || a.name.localeCompare(b.name))[0] ?? null
}
