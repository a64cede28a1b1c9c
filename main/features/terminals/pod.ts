import { z } from 'zod'
import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'

const text = z.string().catch('')
const flag = z.boolean().catch(false)
const labels = z.record(z.string(), z.string()).catch({})

const container = z.object({ name: z.string(), stdin: flag, tty: flag })
const state = z
  .object({
    running: z.object({}).optional(),
    waiting: z.object({ reason: text, message: text }).optional(),
    terminated: z.object({ exitCode: z.number().catch(-1), reason: text, message: text }).optional(),
  })
  .catch({})
const containerStatus = z.object({
  name: z.string(),
  state,
  lastState: state,
  restartCount: z.number().catch(0),
})
const containers = z.array(container).catch([])
const statuses = z.array(containerStatus).catch([])
const podForm = z.object({
  metadata: z.object({ name: text, namespace: text, uid: text, annotations: labels }),
  spec: z.object({
    nodeName: text,
    nodeSelector: labels,
    os: z.object({ name: text }).catch({ name: '' }),
    containers,
    initContainers: containers,
    ephemeralContainers: containers,
  }),
  status: z
    .object({
      phase: text,
      reason: text,
      message: text,
      containerStatuses: statuses,
      initContainerStatuses: statuses,
      ephemeralContainerStatuses: statuses,
    })
    .catch({
      ...{ phase: '', reason: '', message: '' },
      ...{ containerStatuses: [], initContainerStatuses: [], ephemeralContainerStatuses: [] },
    }),
})

/** The Pod fields that terminals use. */
export type Pod = z.infer<typeof podForm>
type Container = z.infer<typeof container>
type ContainerStatus = z.infer<typeof containerStatus>

export interface PodPlace {
  readonly namespace: string
  readonly pod: string
}

const pods = { group: '', version: 'v1', resource: 'pods' }

export function podPath({ namespace, pod }: PodPlace, subresource?: string): string {
  return resourcePath(pods, {
    namespace,
    name: pod,
    ...(subresource === undefined ? {} : { subresource }),
  })
}

export function readPodForm(value: unknown): Pod | null {
  return podForm.safeParse(value).data ?? null
}

/** @throws AppError */
export async function readPod({ session }: ApiClient, place: PodPlace, signal: AbortSignal): Promise<Pod> {
  const purpose = `read pod ${place.pod} in namespace ${place.namespace}`
  const response = await session.request({ method: 'GET', path: podPath(place), purpose, signal })
  const pod = readPodForm(await response.json())
  if (pod === null)
    throw new AppError({
      kind: 'serverFault',
      resource: purpose,
      message: 'The API server response is not a Pod.',
    })
  return pod
}

/** Returns null if reading Pods is forbidden. Exec is a separate permission and may still be allowed. */
export async function readPodIfAllowed(
  api: ApiClient,
  place: PodPlace,
  signal: AbortSignal,
): Promise<Pod | null> {
  try {
    return await readPod(api, place, signal)
  } catch (error) {
    if (isAppError(error) && error.body.kind === 'denied') return null
    throw error
  }
}

/** Source of the annotation: kubectl, pkg/cmd/util/podcmd. */
const defaultContainer = 'kubectl.kubernetes.io/default-container'

/**
 * Returns the requested container. An empty name selects the annotated default, or else the first.
 * @throws AppError `gone` if the container does not exist
 */
export function containerOf(pod: Pod, named: string): Container {
  const { containers, initContainers, ephemeralContainers } = pod.spec
  const all = [...containers, ...initContainers, ...ephemeralContainers]
  const chosen =
    named === ''
      ? (all.find(({ name }) => name === pod.metadata.annotations[defaultContainer]) ?? containers[0])
      : all.find(({ name }) => name === named)
  if (chosen !== undefined) return chosen
  const message = `Pod ${pod.metadata.name} has no container ${named}.`.replace('  ', ' ')
  throw new AppError({ kind: 'gone', reason: 'ContainerNotFound', message })
}

export function stateOf(pod: Pod, name: string): ContainerStatus['state'] {
  return statusOf(pod, name)?.state ?? {}
}

export function restartsOf(pod: Pod, name: string): number {
  return statusOf(pod, name)?.restartCount ?? 0
}

/** Returns the exit code of the run with the given restart count, or null if it is not known yet. */
export function exitCodeOf(pod: Pod, name: string, restarts: number): number | null {
  const status = statusOf(pod, name)
  if (status === undefined) return null
  const ended = status.restartCount > restarts ? status.lastState.terminated : status.state.terminated
  return ended?.exitCode ?? null
}

function statusOf({ status }: Pod, name: string): ContainerStatus | undefined {
  const { containerStatuses, initContainerStatuses, ephemeralContainerStatuses } = status
  const all = [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses]
  return all.find(found => found.name === name)
}

/** Returns null if the container is running. */
export function whyNotRunning(pod: Pod, name: string): AppErrorBody | null {
  const { running, waiting, terminated } = stateOf(pod, name)
  if (running !== undefined) return null
  const who = `Container ${name} of Pod ${pod.metadata.name}`
  const body = { kind: 'gone', reason: 'ContainerNotRunning' } as const
  if (terminated !== undefined) {
    const how = terminated.reason === '' ? '' : ` (${terminated.reason})`
    return { ...body, message: `${who} exited with code ${terminated.exitCode}${how}.` }
  }
  if (waiting !== undefined) return { ...body, ...waitingInWords(who, waiting) }
  const phase = pod.status.phase === '' ? '' : ` The Pod is ${pod.status.phase}.`
  return { ...body, message: `${who} is not running yet.${phase}` }
}

export function waitingInWords(
  who: string,
  { reason, message }: { readonly reason: string; readonly message: string },
): Pick<AppErrorBody, 'message' | 'causes'> {
  const why = reason === '' ? '' : `: ${reason}`
  return { message: `${who} is waiting${why}.`, ...(message === '' ? {} : { causes: [message] }) }
}

const nodes = { group: '', version: 'v1', resource: 'nodes' }
const osLabel = 'kubernetes.io/os'

export function saysWindows({ spec }: Pod): boolean {
  return spec.os.name === 'windows' || spec.nodeSelector[osLabel] === 'windows'
}

/** Returns false if the Node cannot be read. */
export async function isOnWindows(
  { session }: ApiClient,
  { spec }: Pod,
  signal: AbortSignal,
): Promise<boolean> {
  if (spec.nodeName === '') return false
  const path = resourcePath(nodes, { name: spec.nodeName })
  try {
    const answer = await session.request({
      method: 'GET',
      path,
      purpose: `read node ${spec.nodeName}`,
      signal,
    })
    const node = z.object({ metadata: z.object({ labels }) }).safeParse(await answer.json())
    return node.data?.metadata.labels[osLabel] === 'windows'
  } catch (error) {
    if (isAppError(error) && !signal.aborted) return false
    throw error
  }
}

/** @throws AppError `gone` if the container is missing or not running */
export function runningContainer(pod: Pod, named: string): string {
  const { name } = containerOf(pod, named)
  const why = whyNotRunning(pod, name)
  if (why !== null) throw new AppError(why)
  return name
}
