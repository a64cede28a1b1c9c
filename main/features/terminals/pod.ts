import { z } from 'zod'
import { type ApiClient, getJson, resourcePath } from '#main/cluster/api/index.ts'
import { AppError, type AppErrorBody, appError, ignoreErrors } from '#shared/errors/index.ts'
import { textAt } from '#shared/kube/index.ts'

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
const containerListSchema = z.array(container).catch([])
const statuses = z.array(containerStatus).catch([])
const podSchema = z.object({
  metadata: z.object({ name: text, namespace: text, uid: text, annotations: labels }),
  spec: z.object({
    nodeName: text,
    nodeSelector: labels,
    os: z.object({ name: text }).catch({ name: '' }),
    containers: containerListSchema,
    initContainers: containerListSchema,
    ephemeralContainers: containerListSchema,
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
export type Pod = z.infer<typeof podSchema>
type Container = z.infer<typeof container>
type ContainerStatus = z.infer<typeof containerStatus>

export interface PodRef {
  readonly namespace: string
  readonly pod: string
}

const podResource = { group: '', version: 'v1', resource: 'pods' }

export function podPath({ namespace, pod }: PodRef, subresource?: string): string {
  return resourcePath(podResource, { namespace, name: pod, ...(subresource && { subresource }) })
}

export function parsePod(value: unknown): Pod | null {
  return podSchema.safeParse(value).data ?? null
}

/** @throws AppError */
export async function readPod({ session }: ApiClient, ref: PodRef, signal: AbortSignal): Promise<Pod> {
  const purpose = `read pod ${ref.pod} in namespace ${ref.namespace}`
  const response = await session.request({ method: 'GET', path: podPath(ref), purpose, signal })
  const pod = parsePod(await response.json())
  if (pod === null)
    throw new AppError({
      kind: 'serverFault',
      resource: purpose,
      message: 'The API server response is not a Pod.',
    })
  return pod
}

/** Source of the annotation: kubectl, pkg/cmd/util/podcmd. */
const defaultContainerAnnotation = 'kubectl.kubernetes.io/default-container'

/**
 * Returns the requested container. An empty name selects the annotated default, or else the first.
 * @throws AppError `gone` if the container does not exist
 */
export function resolveContainer(pod: Pod, requestedName: string): Container {
  const { containers, initContainers, ephemeralContainers } = pod.spec
  const all = [...containers, ...initContainers, ...ephemeralContainers]
  const match =
    requestedName === ''
      ? (all.find(({ name }) => name === pod.metadata.annotations[defaultContainerAnnotation]) ??
        containers[0])
      : all.find(({ name }) => name === requestedName)
  if (match !== undefined) return match
  const message = `Pod ${pod.metadata.name} has no container ${requestedName}.`.replace('  ', ' ')
  throw appError('gone', message, 'ContainerNotFound')
}

export function stateOf(pod: Pod, name: string): ContainerStatus['state'] {
  return statusOf(pod, name)?.state ?? {}
}

export function restartsOf(pod: Pod, name: string): number {
  return statusOf(pod, name)?.restartCount ?? 0
}

/** Returns the exit code of the container instance with this restart count, or null if not known yet. */
export function exitCodeOf(pod: Pod, name: string, restarts: number): number | null {
  const status = statusOf(pod, name)
  if (status === undefined) return null
  const terminated = status.restartCount > restarts ? status.lastState.terminated : status.state.terminated
  return terminated?.exitCode ?? null
}

function statusOf({ status }: Pod, name: string): ContainerStatus | undefined {
  const { containerStatuses, initContainerStatuses, ephemeralContainerStatuses } = status
  const all = [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses]
  return all.find(entry => entry.name === name)
}

/** Returns null if the container is running. */
export function getNotRunningError(pod: Pod, name: string): AppErrorBody | null {
  const { running, waiting, terminated } = stateOf(pod, name)
  if (running !== undefined) return null
  const subject = `Container ${name} of Pod ${pod.metadata.name}`
  const body = { kind: 'gone', reason: 'ContainerNotRunning' } as const
  if (terminated !== undefined) {
    const suffix = terminated.reason === '' ? '' : ` (${terminated.reason})`
    return { ...body, message: `${subject} exited with code ${terminated.exitCode}${suffix}.` }
  }
  if (waiting !== undefined) return { ...body, ...describeWaiting(subject, waiting) }
  const phase = pod.status.phase === '' ? '' : ` The Pod is ${pod.status.phase}.`
  return { ...body, message: `${subject} is not running yet.${phase}` }
}

export function describeWaiting(
  subject: string,
  { reason, message }: { readonly reason: string; readonly message: string },
): Pick<AppErrorBody, 'message' | 'causes'> {
  const suffix = reason === '' ? '' : `: ${reason}`
  return { message: `${subject} is waiting${suffix}.`, ...(message === '' ? {} : { causes: [message] }) }
}

const nodeResource = { group: '', version: 'v1', resource: 'nodes' }
const osLabel = 'kubernetes.io/os'

export function isWindowsPod({ spec }: Pod): boolean {
  return spec.os.name === 'windows' || spec.nodeSelector[osLabel] === 'windows'
}

/** Returns false if the Node cannot be read. */
export async function isOnWindowsNode(api: ApiClient, { spec }: Pod, signal: AbortSignal): Promise<boolean> {
  if (spec.nodeName === '') return false
  const path = resourcePath(nodeResource, { name: spec.nodeName })
  const node = await getJson(api, path, `read node ${spec.nodeName}`, signal).catch(ignoreErrors())
  return textAt(node, 'metadata', 'labels', osLabel) === 'windows'
}

/** @throws AppError `gone` if the container is missing or not running */
export function requireRunningContainer(pod: Pod, requestedName: string): string {
  const { name } = resolveContainer(pod, requestedName)
  const error = getNotRunningError(pod, name)
  if (error !== null) throw new AppError(error)
  return name
}
