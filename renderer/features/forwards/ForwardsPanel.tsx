import { DockTable, EmptyState } from '#renderer/components/ui/index.ts'
import { useForwards } from '#renderer/platform/live/index.ts'
import { ForwardRows } from './ForwardRows.tsx'

const columns = ['Target', 'State', 'Local address', 'Context', 'Pod', 'Connections', 'Bytes sent / received']

/** Lists all running and saved port forwards. */
export function ForwardsPanel() {
  const forwards = useForwards()
  if (forwards === null) return null
  if (forwards.length === 0)
    return (
      <EmptyState
        title="No port forwards"
        detail="Choose “Port forward…” on a Pod, Service or workload. Port forwards stay in this list until you remove them. After Gatehouse restarts, you must start them again."
      />
    )
  return (
    <DockTable label="Port forwards" columns={columns}>
      {forwards.map(forward => (
        <ForwardRows key={forward.id} forward={forward} />
      ))}
    </DockTable>
  )
}
