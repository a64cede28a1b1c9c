import { type ComponentType, createContext } from 'react'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'

/** The shell supplies these components, because one domain folder cannot import another. */
export const FeatureSlots = createContext<{
  readonly Admission: ComponentType<ObjectProps>
  readonly Logs: ComponentType<ObjectProps>
  readonly PodAdmission: ComponentType<ObjectProps>
  readonly Coverage: ComponentType<{ readonly context: ContextId; readonly object: KubeObject }>
}>({ Admission: () => null, Logs: () => null, PodAdmission: () => null, Coverage: () => null })
