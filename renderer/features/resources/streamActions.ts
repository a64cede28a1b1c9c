import { getStreamDisabledReason } from '#renderer/components/panels/streamAccess.ts'
import { openLogs, openStreamDialog } from '#renderer/components/panels/streams.ts'
import { announce } from '#renderer/components/ui/index.ts'
import type { ActionId } from '#renderer/platform/keys/shortcuts.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { kindInfoForResource, type StreamActionId } from '#shared/kinds/index.ts'
import type { ContextId, ObjectRef, Resource } from '#shared/kube/index.ts'

/** An action on an object's running containers, such as logs or a shell. */
export interface StreamAction {
  readonly id: StreamActionId
  /** The text for the object's buttons and menus. */
  readonly label: string
  /** A standalone title that includes the object's name, e.g. `Shell in web-0`. */
  readonly title: string
  readonly aliases: readonly string[]
  readonly keys?: string // The keyboard shortcut.
  readonly action?: ActionId // The keyboard command that runs this action.
  /** Why the action is unavailable in this context, or null. */
  readonly disabledReason: string | null
  readonly isDisabled: boolean
  /** Runs the action, or announces why it is unavailable. */
  readonly run: () => void
}

/** Whether the kind has pods whose logs can be read. */
export function hasLogs(resource: Resource): boolean {
  return getActionIds(resource).includes('logs')
}

/** Returns the actions for an object, most common first. Most kinds have none. */
export function getStreamActions(
  context: ContextId,
  ref: ObjectRef,
  contextEntry: ContextEntry | null,
): readonly StreamAction[] {
  const isNode = ref.resource.resource === 'nodes'
  return getActionIds(ref.resource).map(id => {
    const { label, title, aliases, keys, action } = definitions[id]
    const open = () =>
      id === 'logs'
        ? openLogs(context, { type: 'object', ref }, ref.name)
        : openStreamDialog({ type: id, context, objectRef: ref })
    // Logs are read-only, and are also available in snapshots and the sample cluster.
    const disabledReason = id === 'logs' ? null : getStreamDisabledReason(contextEntry)
    const isOffline = contextEntry !== null && contextEntry.origin !== 'kubeconfig'
    return {
      id,
      label: isNode ? 'Debug shell…' : label,
      title: isNode ? `Debug shell on ${ref.name}` : title(ref.name),
      aliases,
      ...(keys === undefined || action === undefined ? {} : { keys, action }),
      disabledReason,
      isDisabled: disabledReason !== null,
      // For a read-only context, the dialog itself shows the reason.
      run: () => (disabledReason !== null && isOffline ? announce(disabledReason) : open()),
    }
  })
}

/** Hides unavailable actions for snapshots and the sample cluster, which run no containers. */
export function filterAvailableActions(
  actions: readonly StreamAction[],
  contextEntry: ContextEntry | null,
): readonly StreamAction[] {
  return contextEntry?.origin === 'kubeconfig'
    ? actions
    : actions.filter(({ disabledReason }) => disabledReason === null)
}

function getActionIds(resource: Resource): readonly StreamActionId[] {
  return kindInfoForResource(resource)?.streamActions ?? []
}

interface ActionDefinition extends Pick<StreamAction, 'label' | 'aliases' | 'keys' | 'action'> {
  readonly title: (name: string) => string
}

const definitions: Readonly<Record<StreamActionId, ActionDefinition>> = {
  logs: {
    label: 'Logs',
    title: name => `Logs of ${name}`,
    aliases: ['logs', 'log', 'tail'],
    keys: 'l',
    action: 'logs',
  },
  shell: {
    label: 'Shell',
    title: name => `Shell in ${name}`,
    aliases: ['shell', 'exec', 'sh', 'bash', 'terminal'],
    keys: 's',
    action: 'shell',
  },
  attach: {
    label: 'Attach…',
    title: name => `Attach to ${name}`,
    aliases: ['attach'],
  },
  debug: {
    label: 'Debug container…',
    title: name => `Debug container in ${name}`,
    aliases: ['debug', 'ephemeral'],
  },
  forward: {
    label: 'Port forward…',
    title: name => `Port forward to ${name}`,
    aliases: ['forward', 'port-forward', 'pf'],
    keys: 'F',
    action: 'portForward',
  },
  files: {
    label: 'Files…',
    title: name => `Files in ${name}`,
    aliases: ['files', 'cp', 'copy files'],
    keys: 'C',
    action: 'files',
  },
}
