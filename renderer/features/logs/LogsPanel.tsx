import { addressOf, navigate } from '#renderer/routing/index.ts'
import type { LogTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { LogsBody } from './LogsBody.tsx'
import { keepPanelPlace, usePanelPlace } from './panelPlaces.ts'

export interface LogsPanelProps {
  readonly context: ContextId
  readonly target: LogTarget
  /** Whether the panel is visible. Background panels update once per second. */
  readonly isActive: boolean
}

/** An embedded log viewer. Its options are kept in memory until the page is reloaded. */
export function LogsPanel({ context, target, isActive }: LogsPanelProps) {
  const place = usePanelPlace(context, target)
  return (
    <LogsBody
      context={context}
      place={place}
      isActive={isActive}
      change={part => keepPanelPlace(context, { ...place, ...part })}
      elsewhere={{
        label: 'Open in tab',
        open: () => navigate(addressOf.logs(context, target, place)),
      }}
    />
  )
}
