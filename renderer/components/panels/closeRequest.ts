import { create } from 'zustand'
import type { ContextId } from '#shared/kube/index.ts'

/** The context with a pending close request. */
const closeRequestStore = create<{ readonly context: ContextId | null }>()(() => ({ context: null }))

/** Closes a context, asking for confirmation first if anything is running in it. */
export function requestClose(context: ContextId): void {
  closeRequestStore.setState({ context })
}

export function useCloseRequest(): ContextId | null {
  return closeRequestStore(state => state.context)
}

export function clearCloseRequest(): void {
  closeRequestStore.setState({ context: null })
}
