import type { ContextId } from '#shared/kube/index.ts'

export interface ContainerTarget {
  readonly context: ContextId
  readonly namespace: string
  readonly pod: string
  readonly container: string
}
