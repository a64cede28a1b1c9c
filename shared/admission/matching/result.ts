import type { TraceStatus } from '#shared/apiserver/request/types.ts'
import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import type { GroupVersionKind } from '#shared/kube/index.ts'

export interface NotMatched {
  readonly type: 'notMatched'
  /** User-facing explanation of the mismatch. */
  readonly reason: string
  /** The field that did not match, such as `rules[0].resources`. */
  readonly field: string
  /** True if the request could match with different object content. */
  readonly dependsOnContent?: boolean
}

/** A selector failed to evaluate. For a webhook, the request fails. For a policy, it is a config error. */
export interface MatchError {
  readonly type: 'error'
  readonly status: TraceStatus
  readonly reason: string
  readonly field: string
}

export type Match =
  | {
      readonly type: 'matched'
      /** The resource and kind that the webhook or policy receives. */
      readonly resource: GroupVersionResource
      readonly kind: GroupVersionKind
      /** True if the rule matched an equivalent version instead of the requested one. */
      readonly isEquivalent: boolean
      /** True if the request could stop matching with different object content. */
      readonly dependsOnContent: boolean
      /** User-facing explanation of the match. */
      readonly reason: string
      /** The matching rule, such as `rules[0]`, or empty if there is none. */
      readonly field: string
    }
  | NotMatched
  /** The result depends on unavailable data. */
  | { readonly type: 'unknown'; readonly reason: string; readonly field: string }
  | MatchError

export type SelectorResult =
  | { readonly type: 'passes'; readonly dependsOnContent: boolean }
  | NotMatched
  | { readonly type: 'unknown'; readonly reason: string; readonly field: string }
  | MatchError
