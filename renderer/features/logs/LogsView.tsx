import { openLogs } from '#renderer/components/panels/streams.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { type LogParams, navigate, urlFor } from '#renderer/routing/index.ts'
import { LogsBody } from './LogsBody.tsx'
import { savePanelParams } from './panelParams.ts'

export interface LogsViewProps extends ContextProps {
  readonly params: LogParams
}

/** A standalone log view that stores its options in the URL. */
export function LogsView({ context, params }: LogsViewProps) {
  const moveToDock = () => {
    savePanelParams(context, params)
    const { target } = params
    openLogs(context, target, target.type === 'object' ? target.ref.name : target.labelSelector)
  }
  return (
    <LogsBody
      context={context}
      params={params}
      onChange={patch =>
        navigate(urlFor.logs(context, params.target, { ...params, ...patch }), { replace: true })
      }
      moveAction={{ label: 'Open in dock', open: moveToDock }}
    />
  )
}
