import { lazy, Suspense } from 'react'
import { closeOperation, useOperationQuestion } from '#renderer/components/panels/operationQuestion.ts'

const OperationDialog = lazy(async () => ({
  default: (await import('#renderer/features/operations/index.ts')).OperationDialog,
}))

/** Shows the dialog for the requested operation. */
export function OperationDialogs() {
  const asked = useOperationQuestion()
  if (asked === null) return null
  return (
    <Suspense fallback={null}>
      <OperationDialog asked={asked} onClose={closeOperation} />
    </Suspense>
  )
}
