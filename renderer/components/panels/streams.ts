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

/** The request for the open dialog, or null. */
export const useStreamDialog = create<StreamDialogRequest | null>()(() => null)

export function closeStreamDialog(): void {
  useStreamDialog.setState(null, true)
}

/** Follows logs in the dock. */
export function openLogs(context: ContextId, target: LogTarget, title: string): void {
  openInDock({ kind: 'logs', context, target, title })
}

export function openStreamDialog(request: StreamDialogRequest): void {
  useStreamDialog.setState(request, true)
}
