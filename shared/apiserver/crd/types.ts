/** One difference between two revisions of a CRD. */
export interface CrdChange {
  /** Empty for a change to the whole CRD, such as its scope. */
  readonly version: string
  /** For example `spec.rules[*].name`. `[*]` is any list item or map value. Empty for a version or its root. */
  readonly path: string
  /** A stable identifier, such as `fieldRemoved`, `versionRemoved` or `versionUnserved`. */
  readonly type: string
  /** Whether some valid object or client could break, whether or not one exists. */
  readonly isBreaking: boolean
  /** For example `maximum lowered from 10 to 5`. */
  readonly description: string
}

/** What a CRD change does to an existing object. docs/guides/change.md defines each effect. */
export type CrdEffect =
  | 'unreadable'
  | 'losesData'
  | 'rejectsUpdates'
  | 'cannotRecreate'
  | 'breaksApply'
  | 'changesValue'
  // Reported as a dependent, because the status is not part of a create request.
  | 'invalidStatus'

export interface FieldEffect {
  readonly effect: CrdEffect
  /** The field in the object, such as `spec.rules[0].name`. Empty for the whole object. */
  readonly path: string
  readonly message: string
}

export interface ObjectPrediction {
  readonly effects: readonly FieldEffect[]
  /** Why `effects` may be incomplete, as a sentence that does not name the object. Empty if it is complete. */
  readonly unknownReason: string
}
