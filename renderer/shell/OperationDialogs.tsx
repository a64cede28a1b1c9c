import { Suspense } from 'react'
import { closeOperation, useOperationDialog } from '#renderer/components/panels/operationDialog.ts'
import { lazyNamed } from '#renderer/components/ui/index.ts'

const OperationDialog = lazyNamed(
  async () => (await import('#renderer/features/operations/OperationDialog.tsx')).OperationDialog,
)

/** Shows the dialog for the requested operation. */
export function OperationDialogs() {
  const request = useOperationDialog()
  if (request === null) return null
  return (
    <Suspense fallback={null}>
      <OperationDialog request={request} onClose={closeOperation} />
    </Suspense>
  )
}
