import type { ContextProps } from '#renderer/components/view/props.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import type { LogTarget } from '#shared/ipc/index.ts'
import { LogsBody } from './LogsBody.tsx'
import { savePanelParams, usePanelParams } from './panelParams.ts'

export interface LogsPanelProps extends ContextProps {
  readonly target: LogTarget
  /** Whether the panel is visible. Background panels update once per second. */
  readonly isActive: boolean
}

/** An embedded log viewer. Its options are kept in memory until the page is reloaded. */
export function LogsPanel({ context, target, isActive }: LogsPanelProps) {
  const params = usePanelParams(context, target)
  return (
    <LogsBody
      context={context}
      params={params}
      isActive={isActive}
      onChange={patch => savePanelParams(context, { ...params, ...patch })}
      moveAction={{
        label: 'Open in tab',
        open: () => navigate(addressOf.logs(context, target, params)),
      }}
    />
  )
}
