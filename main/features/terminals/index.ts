/**
 * Terminals for shells, attached processes and debug containers or Pods. They live in the main process with
 * their recent output, independent of the page. Debug changes are previewed with a dry run and applied after
 * the user confirms.
 */

import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { readOnlyContextError } from '#main/cluster/session/index.ts'
import { type Clock, observeState } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { createAttachSource } from './attachSource.ts'
import { createDebugHandlers } from './debug/index.ts'
import { TerminalRegistry } from './registry.ts'
import { createShellSource } from './shellSource.ts'

export interface TerminalsOptions {
  readonly contexts: OpenContexts
  readonly clock: Clock
  readonly onInternalError: (error: unknown) => void
}

export interface Terminals {
  readonly handlers: HandlersOf<'terminals'>
  close(): void
}

export function createTerminals({ contexts, clock, onInternalError }: TerminalsOptions): Terminals {
  const registry = new TerminalRegistry({ clock, onInternalError })
  /** @throws AppError if the context is not open or is read-only */
  const getWritableApi = (context: ContextId, purpose: string): ApiClient => {
    const api = contexts.get(context)
    if (api.session.isReadOnly) throw new AppError({ ...readOnlyContextError(purpose).body, context })
    return api
  }
  const debugHandlers = createDebugHandlers({ getWritableApi, registry, clock })
  return {
    handlers: {
      'terminals.list': (_params, notify) => observeState(registry.list, notify),
      'terminals.open': async ({ context, target, isTty, ...size }) => {
        getWritableApi(context, 'open a terminal in a container') // Throws if read-only.
        const getApi = () => contexts.get(context)
        const source =
          target.kind === 'shell'
            ? createShellSource(getApi, context, target, isTty)
            : createAttachSource(getApi, context, target)
        return { id: registry.open(source, size).terminal.id }
      },
      ...debugHandlers,
      'terminals.output': ({ id, from }, notify) => registry.get(id).output.openReader(from, notify),
      'terminals.input': async ({ id, bytes }) => {
        await registry.get(id).write(bytes)
        return null
      },
      'terminals.endInput': async ({ id }) => {
        await registry.get(id).endInput()
        return null
      },
      'terminals.resize': async ({ id, ...size }) => {
        registry.get(id).resize(size)
        return null
      },
      'terminals.reopen': async ({ id, ...size }) => {
        const session = registry.get(id)
        getWritableApi(session.terminal.context, 'open a terminal in a container') // Throws if read-only.
        session.reopen(size)
        return null
      },
      'terminals.close': async ({ id }) => {
        registry.close(id)
        return null
      },
    },
    close: () => registry.closeAll(),
  }
}
