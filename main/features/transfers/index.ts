/**
 * Lists container folders and copies files to and from containers, using `tar` over `exec`. Content is
 * streamed to a temporary location and renamed when complete. Archives from a container are untrusted, so
 * entries that escape the destination are skipped and reported. Transfers outlive the page that started them
 * and stop when their context closes.
 */

import type { OpenContexts } from '#main/cluster/api/index.ts'
import { observeState } from '#shared/async/index.ts'
import type { ContextEntry, HandlersOf } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type RegistryOptions, TransferRegistry } from './registry.ts'
import { readFolder } from './remote/folder.ts'
import { assertCanTransfer, normalizeContainerPath } from './validation.ts'

export interface TransfersOptions extends RegistryOptions {
  readonly contexts: OpenContexts
  readonly getContextEntry: (context: ContextId) => ContextEntry | null
}

export interface Transfers {
  readonly handlers: HandlersOf<'transfers'>
  /** Cancels running transfers and waits for their local cleanup. */
  close(): Promise<void>
}

export function createTransfers(options: TransfersOptions): Transfers {
  const registry = new TransferRegistry(options)
  const getSession = (context: ContextId) => {
    assertCanTransfer(options.getContextEntry(context), context)
    return options.contexts.get(context).session
  }
  return {
    handlers: {
      'transfers.list': (_params, notify) => observeState(registry.list, notify),
      'transfers.folder': async ({ context, path, ...target }, signal) =>
        await readFolder({ session: getSession(context), ...target }, normalizeContainerPath(path), signal),
      'transfers.start': async request => registry.start(getSession(request.context), request),
      'transfers.cancel': async ({ id }) => {
        registry.cancel(id)
        return null
      },
      'transfers.remove': async ({ id }) => {
        registry.remove(id)
        return null
      },
    },
    close: () => registry.close(),
  }
}
