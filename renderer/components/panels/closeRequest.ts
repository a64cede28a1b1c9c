import { create } from 'zustand'
import type { ContextId } from '#shared/kube/index.ts'

/** The context with a pending close request. */
export const useCloseRequest = create<ContextId | null>()(() => null)

/** Closes a context, asking for confirmation first if anything is running in it. */
export function requestClose(context: ContextId): void {
  useCloseRequest.setState(context)
}

export function clearCloseRequest(): void {
  useCloseRequest.setState(null)
}
