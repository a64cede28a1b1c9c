import { z } from 'zod'
import { type ApiClient, getJson, resourcePath } from '#main/cluster/api/index.ts'
import { AppError, type AppErrorBody, appError, ignoreErrors } from '#shared/errors/index.ts'
import { textAt } from '#shared/kube/index.ts'

const stringSchema = z.string().catch('')
const booleanSchema = z.boolean().catch(false)
const stringMapSchema = z.record(z.string(), z.string()).catch({})

const containerSchema = z.object({ name: z.string(), stdin: booleanSchema, tty: booleanSchema })
const stateSchema = z
  .object({
    running: z.object({}).optional(),
    waiting: z.object({ reason: stringSchema, message: stringSchema }).optional(),
    terminated: z
      .object({ exitCode: z.number().catch(-1), reason: stringSchema, message: stringSchema })
      .optional(),
  })
  .catch({})
const containerStatusSchema = z.object({
  name: z.string(),
  state: stateSchema,
  lastState: stateSchema,
  restartCount: z.number().catch(0),
})
const containerListSchema = z.array(containerSchema).catch([])
const statusListSchema = z.array(containerStatusSchema).catch([])
const podSchema = z.object({
  metadata: z.object({
    name: stringSchema,
    namespace: stringSchema,
    uid: stringSchema,
    annotations: stringMapSchema,
  }),
  spec: z.object({
    nodeName: stringSchema,
    nodeSelector: stringMapSchema,
    os: z.object({ name: stringSchema }).catch({ name: '' }),
    containers: containerListSchema,
    initContainers: containerListSchema,
    ephemeralContainers: containerListSchema,
  }),
  status: z
    .object({
      phase: stringSchema,
      reason: stringSchema,
      message: stringSchema,
      containerStatuses: statusListSchema,
      initContainerStatuses: statusListSchema,
      ephemeralContainerStatuses: statusListSchema,
    })
    .catch({
      ...{ phase: '', reason: '', message: '' },
      ...{ containerStatuses: [], initContainerStatuses: [], ephemeralContainerStatuses: [] },
    }),
})

/** The Pod fields that terminals use. */
export type Pod = z.infer<typeof podSchema>
type Container = z.infer<typeof containerSchema>
type ContainerStatus = z.infer<typeof containerStatusSchema>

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
  if (pod !== null) return pod
  const message = 'The API server response is not a Pod.'
  throw new AppError({ kind: 'serverFault', resource: purpose, message })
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

export function getContainerState(pod: Pod, name: string): ContainerStatus['state'] {
  return statusOf(pod, name)?.state ?? {}
}

export function getRestartCount(pod: Pod, name: string): number {
  return statusOf(pod, name)?.restartCount ?? 0
}

/** Returns the exit code of the container instance with this restart count, or null if not known yet. */
export function exitCodeOf(pod: Pod, name: string, restartCount: number): number | null {
  const status = statusOf(pod, name)
  if (status === undefined) return null
  const { terminated } = status.restartCount > restartCount ? status.lastState : status.state
  return terminated?.exitCode ?? null
}

function statusOf({ status }: Pod, name: string): ContainerStatus | undefined {
  const { containerStatuses, initContainerStatuses, ephemeralContainerStatuses } = status
  const all = [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses]
  return all.find(entry => entry.name === name)
}

/** Returns null if the container is running. */
export function getNotRunningError(pod: Pod, name: string): AppErrorBody | null {
  const { running, waiting, terminated } = getContainerState(pod, name)
  if (running !== undefined) return null
  const label = `Container ${name} of Pod ${pod.metadata.name}`
  const body = { kind: 'gone', reason: 'ContainerNotRunning' } as const
  if (terminated !== undefined) {
    const suffix = terminated.reason === '' ? '' : ` (${terminated.reason})`
    return { ...body, message: `${label} exited with code ${terminated.exitCode}${suffix}.` }
  }
  if (waiting !== undefined) return { ...body, ...describeWaiting(label, waiting) }
  const phaseSuffix = pod.status.phase === '' ? '' : ` The Pod is ${pod.status.phase}.`
  return { ...body, message: `${label} is not running yet.${phaseSuffix}` }
}

export function describeWaiting(
  label: string,
  { reason, message }: { readonly reason: string; readonly message: string },
): Pick<AppErrorBody, 'message' | 'causes'> {
  const suffix = reason === '' ? '' : `: ${reason}`
  return { message: `${label} is waiting${suffix}.`, ...(message === '' ? {} : { causes: [message] }) }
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
