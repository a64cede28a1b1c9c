import { randomUUID } from 'node:crypto'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { type ConsentedRequest, createConsent } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, appError, isAppError } from '#shared/errors/index.ts'
import type { HandlersOf, LeftoverPod } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { attachTo } from '../attachSource.ts'
import { parsePod, podPath, readPod } from '../pod.ts'
import type { TerminalRegistry } from '../registry.ts'
import type { TerminalSource } from '../terminalSource.ts'
import { type PreparedDebug, planDebug } from './plan.ts'
import { waitUntilRunning } from './waitUntilRunning.ts'

interface DebugHandlerOptions {
  /** @throws AppError if the context is not open or is read-only */
  readonly getWritableApi: (context: ContextId, purpose: string) => ApiClient
  readonly registry: TerminalRegistry
  readonly clock: Clock
}

type DebugMethod = 'terminals.planDebug' | 'terminals.openDebug' | 'terminals.removeLeftoverPod'

/** A node debug Pod that has not been deleted yet. */
interface TrackedLeftoverPod {
  readonly pod: LeftoverPod
  /** Empty if the create response was lost. */
  readonly uid: string
}

const maxPlans = 20

/** Handlers that preview and create debug containers and Pods, and delete leftover Pods. */
export function createDebugHandlers(deps: DebugHandlerOptions): Pick<HandlersOf<'terminals'>, DebugMethod> {
  const { getWritableApi, registry, clock } = deps
  const plans = new Map<string, PreparedDebug>()
  const leftovers = new Map<string, TrackedLeftoverPod>()
  const publishLeftovers = (): void => registry.setLeftoverPods([...leftovers.values()].map(({ pod }) => pod))
  const trackLeftover = (prepared: PreparedDebug, id: string, uid: string): void => {
    const { context, target, namespace, pod } = prepared
    if (target.kind !== 'node') return
    const { node } = target
    leftovers.set(id, { pod: { id, context, node, namespace, pod, isConfirmed: uid !== '' }, uid })
    publishLeftovers()
  }

  const createAndAttach = async (
    prepared: PreparedDebug,
    size: { columns: number; rows: number },
  ): Promise<string> => {
    const { context, target, purpose, request, namespace, pod } = prepared
    const api = getWritableApi(context, purpose)
    // Reserve a slot first, so that the write never succeeds without a terminal.
    const release = registry.reserve()
    try {
      const createdPod = parsePod(await sendConfirmed(api, request, purpose))
      release()
      const liveTerminal = registry.open(createDebugSource(prepared, getWritableApi, clock), size)
      trackLeftover(prepared, liveTerminal.terminal.id, createdPod?.metadata.uid ?? '')
      if (target.kind === 'node') liveTerminal.setDebugPod(`Pod ${namespace}/${pod}`)
      return liveTerminal.terminal.id
    } catch (error) {
      if (!isOutcomeUnknown(error)) throw error
      trackLeftover(prepared, randomUUID(), '')
      throw new AppError(withUnknownOutcomeHint(error.body, prepared))
    } finally {
      release()
    }
  }

  return {
    'terminals.planDebug': async ({ context, target }, signal) => {
      const description = target.kind === 'node' ? `node ${target.node}` : `pod ${target.pod}`
      const api = getWritableApi(context, `debug ${description}`)
      const prepared = await planDebug(api, target, signal)
      plans.set(prepared.plan.id, prepared)
      for (const staleId of [...plans.keys()].slice(0, -maxPlans)) plans.delete(staleId)
      return prepared.plan
    },
    'terminals.openDebug': async ({ plan, ...size }) => {
      const prepared = plans.get(plan)
      if (prepared === undefined)
        throw appError(
          'gone',
          'This preview has expired or was already used. Run the preview again.',
          'NoPlan',
        )
      // Plans are single-use, because the cluster may have changed since the preview.
      plans.delete(plan)
      return { id: await createAndAttach(prepared, size) }
    },
    'terminals.removeLeftoverPod': async ({ id }, signal) => {
      const leftover = leftovers.get(id)
      if (leftover !== undefined) await deleteLeftover(getWritableApi, leftover, signal)
      leftovers.delete(id)
      publishLeftovers()
      registry.find(id)?.setDebugPod('')
      return null
    },
  }
}

/** Whether the write may have succeeded despite the error. */
function isOutcomeUnknown(error: unknown): error is AppError {
  return isAppError(error) && ['unreachable', 'serverFault', 'cancelled'].includes(error.body.kind)
}

function withUnknownOutcomeHint(
  body: AppErrorBody,
  { target, namespace, pod, container }: PreparedDebug,
): AppErrorBody {
  const description =
    target.kind === 'node'
      ? `Pod ${namespace}/${pod} may have been created. To delete it, choose “Debug shell…” on node ${target.node}.`
      : `Container ${container} may have been added to Pod ${namespace}/${pod}.`
  return { ...body, message: `${body.message} ${description}` }
}

function createDebugSource(
  prepared: PreparedDebug,
  getWritableApi: DebugHandlerOptions['getWritableApi'],
  clock: Clock,
): TerminalSource {
  const { context, target, namespace, pod, container } = prepared
  const { command } = target
  const node = target.kind === 'node' ? target.node : ''
  return {
    ...{ context, namespace, pod, node, container, command, isTty: true },
    kind: target.kind === 'node' ? 'node' : 'debug',
    canReopen: error => error !== null && error.reason !== 'ContainerEnded',
    connect: async (size, onProgress, signal) => {
      const api = getWritableApi(context, `attach to container ${container} of pod ${pod}`)
      const ref = { namespace, pod }
      const runningPod = await waitUntilRunning({ api, ref, container, clock, onProgress, signal })
      return { ...(await attachTo(api, runningPod, container, size, signal)), command }
    },
  }
}

/**
 * Sends a write that the user confirmed, with the consent token that the session requires for writes.
 * @throws AppError
 */
async function sendConfirmed(
  { session }: ApiClient,
  write: ConsentedRequest,
  purpose: string,
): Promise<unknown> {
  const consent = createConsent(write, purpose)
  const response = await session.request({ ...write, purpose, consent, whenThrottled: 'fail' })
  return response.json()
}

async function deleteLeftover(
  getWritableApi: DebugHandlerOptions['getWritableApi'],
  leftover: TrackedLeftoverPod,
  signal: AbortSignal,
): Promise<void> {
  const { context, namespace, pod } = leftover.pod
  const purpose = `delete pod ${pod} in namespace ${namespace}`
  const api = getWritableApi(context, purpose)
  try {
    // The generated name is unique, so it is safe to look up the UID by name.
    const uid = leftover.uid || (await readPod(api, { namespace, pod }, signal)).metadata.uid
    const body = JSON.stringify({ preconditions: { uid } })
    await sendConfirmed(api, { method: 'DELETE', path: podPath({ namespace, pod }), body }, purpose)
  } catch (error) {
    // NotFound or a UID conflict means that the Pod is already deleted.
    if (!isAppError(error) || (error.body.kind !== 'gone' && error.body.kind !== 'conflict')) throw error
  }
}
