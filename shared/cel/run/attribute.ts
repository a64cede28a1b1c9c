import type { Result, Value } from '../values/value.ts'
import type { Frame, NodeEvaluator } from './frame.ts'

/** A `.name` or `[key]` access, or its optional form. Each lookup adds to the cost. */
export interface Qualifier {
  readonly id: number
  readonly isOptional: boolean
  /** True for the final qualifier of `has(…)`, which only tests presence. */
  readonly isPresenceTest: boolean
  /** Set if the key is a constant. */
  readonly key: Value | undefined
  /** Set if the key must be evaluated. */
  readonly evaluateKey: NodeEvaluator | null
  /** Whether the key is itself an attribute. */
  readonly isAttributeKey: boolean
}

/**
 * A variable, value or conditional followed by qualifiers. As in cel-go, it is resolved as a unit, and its
 * base cost is charged only when it is not part of another attribute.
 */
export interface Attribute {
  addQualifier(qualifier: Qualifier): void
  resolve(frame: Frame): Result
}
