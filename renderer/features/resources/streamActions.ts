import { streamRefusal } from '#renderer/components/panels/streamAccess.ts'
import {
  openAttach,
  openDebug,
  openFiles,
  openForward,
  openLogs,
  openShell,
} from '#renderer/components/panels/streams.ts'
import { announce } from '#renderer/components/ui/index.ts'
import type { ActionId } from '#renderer/platform/keys/shortcuts.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { resourceInfo, type StreamActionId } from '#shared/kinds/index.ts'
import type { ContextId, ObjectRef, Resource } from '#shared/kube/index.ts'

/** Something that leads into the running containers behind an object. */
export interface StreamAction {
  readonly id: StreamActionId
  /** On a button or in a menu of the object. */
  readonly label: string
  /** Where the object is not in sight, e.g. `Shell in web-0`. */
  readonly title: string
  readonly aliases: readonly string[]
  readonly keys?: string
  readonly action?: ActionId
  /** Why it cannot be done in this context; null when it can. */
  readonly refusal: string | null
  readonly isDisabled: boolean
  /** Does it, or says why not. */
  readonly run: () => void
}

/** Whether the kind has pods whose logs can be read. */
export function hasLogs(resource: Resource): boolean {
  return idsOf(resource).includes('logs')
}

/** What can be done with an object of a kind, the usual first; none for most kinds. */
export function streamActions(
  context: ContextId,
  ref: ObjectRef,
  entry: ContextEntry | null,
): readonly StreamAction[] {
  const isNode = ref.resource.resource === 'nodes'
  return idsOf(ref.resource).map(id => {
    const { label, title, aliases, keys, action, run } = words[id]
    // Logs of the sample and of dumps are data too, and reading them changes nothing anywhere.
    const refusal = id === 'logs' ? null : streamRefusal(entry)
    const isData = entry !== null && entry.origin !== 'kubeconfig'
    return {
      id,
      label: isNode ? 'Debug shell…' : label,
      title: isNode ? `Debug shell on ${ref.name}` : title(ref.name),
      aliases,
      ...(keys === undefined || action === undefined ? {} : { keys, action }),
      refusal,
      isDisabled: refusal !== null,
      // The dialogs say themselves that a context is protected.
      run: () => (refusal !== null && isData ? announce(refusal) : run(context, ref)),
    }
  })
}

/** Those that make sense at all where the context is: a dump and the sample run nothing. */
export function offeredActions(
  actions: readonly StreamAction[],
  entry: ContextEntry | null,
): readonly StreamAction[] {
  return entry?.origin === 'kubeconfig' ? actions : actions.filter(({ refusal }) => refusal === null)
}

function idsOf(resource: Resource): readonly StreamActionId[] {
  return resourceInfo(resource)?.streams ?? []
}

interface ActionWords {
  readonly label: string
  readonly title: (name: string) => string
  readonly aliases: readonly string[]
  readonly keys?: string
  readonly action?: ActionId
  readonly run: (context: ContextId, ref: ObjectRef) => void
}

const words: Readonly<Record<StreamActionId, ActionWords>> = {
  logs: {
    label: 'Logs',
    title: name => `Logs of ${name}`,
    aliases: ['logs', 'log', 'tail'],
    keys: 'l',
    action: 'logs',
    run: (context, ref) => openLogs(context, { type: 'object', ref }, ref.name),
  },
  shell: {
    label: 'Shell',
    title: name => `Shell in ${name}`,
    aliases: ['shell', 'exec', 'sh', 'bash', 'terminal'],
    keys: 's',
    action: 'shell',
    run: (context, ref) => openShell(context, ref),
  },
  attach: {
    label: 'Attach…',
    title: name => `Attach to ${name}`,
    aliases: ['attach'],
    run: (context, ref) => openAttach(context, ref),
  },
  debug: {
    label: 'Debug container…',
    title: name => `Debug container in ${name}`,
    aliases: ['debug', 'ephemeral'],
    run: openDebug,
  },
  forward: {
    label: 'Port forward…',
    title: name => `Port forward to ${name}`,
    aliases: ['forward', 'port-forward', 'pf'],
    keys: 'F',
    action: 'portForward',
    run: openForward,
  },
  files: {
    label: 'Files…',
    title: name => `Files in ${name}`,
    aliases: ['files', 'cp', 'copy files'],
    keys: 'C',
    action: 'files',
    run: (context, ref) => openFiles(context, ref),
  },
}
