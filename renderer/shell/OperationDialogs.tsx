import { lazy, Suspense } from 'react'
import { closeOperation, useOperationDialog } from '#renderer/components/panels/operationDialog.ts'

const OperationDialog = lazy(async () => ({
  default: (await import('#renderer/features/operations/index.ts')).OperationDialog,
}))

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
