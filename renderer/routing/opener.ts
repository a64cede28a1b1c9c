import { createContext, use } from 'react'
import type { ContextEntry } from '#shared/ipc/index.ts'

/** Opens a kubeconfig context without leaving the current view, prompting for confirmation if required. */
export type OpenContextHandler = (entry: ContextEntry) => void

/** Provided by the shell, which owns the confirmation dialog. */
export const ContextOpener = createContext<OpenContextHandler>(() => undefined)

export function useContextOpener(): OpenContextHandler {
  return use(ContextOpener)
}
