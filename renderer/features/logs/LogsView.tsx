import { openLogs } from '#renderer/components/panels/streams.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import { addressOf, type LogPlace, navigate } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { LogsBody } from './LogsBody.tsx'
import { keepPanelPlace } from './panelPlaces.ts'

export interface LogsViewProps {
  readonly context: ContextId
  readonly place: LogPlace
}

/** A standalone log view that stores its options in the URL. */
export function LogsView({ context, place }: LogsViewProps) {
  const isActive = useIsViewActive()
  const openElsewhere = () => {
    keepPanelPlace(context, place)
    const { target } = place
    openLogs(context, target, target.type === 'object' ? target.ref.name : target.labelSelector)
  }
  return (
    <LogsBody
      context={context}
      place={place}
      isActive={isActive}
      change={part =>
        navigate(addressOf.logs(context, place.target, { ...place, ...part }), { replace: true })
      }
      elsewhere={{ label: 'Open in dock', open: openElsewhere }}
    />
  )
}
