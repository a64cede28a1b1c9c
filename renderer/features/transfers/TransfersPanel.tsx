import { DockTable, EmptyState } from '#renderer/components/ui/index.ts'
import { useTransfers } from '#renderer/platform/live/index.ts'
import { TransferRows } from './TransferRows.tsx'

const columns = ['Transfer', 'Container', 'Progress']

/** Lists this session's file transfers, newest first. */
export function TransfersPanel() {
  const transfers = useTransfers()
  if (transfers === null) return null
  if (transfers.length === 0)
    return (
      <EmptyState
        title="No file transfers"
        detail="Choose “Files…” on a Pod to download or upload files. Transfers run in the background and stay in this list until you quit Gatehouse."
      />
    )
  return (
    <DockTable label="File transfers" columns={columns}>
      {transfers.map(transfer => (
        <TransferRows key={transfer.id} transfer={transfer} />
      ))}
    </DockTable>
  )
}
