import type { ComparePlace } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface CompareTabProps {
  readonly context: ContextId
  readonly place: ComparePlace
  readonly onChange: (part: Partial<ComparePlace>) => void
}
