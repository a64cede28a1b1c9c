import { create } from 'zustand'
import type { LogTarget } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { openInDock } from './dock.ts'

/** A request for the app shell to open one of the container dialogs. */
export interface StreamDialogRequest {
  readonly type: 'shell' | 'attach' | 'debug' | 'forward' | 'files'
  readonly context: ContextId
  /** A Pod or workload. `debug` also accepts a Node, and `forward` a Service. */
  readonly objectRef: ObjectRef
}

const useDialogStore = create<{ readonly request: StreamDialogRequest | null }>()(() => ({ request: null }))

/** The request for the open dialog, or null. */
export function useStreamDialog(): StreamDialogRequest | null {
  return useDialogStore(state => state.request)
}

export function closeStreamDialog(): void {
  useDialogStore.setState({ request: null })
}

/** Follows logs in the dock. */
export function openLogs(context: ContextId, target: LogTarget, title: string): void {
  openInDock({ kind: 'logs', context, target, title })
}

export function openStreamDialog(request: StreamDialogRequest): void {
  useDialogStore.setState({ request })
}
