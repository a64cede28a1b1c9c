import { findServicePort, isPortNumber, resolvePodPort, resolveTargetPort } from '#shared/kinds/index.ts'
import { at, isPodReady, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import type { ForwardTarget } from './target.ts'

/** A Pod that a port forward could connect to. */
export interface CandidatePod {
  readonly namespace: string
  readonly name: string
  /** Falls back to `namespace/name` if the EndpointSlice has no UID. */
  readonly uid: string
  /** Whether the Pod can accept new connections. */
  readonly isReady: boolean
  /** Whether the Pod has succeeded or failed. */
  readonly isTerminated: boolean
  /** Milliseconds since the epoch. */
  readonly createdAt: number
  /** Resolves a port name or number to this Pod's port, or null if there is none. */
  resolvePort(requested: string): number | null
}

export interface CandidateOptions {
  /** The Service that requested ports refer to. Null means they are Pod ports. */
  readonly service: KubeObject | null
  /** Accept running Pods even if they are not ready. */
  readonly allowUnready: boolean
}

/** Readiness is ignored for a Pod targeted by name, and with `publishNotReadyAddresses`. */
export function allowsUnreadyPods({ podSource, service }: ForwardTarget): boolean {
  return podSource.type === 'pod' || at(service, 'spec', 'publishNotReadyAddresses') === true
}

export function podToCandidate(pod: KubeObject, { service, allowUnready }: CandidateOptions): CandidatePod {
  const phase = textAt(pod, 'status', 'phase')
  const isTerminating = pod.metadata.deletionTimestamp !== undefined
  const spec = pod.spec
  return {
    namespace: pod.metadata.namespace ?? '',
    name: pod.metadata.name,
    uid: pod.metadata.uid ?? '',
    isReady: phase === 'Running' && !isTerminating && (allowUnready || isPodReady(pod)),
    isTerminated: phase === 'Succeeded' || phase === 'Failed',
    createdAt: Date.parse(pod.metadata.creationTimestamp ?? '') || 0,
    resolvePort: requested => {
      if (service === null) return resolvePodPort(spec, requested)
      const port = findServicePort(service, requested)
      return port === null ? null : resolveTargetPort(service, port, spec)
    },
  }
}

/** For a Service without a selector. Endpoints that are not Pods cannot be forwarded to. */
export function slicesToCandidates(
  slices: Iterable<KubeObject>,
  service: KubeObject,
): readonly CandidatePod[] {
  return [...slices].flatMap(slice =>
    listAt(slice, 'endpoints').flatMap(endpoint => {
      const target = at(endpoint, 'targetRef')
      if (textAt(target, 'kind') !== 'Pod') return []
      const namespace = textAt(target, 'namespace') || (slice.metadata.namespace ?? '')
      const name = textAt(target, 'name')
      return {
        namespace,
        name,
        uid: textAt(target, 'uid') || `${namespace}/${name}`,
        // The API treats a missing `conditions.ready` as true.
        isReady: at(endpoint, 'conditions', 'ready') !== false,
        isTerminated: false,
        createdAt: Date.parse(slice.metadata.creationTimestamp ?? '') || 0,
        resolvePort: (requested: string) => resolveSlicePort(slice, service, requested),
      }
    }),
  )
}

function resolveSlicePort(slice: KubeObject, service: KubeObject, requested: string): number | null {
  const port = findServicePort(service, requested)
  const name = isPortNumber(requested) ? textAt(port, 'name') : requested
  const ports = listAt(slice, 'ports')
  const match =
    ports.find(slicePort => textAt(slicePort, 'name') === name) ?? (ports.length === 1 ? ports[0] : undefined)
  return match === undefined ? null : numberAt(match, 'port')
}

/**
 * Keeps the current Pod while it is ready. Otherwise picks the newest, because rollouts terminate older Pods
 * first.
 * @param excluded UIDs of Pods that just failed to connect
 */
export function selectPod(
  candidates: readonly CandidatePod[],
  currentUid: string,
  excluded: ReadonlySet<string> = new Set(),
): CandidatePod | null {
  const ready = candidates.filter(({ isReady, uid }) => isReady && !excluded.has(uid))
  const currentPod = ready.find(({ uid }) => uid === currentUid && currentUid !== '')
  if (currentPod !== undefined) return currentPod
  return ready.toSorted((a, b) => b.createdAt - a.createdAt || a.name.localeCompare(b.name))[0] ?? null
}
