import { openInDock } from '#renderer/components/panels/dock.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { DebugPlan, TerminalTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface TerminalSize {
  readonly columns: number
  readonly rows: number
}

/** New terminals start at the size of the most recent one. */
let lastSize: TerminalSize = { columns: 80, rows: 24 }

export function rememberSize(newSize: TerminalSize): void {
  lastSize = newSize
}

/** IDs of the terminals that this page opened, whose output it has received live from the start. */
const openedHereIds = new Set<string>()

export function wasOpenedHere(id: string): boolean {
  return openedHereIds.has(id)
}

/** Opens a terminal and shows it in the dock. */
export async function openTerminal(
  context: ContextId,
  target: TerminalTarget,
  isTty: boolean,
): Promise<void> {
  showInDock(await engine.call('terminals.open', { context, target, isTty, ...lastSize }))
}

/** Applies a debug plan and shows its terminal in the dock. */
export async function openDebugTerminal(plan: DebugPlan): Promise<void> {
  showInDock(await engine.call('terminals.openDebug', { plan: plan.id, ...lastSize }))
}

function showInDock({ id }: { readonly id: string }): void {
  openedHereIds.add(id)
  openInDock({ kind: 'terminal', terminal: id })
}
