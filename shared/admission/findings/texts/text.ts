import type { FindingSeverity } from '../types.ts'

/** A check's standard text, which is also used to generate the documentation. */
export interface CheckText {
  /** The default. A check can override it for each finding. */
  readonly severity: FindingSeverity
  readonly title: string
  /** One or two sentences. */
  readonly description: string
  readonly impact: string
  readonly fix: string
}
