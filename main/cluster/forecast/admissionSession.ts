import type { LiveView } from '#main/cluster/live/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import type { AdmissionEvidence } from './rules/admission.ts'

export interface AdmissionSession extends AdmissionEvidence {
  /**
   * Call after each computation. Starts the work that it asked for, and forgets what it no longer asks.
   * @returns whether every answer that the computation received was final
   */
  sync(): boolean
  close(): void
}

/** The session calls `view.onChange` when an answer arrives or changes. `overlay` defines the `after` side. */
export type OpenAdmissionSession = (
  view: LiveView,
  overlay: Overlay,
  sendsDryRuns?: boolean,
) => AdmissionSession
