import { type ComponentType, createContext } from 'react'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'

/** Components from other features. The app shell injects them, because features cannot import each other. */
export const FeatureSlots = createContext<{
  readonly Admission: ComponentType<ObjectProps>
  readonly Logs: ComponentType<ObjectProps>
  readonly PodAdmission: ComponentType<ObjectProps>
  readonly Coverage: ComponentType<{ readonly context: ContextId; readonly object: KubeObject }>
}>({ Admission: () => null, Logs: () => null, PodAdmission: () => null, Coverage: () => null })
