import type { LinkedObject } from '#shared/kinds/index.ts'
import { type ContextId, maxNameLengths, type ObjectRef } from '#shared/kube/index.ts'
import type { AccessQuery } from './access.ts'
import { stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

/** A policy or binding is identified as `validating/<name>` or `mutating/<name>`. */
export interface PolicySelection {
  /** Empty if only a binding is selected. */
  readonly policy: string
  readonly binding: string
  /** Paths under the policy's `spec`, such as `validations[1]`. */
  readonly rules: readonly string[]
}

export interface WebhookSelection {
  readonly webhook: string
  /** `validating/<name>` or `mutating/<name>`. Empty for the first configuration that has the webhook. */
  readonly configuration: string
}

export interface PodSecurityViolation {
  /** For example `restricted:latest`. */
  readonly level: string
  /** The violated checks, as the API server reports them. */
  readonly checks: readonly string[]
}

/** A link target that shows the cause of a denial. */
export type CauseTarget = {
  readonly title: string
  readonly detail: string
  readonly object: LinkedObject
} & (
  | { readonly type: 'release' }
  | { readonly type: 'policy'; readonly selection: PolicySelection }
  | { readonly type: 'webhook'; readonly selection: WebhookSelection }
  | { readonly type: 'object'; readonly ref: ObjectRef; readonly violation?: PodSecurityViolation }
  | { readonly type: 'access'; readonly request: Omit<AccessQuery, 'type'> }
)

export interface DenialCause {
  /** `unknown` if the objects could not be listed completely. */
  readonly state: 'loading' | 'found' | 'missing' | 'unknown'
  /** Every object that matches the message, most likely first. */
  readonly targets: readonly CauseTarget[]
  /** Explains to the user why no target, or more than one, was found. */
  readonly note: string
  /** Explains why the list of targets may be incomplete. */
  readonly gap?: string
  /** The targets are only named in the error. They explain it only if they have a problem. */
  readonly isUnrecognized?: boolean
}

export interface ContextCauses {
  readonly context: ContextId
  /** One for each result of `findPastedErrors`, in the same order. */
  readonly causes: readonly DenialCause[]
}

export const causes = {
  /** Finds the objects mentioned in an error message. The text is not sent to a cluster. */
  'admission.causes': stateStream<readonly ContextCauses[]>()(
    z.strictObject({
      contexts: z.array(contextId).max(200),
      text: z.string().max(1_000_000),
      /** The request's namespace, if known. Used when the message does not include one. */
      namespace: z.string().max(maxNameLengths.namespace),
    }),
    noParams,
  ),
}
