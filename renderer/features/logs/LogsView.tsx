import { openLogs } from '#renderer/components/panels/streams.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { addressOf, type LogParams, navigate } from '#renderer/routing/index.ts'
import { LogsBody } from './LogsBody.tsx'
import { savePanelParams } from './panelParams.ts'

export interface LogsViewProps extends ContextProps {
  readonly place: LogParams
}

/** A standalone log view that stores its options in the URL. */
export function LogsView({ context, place }: LogsViewProps) {
  const moveToDock = () => {
    savePanelParams(context, place)
    const { target } = place
    openLogs(context, target, target.type === 'object' ? target.ref.name : target.labelSelector)
  }
  return (
    <LogsBody
      context={context}
      params={place}
      onChange={patch =>
        navigate(addressOf.logs(context, place.target, { ...place, ...patch }), { replace: true })
      }
      moveAction={{ label: 'Open in dock', open: moveToDock }}
    />
  )
}
