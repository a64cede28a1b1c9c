import type { CompareParams } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface CompareTabProps {
  readonly context: ContextId
  readonly params: CompareParams
  readonly onChange: (patch: Partial<CompareParams>) => void
}
