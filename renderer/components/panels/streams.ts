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
  /** If empty, the default container is used or the user selects one. */
  readonly container: string
}

const store = create<{ readonly request: StreamDialogRequest | null }>()(() => ({ request: null }))

/** The request for the open dialog, or null. */
export function useStreamDialog(): StreamDialogRequest | null {
  return store(state => state.request)
}

export function closeStreamDialog(): void {
  store.setState({ request: null })
}

/** Follows logs in the dock. */
export function openLogs(context: ContextId, target: LogTarget, title: string): void {
  openInDock({ kind: 'logs', context, target, title })
}

/**
 * Opens a shell in a Pod, or in a ready Pod of a workload. Prompts for the container if there are several and
 * none is specified.
 */
export function openShell(context: ContextId, objectRef: ObjectRef, container = ''): void {
  store.setState({ request: { type: 'shell', context, objectRef, container } })
}

/** Attaches to a container's main process. */
export function openAttach(context: ContextId, objectRef: ObjectRef, container = ''): void {
  store.setState({ request: { type: 'attach', context, objectRef, container } })
}

/** Opens the dialog that creates a debug container in a Pod or a debug Pod on a Node. */
export function openDebug(context: ContextId, objectRef: ObjectRef): void {
  store.setState({ request: { type: 'debug', context, objectRef, container: '' } })
}

export function openForward(context: ContextId, objectRef: ObjectRef): void {
  store.setState({ request: { type: 'forward', context, objectRef, container: '' } })
}

export function openFiles(context: ContextId, objectRef: ObjectRef, container = ''): void {
  store.setState({ request: { type: 'files', context, objectRef, container } })
}
