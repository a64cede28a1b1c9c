/**
 * Admission traces. A session builds the request, watches the objects that its trace depends on, and
 * recomputes the trace in a worker when they change. A server dry run adds observed results to a trace.
 * The Playground evaluates expressions in the same way.
 */

export { AdmissionWorker } from './admissionWorker.ts'
export type { TraceBatch } from './batch.ts'
export { changedByAdmission } from './changedBy.ts'
export { assertDryRunSupported } from './dryRunSupport.ts'
export { createTraces, type Traces } from './handlers.ts'
export { dependencyKey, newStateKey, wantedKey } from './keys.ts'
export type { Manifest } from './manifest.ts'
export { maskTexts } from './mask.ts'
export type { AuditJob, StateUpdate } from './messages.ts'
export { previewPods } from './podPreview.ts'
export { resourceOfObject } from './request.ts'
export { InvalidRequestError } from './runTrace.ts'
export { ClusterStateLoader } from './stateLoader.ts'
export { assumedAdmin, assumedVersion } from './user.ts'
