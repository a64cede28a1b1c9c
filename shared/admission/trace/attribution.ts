import type { TraceStep } from '#shared/apiserver/request/types.ts'

/** The source of a denial or warning, as identified from the API server's message. */
export interface Attribution {
  readonly phase: TraceStep['phase']
  readonly kind: string
  readonly name: string
  readonly webhook?: string
  readonly binding?: string
  /** Set by `findDenials` for an error that is not an admission denial. */
  readonly failure?: NonAdmissionFailure
}

export type NonAdmissionFailure =
  | { readonly type: 'conversion'; readonly group: string; readonly kind: string }
  /** `version` is empty if the error names only the group. */
  | { readonly type: 'discovery'; readonly group: string; readonly version: string }
  | { readonly type: 'storedVersions'; readonly crd: string; readonly version: string }
  | { readonly type: 'helmRemovedApi'; readonly api: string }
  | { readonly type: 'timeout' | 'helmPending' | 'helmFailed' | 'other' }

const byWebhook = (name: string): Attribution => ({
  // The message does not say whether the webhook is mutating or validating.
  phase: 'validatingWebhook',
  kind: 'webhook',
  name: '',
  webhook: name,
})

const byPlugin = (kind: string, name = ''): Attribution => ({ phase: 'builtIn', kind, name })

const byValidatingPolicy = (name: string, binding?: string): Attribution => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name,
  ...(binding === undefined ? {} : { binding }),
})

const byMutatingPolicy = (name: string, binding?: string): Attribution => ({
  phase: 'mutatingPolicy',
  kind: 'MutatingAdmissionPolicy',
  name,
  ...(binding === undefined ? {} : { binding }),
})

export const terminatingCrdKind = 'TerminatingCRD'

export type MessagePattern = readonly [RegExp, (match: readonly string[]) => Attribution]

/**
 * Patterns for the API server's denial messages. `findDenials` also matches them with all spaces removed. To
 * keep matching linear, each quantifier must be bounded or stop at a delimiter that appears earlier in the
 * pattern.
 * Sources: apiserver, pkg/admission/plugin/{webhook,policy} and pkg/endpoints/handlers/responsewriters;
 * kubernetes, plugin/pkg/admission; pod-security-admission.
 */
