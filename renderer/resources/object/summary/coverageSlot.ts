import { type ComponentType, createContext } from 'react'
import type { ContextId, KubeObject } from '../../../../shared/kube/index.ts'

export interface CoverageProps {
  readonly context: ContextId
  readonly object: KubeObject
}

/** The shell supplies this section, because one domain folder cannot import another. */
export const CoverageSlot = createContext<ComponentType<CoverageProps>>(() => null)
