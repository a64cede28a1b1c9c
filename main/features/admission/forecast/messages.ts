import type { AdmissionAnswer, AdmissionQuestion } from '#main/cluster/forecast/index.ts'
import type { RegoQuery, RegoResult } from '#shared/admission/engines/model.ts'
import type { KubeObject } from '#shared/kube/index.ts'

export interface WorkerQuestion extends Omit<AdmissionQuestion, 'samplePod'> {
  /** Null if there is no sample Pod, or if it is not loaded. */
  readonly sample: KubeObject | null
}

export interface AdmitJob {
  readonly type: 'admit'
  readonly questions: readonly WorkerQuestion[]
  readonly minor: number
  /** Milliseconds since the epoch. */
  readonly now: number
  /** Whether to read one list for all namespaces. */
  readonly isClusterWide: boolean
  readonly regoResults?: ReadonlyMap<string, RegoResult>
}

export interface WorkerAnswer {
  readonly answer: AdmissionAnswer
  /** Whether a sample Pod affects the answer. */
  readonly usesSample: boolean
}

export interface AdmitResults {
  /** For the first questions. A job that takes long leaves the others to the next job. */
  readonly answers: readonly WorkerAnswer[]
  /** Rego that must run before the answers are final. */
  readonly queries: readonly RegoQuery[]
}
