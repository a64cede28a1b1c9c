import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ForwardChoices } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  allowsUnreadyPods,
  type CandidatePod,
  podToCandidate,
  selectPod,
  slicesToCandidates,
} from './candidates.ts'
import { findFreePort } from './listen.ts'
import { getDeclaredPorts } from './ports.ts'
import { type ForwardTarget, getPodWatchTarget } from './target.ts'

/** Enough for a list that the user picks from. */
const maxListedPods = 200

export interface PodListing {
  readonly candidates: readonly CandidatePod[]
  /** Spec of the preferred Pod, or else of the first. Null if unknown. */
  readonly podSpec: unknown
}

/** Lists the target's Pods without watching them. */
export async function readPods(
  api: ApiClient,
  target: ForwardTarget,
  signal?: AbortSignal,
): Promise<PodListing> {
  const { podSource: source, object, service } = target
  if (source.type === 'pod') return toPodListing([object], target)
  const { resource, ...scope } = getPodWatchTarget(target)
  const list = await api.list(resource, { ...scope, limit: maxListedPods, ...(signal && { signal }) })
  if (source.type === 'selector') return toPodListing(list.items, target)
  return { candidates: service === null ? [] : slicesToCandidates(list.items, service), podSpec: null }
}

function toPodListing(objects: readonly KubeObject[], target: ForwardTarget): PodListing {
  const options = { service: target.service, allowUnready: allowsUnreadyPods(target) }
  const candidates = objects.map(pod => podToCandidate(pod, options))
  const preferred = selectPod(candidates, '')
  const preferredPod = objects.find(({ metadata }) => metadata.uid === preferred?.uid) ?? objects[0]
  return { candidates, podSpec: preferredPod?.spec ?? null }
}

/** Returns the target's ports and Pods, and suggests a free local port for each TCP port. */
export async function getForwardChoices(
  target: ForwardTarget,
  { candidates, podSpec }: PodListing,
): Promise<ForwardChoices> {
  const preferred = selectPod(candidates, '')
  const usedPorts = new Set<number>()
  const ports: ForwardChoices['ports'][number][] = []
  for (const port of getDeclaredPorts(target, podSpec)) {
    const remote = port.remote === 0 ? (preferred?.resolvePort(port.requested) ?? 0) : port.remote
    const preferredPort = target.service === null ? remote : Number(port.requested)
    const local = port.protocol === 'TCP' ? await findFreePort(preferredPort, usedPorts) : 0
    usedPorts.add(local)
    ports.push({ ...port, remote, local })
  }
  const pods = candidates
    .toSorted((a, b) => Number(b.isReady) - Number(a.isReady) || b.createdAt - a.createdAt)
    .toSorted((a, b) => Number(b === preferred) - Number(a === preferred))
    .map(({ name, isReady }) => ({ name, isReady }))
  return { ports, pods }
}
