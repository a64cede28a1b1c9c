import { randomUUID } from 'node:crypto'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { type ConsentedRequest, consentTo } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { HandlersOf, LeftPod } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { attachTo } from '../attachOrigin.ts'
import type { Origin } from '../origin.ts'
import { podPath, readPod, readPodForm } from '../pod.ts'
import type { Registry } from '../registry.ts'
import { type Planned, planDebug } from './plan.ts'
import { waitRunning } from './waitRunning.ts'

interface DebuggingOptions {
  /** @throws AppError if the context is not open or is read-only */
  readonly writable: (context: ContextId, purpose: string) => ApiClient
  readonly registry: Registry
  readonly clock: Clock
}

type Names = 'terminals.planDebug' | 'terminals.openDebug' | 'terminals.removeLeft'

interface Debugging {
  readonly handlers: Pick<HandlersOf<'terminals'>, Names>
}

/** A node debug Pod that has not been deleted yet. */
interface Left {
  readonly pod: LeftPod
  /** Empty if the create response was lost. */
  readonly uid: string
}

const mostPlans = 20

/** Handlers that preview and create debug containers and Pods, and delete leftover Pods. */
export function createDebugging({ writable, registry, clock }: DebuggingOptions): Debugging {
  const plans = new Map<string, Planned>()
  const left = new Map<string, Left>()
  const tell = (): void => registry.setLeft([...left.values()].map(({ pod }) => pod))
  const keep = ({ context, target, namespace, pod }: Planned, id: string, uid: string): void => {
    if (target.kind !== 'node') return
    const { node } = target
    left.set(id, { pod: { id, context, node, namespace, pod, isCertain: uid !== '' }, uid })
    tell()
  }

  const open = async (planned: Planned, size: { columns: number; rows: number }): Promise<string> => {
    const { context, target, purpose, write, namespace, pod } = planned
    const api = writable(context, purpose)
    // Reserve a slot first, so that the write never succeeds without a terminal.
    const release = registry.reserve()
    try {
      const made = readPodForm(await agreed(api, write, purpose))
      release()
      const live = registry.open(debugOrigin(planned, writable, clock), size)
      keep(planned, live.terminal.id, made?.metadata.uid ?? '')
      if (target.kind === 'node') live.setLeftBehind(`Pod ${namespace}/${pod}`)
      return live.terminal.id
    } catch (error) {
      if (!mayBeDone(error)) throw error
      keep(planned, randomUUID(), '')
      throw new AppError(inDoubt(error.body, planned))
    } finally {
      release()
    }
  }

  return {
    handlers: {
      'terminals.planDebug': async ({ context, target }, signal) => {
        const what = target.kind === 'node' ? `node ${target.node}` : `pod ${target.pod}`
        const api = writable(context, `debug ${what}`)
        const planned = await planDebug(api, target, Math.random, signal)
        plans.set(planned.plan.id, planned)
        for (const oldest of [...plans.keys()].slice(0, -mostPlans)) plans.delete(oldest)
        return planned.plan
      },
      'terminals.openDebug': async ({ plan, ...size }) => {
        const planned = plans.get(plan)
        if (planned === undefined) throw noPlan()
        // Plans are single-use, because the cluster may have changed since the preview.
        plans.delete(plan)
        return { id: await open(planned, size) }
      },
      'terminals.removeLeft': async ({ id }, signal) => {
        const found = left.get(id)
        if (found !== undefined) await remove(writable, found, signal)
        left.delete(id)
        tell()
        registry.find(id)?.setLeftBehind('')
        return null
      },
    },
  }
}

/** Whether the write may have succeeded despite the error. */
function mayBeDone(error: unknown): error is AppError {
  return isAppError(error) && ['unreachable', 'serverFault', 'cancelled'].includes(error.body.kind)
}

function inDoubt(body: AppErrorBody, { target, namespace, pod, container }: Planned): AppErrorBody {
  const what =
    target.kind === 'node'
      ? `Pod ${namespace}/${pod} may have been created. To delete it, choose “Debug shell…” on node ${target.node}.`
      : `Container ${container} may have been added to Pod ${namespace}/${pod}.`
  return { ...body, message: `${body.message} ${what}` }
}

function debugOrigin(planned: Planned, writable: DebuggingOptions['writable'], clock: Clock): Origin {
  const { context, target, namespace, pod, container } = planned
  const { command } = target
  const node = target.kind === 'node' ? target.node : ''
  return {
    ...{ context, namespace, pod, node, container, command, isTty: true },
    kind: target.kind === 'node' ? 'node' : 'debug',
    mayReopen: why => why !== null && why.reason !== 'ContainerEnded',
    connect: async (size, report, signal) => {
      const api = writable(context, `attach to container ${container} of pod ${pod}`)
      const found = await waitRunning({ api, place: { namespace, pod }, container, clock, report, signal })
      return { ...(await attachTo(api, found, container, size, signal)), command }
    },
  }
}

/**
 * Sends a write that the user confirmed. This is the only place that creates a consent.
 * @throws AppError
 */
async function agreed({ session }: ApiClient, write: ConsentedRequest, purpose: string): Promise<unknown> {
  const consent = consentTo(write, purpose)
  const answer = await session.request({ ...write, purpose, consent, whenThrottled: 'fail' })
  return answer.json()
}

async function remove(
  writable: DebuggingOptions['writable'],
  left: Left,
  signal: AbortSignal,
): Promise<void> {
  const { context, namespace, pod } = left.pod
  const purpose = `delete pod ${pod} in namespace ${namespace}`
  const api = writable(context, purpose)
  try {
    // The generated name is unique, so it is safe to look up the UID by name.
    const uid = left.uid === '' ? (await readPod(api, { namespace, pod }, signal)).metadata.uid : left.uid
    const body = JSON.stringify({ preconditions: { uid } })
    await agreed(api, { method: 'DELETE', path: podPath({ namespace, pod }), body }, purpose)
  } catch (error) {
    // NotFound or a UID conflict means that the Pod is already deleted.
    if (!isAppError(error) || (error.body.kind !== 'gone' && error.body.kind !== 'conflict')) throw error
  }
}

function noPlan(): AppError {
  const message = 'This preview has expired or was already used. Run the preview again.'
  return new AppError({ kind: 'gone', reason: 'NoPlan', message })
}
