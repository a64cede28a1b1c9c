import { create } from 'zustand'
import type { ContextId } from '#shared/kube/index.ts'

/** The context with a pending close request. */
const closing = create<{ readonly context: ContextId | null }>()(() => ({ context: null }))

/** Closes a context, asking for confirmation first if anything is running in it. */
export function requestClose(context: ContextId): void {
  closing.setState({ context })
}

export function useClosing(): ContextId | null {
  return closing(state => state.context)
}

export function endClosing(): void {
  closing.setState({ context: null })
}
