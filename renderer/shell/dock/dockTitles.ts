import type { DockItem } from '#renderer/components/panels/dockItems.ts'
import type { IconName, Tone } from '#renderer/components/ui/index.ts'
import type { Terminal, Transfer } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface DockTitle {
  readonly icon: IconName
  readonly title: string
  readonly detail: string
  /** Null for tabs that span all contexts. */
  readonly context: ContextId | null
  /** A terminal's exit status. Absent while it is running. */
  readonly status?: { readonly tone: Tone; readonly label: string }
}

export function getDockTitle(
  item: DockItem,
  terminals: readonly Terminal[] | null,
  running: { readonly forwards: number; readonly transfers: number },
): DockTitle {
  switch (item.kind) {
    case 'logs':
      return { icon: 'lines', title: item.title, detail: 'logs', context: item.context }
    case 'forwards':
      return { icon: 'port', title: 'Port forwards', detail: formatCount(running.forwards), context: null }
    case 'transfers':
      return { icon: 'transfer', title: 'Files', detail: formatCount(running.transfers), context: null }
    case 'runs':
      return { icon: 'transfer', title: 'Changes', detail: '', context: null }
    case 'terminal': {
      const terminal = terminals?.find(({ id }) => id === item.terminal)
      if (terminal === undefined) return { icon: 'terminal', title: 'Terminal', detail: '', context: null }
      const status = getExitStatus(terminal)
      return {
        icon: 'terminal',
        title: terminal.kind === 'node' ? terminal.node : terminal.pod,
        detail: terminal.kind === 'node' ? 'node' : terminal.container,
        context: terminal.context,
        ...(status === null ? {} : { status }),
      }
    }
  }
}

function getExitStatus({ phase, exitCode = 0 }: Terminal): NonNullable<DockTitle['status']> | null {
  switch (phase) {
    case 'connecting':
    case 'open':
      return null
    case 'ended':
      return exitCode === 0
        ? { tone: 'good', label: 'exited' }
        : { tone: 'warning', label: `exited with code ${exitCode}` }
    case 'lost':
      return { tone: 'bad', label: 'connection lost' }
    case 'failed':
      return { tone: 'bad', label: 'failed' }
  }
}

function formatCount(count: number): string {
  return count === 0 ? '' : String(count)
}

export function countActiveForwards(forwards: readonly { readonly phase: string }[] | null): number {
  return (forwards ?? []).filter(
    ({ phase }) => phase === 'open' || phase === 'waiting' || phase === 'starting',
  ).length
}

export function countActiveTransfers(transfers: readonly Transfer[] | null): number {
  return (transfers ?? []).filter(({ phase }) => phase === 'running').length
}

export function countActiveTerminals(terminals: readonly Terminal[] | null): number {
  return (terminals ?? []).filter(({ phase }) => phase === 'open' || phase === 'connecting').length
}