const denialPatterns: readonly MessagePattern[] = [
  [
    /User "[^"]*" cannot \S{1,64}? (?:resource|path) "/,
    () => ({ phase: 'authorization', kind: 'SubjectAccessReview', name: '' }),
  ],
  [
    /admission webhook "([^"]+)" (?:denied the request|does not support dry run)/,
    ([name = '']) => byWebhook(name),
  ],
  [/failed calling webhook "([^"]+)"/, ([name = '']) => byWebhook(name)],
  [/^admission webhook "([^"]+)" /, ([name = '']) => byWebhook(name)],
  [
    /ValidatingAdmissionPolicy '([^']+)' with binding '([^']+)' denied request/,
    ([policy = '', binding]) => byValidatingPolicy(policy, binding),
  ],
  [/ValidatingAdmissionPolicy '([^']+)' denied request/, ([policy = '']) => byValidatingPolicy(policy)],
  [
    /policy '([^']+)' with binding '([^']+)' denied request/,
    ([policy = '', binding = '']) => byMutatingPolicy(policy, binding),
  ],
  [/(?:exceeded|failed) quota: ([^,:\s]+)/, ([quota = '']) => byPlugin('ResourceQuota', quota)],
  [/status unknown for quota: ([^,:\s]+)/, ([quota = '']) => byPlugin('ResourceQuota', quota)],
  [/violates PodSecurity "/, () => byPlugin('PodSecurity')],
  [
    /(?:minimum|maximum) [\w./-]{1,317}? usage per |max limit to request ratio per /,
    () => byPlugin('LimitRanger'),
  ],
  [
    /error looking up service account |service account [^'"]{0,512}? is not allowed/,
    () => byPlugin('ServiceAccount'),
  ],
  [/no PriorityClass with name|the integer value of priority/, () => byPlugin('Priority')],
  [/pod rejected: (?:RuntimeClass|Pod's Overhead|conflict)/, () => byPlugin('RuntimeClass')],
  [/because it is being terminated|this namespace may not be deleted/, () => byPlugin('NamespaceLifecycle')],
  [/create not allowed while custom resource definition is terminating/, () => byPlugin(terminatingCrdKind)],
  [/^namespaces "[^"]+" not found$/, () => byPlugin('NamespaceLifecycle')],
]

/** Patterns for errors that the user pastes: all denials, plus a mutating policy's configuration error. */
export const pastedErrorPatterns: readonly MessagePattern[] = [
  ...denialPatterns,
  [/policy "([^"]+)" denied request/, ([policy = '']) => byMutatingPolicy(policy)],
]

/** The kind of an attribution whose policy or constraint belongs to Kyverno or Gatekeeper. */
export const engineRuleKind = 'PolicyEngineRule'

const byEngineRule = ([name = '']: readonly string[]): Attribution => ({
  phase: 'validatingPolicy',
  kind: engineRuleKind,
  name,
})

/** The warnings of Gatekeeper and Kyverno, as kubectl prints them. */
export const engineWarningPatterns: readonly MessagePattern[] = [
  [/Warning: \[([a-z\d][a-z\d.-]{0,252})\]/, byEngineRule],
  [/Warning: Policy ([a-z\d][a-z\d.-]{0,252}?) (?:failed|error):/, byEngineRule],
  [/Warning: policy ([a-z\d][a-z\d-]{0,252})\.[^:]{1,320}:/, byEngineRule],
]

export const warningPatterns: readonly MessagePattern[] = [
  [
    /^Validation failed for ValidatingAdmissionPolicy '([^']+)' with binding '([^']+)':/,
    ([policy = '', binding]) => byValidatingPolicy(policy, binding),
  ],
  [/^would violate PodSecurity "/, () => byPlugin('PodSecurity')],
]

function firstMatch(patterns: readonly MessagePattern[], message: string): Attribution | null {
  for (const [pattern, toAttribution] of patterns) {
    const match = pattern.exec(message)
    if (match !== null) return toAttribution(match.slice(1))
  }
  return null
}

/** Returns null if the message does not identify its source. */
export function attributeDenial(message: string, code: number): Attribution | null {
  const attribution = firstMatch(denialPatterns, message)
  if (attribution !== null) return attribution
  if (code === 500 && message.includes('conversion webhook for ')) return byPlugin('ConversionWebhook')
  // Remaining errors with these codes come from object validation.
  const isValidationError =
    code === 422 || (code === 400 && /strict decoding|cannot be handled as|cannot unmarshal/.test(message))
  return isValidationError ? { phase: 'schema', kind: '', name: '' } : null
}

/** Returns null unless the warning comes from a policy or PodSecurity. */
export function attributeWarning(warning: string): Attribution | null {
  return firstMatch(warningPatterns, warning)
}

export function matchesAttribution(step: TraceStep, attribution: Attribution): boolean {
  if (attribution.webhook !== undefined)
    return (
      (step.phase === 'mutatingWebhook' || step.phase === 'validatingWebhook') &&
      step.webhook === attribution.webhook
    )
  if (step.phase !== attribution.phase) return false
  if (attribution.phase === 'authorization' || attribution.phase === 'schema') return true
  if (step.kind !== attribution.kind) return false
  if (attribution.name !== '' && step.name !== '' && step.name !== attribution.name) return false
  return (
    attribution.binding === undefined || step.binding === undefined || step.binding === attribution.binding
  )
}

export function attributionOf({ phase, kind, name, webhook, binding }: TraceStep): Attribution {
  return {
    phase,
    kind,
    name,
    ...(webhook === undefined ? {} : { webhook }),
    ...(binding === undefined ? {} : { binding }),
  }
}

export function formatAttribution({ phase, kind, name, webhook, binding }: Attribution): string {
  if (webhook !== undefined) return `webhook ${webhook}`
  if (phase === 'authorization') return 'authorization'
  if (phase === 'schema') return 'schema validation'
  return [kind, name, binding === undefined ? '' : `with binding ${binding}`]
    .filter(part => part !== '')
    .join(' ')
}
