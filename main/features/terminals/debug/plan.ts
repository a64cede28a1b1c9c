import { randomUUID } from 'node:crypto'
import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { DebugPlan, DebugTarget } from '#shared/ipc/index.ts'
import { type ContextId, type KubeObject, objectsAt, withoutManagedFields } from '#shared/kube/index.ts'
import { podPath, readPod } from '../pod.ts'
import {
  buildContainerPatch,
  buildNodeDebugPod,
  generateName,
  nodeContainerName,
  summarizeDebugPlan,
} from './manifests.ts'

/** A debug plan and the request that executes it. */
export interface PreparedDebug {
  readonly plan: DebugPlan
  readonly context: ContextId
  readonly target: DebugTarget
  readonly namespace: string
  readonly pod: string
  readonly container: string
  /** Sent after the user confirms. */
  readonly request: WriteRequest
  readonly purpose: string
}

type WriteRequest = Pick<ApiRequest, 'method' | 'path' | 'query' | 'contentType'> & {
  readonly method: 'POST' | 'PATCH'
  readonly body: string
}

interface DebugChange extends Omit<PreparedDebug, 'plan' | 'context'> {
  readonly object: object
  readonly name: string
}

/**
 * Builds the debug request and previews it with a dry run.
 * @param random returns numbers in [0, 1)
 * @throws AppError if the Pod cannot be read
 */
export async function planDebug(
  api: ApiClient,
  target: DebugTarget,
  signal: AbortSignal,
): Promise<PreparedDebug> {
  const change =
    target.kind === 'container' ? await prepareContainerDebug(api, target, signal) : prepareNodeDebug(target)
  const { object, name, ...rest } = change
  const { method, path } = change.request
  const preview = await dryRun(api, change, signal)
  const summary = summarizeDebugPlan(target, name)
  const plan: DebugPlan = { id: randomUUID(), summary, method, path, object, ...preview }
  return { ...rest, plan, context: api.context }
}

async function prepareContainerDebug(
  api: ApiClient,
  target: Extract<DebugTarget, { kind: 'container' }>,
  signal: AbortSignal,
): Promise<DebugChange> {
  const { namespace, pod } = target
  const name = generateName('debugger', Math.random)
  const { metadata } = await readPod(api, { namespace, pod }, signal)
  const object = buildContainerPatch(target, name, metadata.uid)
  return {
    ...{ target, namespace, pod, name, container: name, object },
    purpose: `add a debug container to pod ${pod} in namespace ${namespace}`,
    request: {
      method: 'PATCH',
      path: podPath({ namespace, pod }, 'ephemeralcontainers'),
      query: { fieldManager },
      contentType: 'application/strategic-merge-patch+json',
      body: JSON.stringify(object),
    },
  }
}

function prepareNodeDebug(target: Extract<DebugTarget, { kind: 'node' }>): DebugChange {
  const { namespace, node } = target
  const name = generateName(`node-debugger-${node}`, Math.random)
  const object = buildNodeDebugPod(target, name)
  return {
    ...{ target, namespace, pod: name, name, container: nodeContainerName, object },
    purpose: `create a debug pod on node ${node} in namespace ${namespace}`,
    request: {
      method: 'POST',
      path: resourcePath({ group: '', version: 'v1', resource: 'pods' }, { namespace }),
      query: { fieldManager },
      contentType: 'application/json',
      body: JSON.stringify(object),
    },
  }
}

const fieldManager = 'gatehouse'

async function dryRun(
  { session }: ApiClient,
  { request, purpose, target, name }: DebugChange,
  signal: AbortSignal,
): Promise<Pick<DebugPlan, 'result' | 'warnings' | 'problem'>> {
  const query = { ...request.query, dryRun: 'All' }
  try {
    const response = await session.request({ ...request, query, purpose, signal, whenThrottled: 'fail' })
    const result = await response.json()
    return { result: toPreview(result, target, name), warnings: response.warnings }
  } catch (error) {
    if (!isAppError(error) || signal.aborted) throw error
    return { result: null, warnings: error.body.warnings ?? [], problem: error.body }
  }
}

/** Returns only the added container for an existing Pod, or the new Pod without managedFields. */
function toPreview(result: unknown, target: DebugTarget, name: string): unknown {
  if (typeof result !== 'object' || result === null) return result
  if (target.kind === 'node') return withoutManagedFields({ metadata: {}, ...result } as KubeObject)
  const added = objectsAt(result, 'spec', 'ephemeralContainers').filter(container => container.name === name)
  return { spec: { ephemeralContainers: added } }
}
