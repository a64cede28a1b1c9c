import type { ContextList } from '#shared/ipc/index.ts'
import type { ContextOpener } from './useOpenContext.tsx'

/** The state of the list of contexts. */
export interface ContextListProps {
  readonly list: ContextList
  readonly filter: string
  readonly onFilter: (filter: string) => void
  readonly showDetails: boolean
  readonly onToggleDetails: () => void
  readonly opener: ContextOpener
}
