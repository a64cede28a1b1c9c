import type { ContextProps } from '#renderer/components/view/props.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { LogTarget } from '#shared/ipc/index.ts'
import { LogsBody } from './LogsBody.tsx'
import { savePanelParams, usePanelParams } from './panelParams.ts'

export interface LogsPanelProps extends ContextProps {
  readonly target: LogTarget
}

/** An embedded log viewer. Its options are kept in memory until the page is reloaded. */
export function LogsPanel({ context, target }: LogsPanelProps) {
  const params = usePanelParams(context, target)
  return (
    <LogsBody
      context={context}
      params={params}
      onChange={patch => savePanelParams(context, { ...params, ...patch })}
      moveAction={{
        label: 'Open in tab',
        open: () => navigate(urlFor.logs(context, target, params)),
      }}
    />
  )
}
