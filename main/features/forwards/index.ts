/**
 * Port forwarding to Pods, Services and workloads. A forward listens on a local port, opens a tunnel to a
 * ready Pod for each connection, and switches Pods when one terminates. Forwards outlive the page that
 * started them and stop when their context closes. They are saved in the settings but never restarted
 * automatically.
 */
import type { Duplex } from 'node:stream'
import { openPort, type PortTarget } from '#main/cluster/channels/portforward.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { observeState } from '#shared/async/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { assertCanForward } from './assertCanForward.ts'
import { getForwardChoices, readPods } from './choices.ts'
import { ForwardRegistry, type ForwardsOptions } from './registry.ts'
import { readTarget } from './target.ts'

export interface Forwards {
  readonly handlers: HandlersOf<'forwards'>
  /**
   * Opens a single TCP connection to a Pod.
   * @throws AppError if the context does not allow port forwarding
   */
  openPort(session: ClusterSession, target: PortTarget, signal: AbortSignal): Promise<Duplex>
  /** Whether a running forward listens on the local port. */
  isForwarded(port: number): boolean
  close(): void
}

export function createForwards(options: ForwardsOptions): Forwards {
  const registry = new ForwardRegistry(options)
  return {
    openPort: async (session, target, signal) => {
      assertCanForward(options.getContextEntry(session.context), session.context)
      return openPort(session, target, signal)
    },
    isForwarded: port => registry.isForwarded(port),
    close: () => registry.close(),
    handlers: {
      'forwards.list': (_params, notify) => observeState(registry.list, notify),
      'forwards.choices': async ({ context, ref }, signal) => {
        assertCanForward(options.getContextEntry(context), context)
        const api = options.contexts.get(context)
        const target = await readTarget(api, ref, signal)
        return getForwardChoices(target, await readPods(api, target, signal))
      },
      'forwards.start': ({ context, ...request }, signal) => {
        const ports = request.ports.map(({ asked: requested, local }) => ({ requested, local }))
        return registry.start(context, { ...request, ports }, signal)
      },
      'forwards.stop': async ({ id }) => {
        registry.stop(id)
        return null
      },
      'forwards.restart': async ({ id }) => {
        await registry.restart(id)
        return null
      },
      'forwards.remove': async ({ id }) => {
        registry.remove(id)
        return null
      },
    },
  }
}
