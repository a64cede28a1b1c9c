import { create } from 'zustand'
import type { OutageTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface OutageRequest {
  readonly context: ContextId
  readonly target: OutageTarget
}

export const outageLabel = 'What if this goes down?'

/** The request for the open dialog, or null. */
export const useOutageDialog = create<OutageRequest | null>()(() => null)

export function openOutage(context: ContextId, target: OutageTarget): void {
  useOutageDialog.setState({ context, target }, true)
}

export function closeOutage(): void {
  useOutageDialog.setState(null, true)
}
