import type { FindingObject } from '#shared/admission/findings/types.ts'

/** A detected policy engine, or another product that installs webhooks or policies. */
export interface Engine {
  /** e.g. `kyverno`. */
  readonly id: string
  /** e.g. `Kyverno`. */
  readonly name: string
  /** A one-sentence description of what its webhooks do. */
  readonly purpose: string
  /** The evidence for the match, such as `label app.kubernetes.io/part-of: kyverno`. */
  readonly recognizedBy: string
  /** The product's webhook configurations, policies and bindings. */
  readonly objects: readonly EngineObject[]
  /** The served kinds from which the product generates `objects`. */
  readonly sources: readonly EngineSource[]
}

/** An object installed by an engine. */
export interface EngineObject extends FindingObject {
  /** The object's owner reference, if it has one. */
  readonly generatedFrom?: FindingObject
}

/** A kind from which an engine generates webhooks, rules or policies. */
export interface EngineSource {
  readonly group: string
  readonly kind: string
  /** Up to 100 objects, sorted. */
  readonly objects: readonly FindingObject[]
  /** The total number of objects. Null if they are unreadable or still loading. */
  readonly count: number | null
}
