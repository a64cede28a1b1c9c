import type { ContainerRef, ContextId } from '#shared/kube/index.ts'

export interface ContainerTarget extends ContainerRef {
  readonly context: ContextId
}
