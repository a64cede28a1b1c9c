import { type ComponentType, createContext } from 'react'
import type { ContextId, ObjectRef } from '../../shared/kube/index.ts'

export interface AdmissionProps {
  readonly context: ContextId
  readonly objectRef: ObjectRef
}

/** The shell supplies this component, because one domain folder cannot import another. */
export const PodAdmissionSlot = createContext<ComponentType<AdmissionProps>>(() => null)
