import type { ContextId, ObjectRef } from '#shared/kube/index.ts'

/** Props of a component that shows data from one context. */
export interface ContextProps {
  readonly context: ContextId
}

/** Props of a component that shows one object. */
export interface ObjectProps extends ContextProps {
  readonly objectRef: ObjectRef
}
