import { create } from 'zustand'
import type { Denial } from '#shared/admission/trace/denials.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface DenialRequest {
  readonly context: ContextId
  readonly denial: Denial
  /** The text that contains the denial. */
  readonly text: string
  /** The view that shows the cause, if Gatehouse found it. */
  readonly url?: string | undefined
}

export const useDenialDialog = create<DenialRequest | null>()(() => null)
export const showDenial = (request: DenialRequest | null): void => useDenialDialog.setState(request, true)
