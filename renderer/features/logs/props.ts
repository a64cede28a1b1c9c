import type { ContextProps } from '#renderer/components/view/props.ts'
import type { LogParams } from '#renderer/routing/index.ts'
import type { FollowMode } from './lines/follow.ts'
import type { CursorState } from './lines/LogGrid.ts'
import type { LogActions } from './useLogActions.ts'
import type { LogSessionState } from './useLogSession.ts'

/** Props shared by the log viewer's components. */
export interface LogViewerProps extends ContextProps {
  /** For example `Deployment web`. */
  readonly targetLabel: string
  readonly params: LogParams
  readonly logs: LogSessionState
  readonly hiddenSourceIds: readonly number[] // The IDs of the hidden log sources.
  readonly cursor: CursorState
  readonly mode: FollowMode
  readonly isDetailOpen: boolean
  readonly moveAction: { readonly label: string; readonly open: () => void } // Moves to a tab or the dock.
  readonly onChange: (patch: Partial<Omit<LogParams, 'target'>>) => void
  readonly actions: LogActions
}
