import { type ComponentType, createContext } from 'react'
import type { ContextId, KubeObject, ObjectRef } from '#shared/kube/index.ts'

export interface AdmissionProps {
  readonly context: ContextId
  readonly objectRef: ObjectRef
}

/** The shell supplies these components, because one domain folder cannot import another. */
export const AdmissionSlot = createContext<{
  readonly PodAdmission: ComponentType<AdmissionProps>
  readonly Coverage: ComponentType<{ readonly context: ContextId; readonly object: KubeObject }>
}>({ PodAdmission: () => null, Coverage: () => null })
