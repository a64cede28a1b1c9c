import type { ContextList } from '#shared/ipc/index.ts'
import type { Opening } from './opening.tsx'

/** Props shared by the start page's header and table. */
export interface PartProps {
  readonly list: ContextList
  readonly filter: string
  readonly onFilter: (filter: string) => void
  readonly hasDetails: boolean
  readonly onDetails: () => void
  readonly opening: Opening
}
