import { fieldsOf, isMapping, type KubeObject, listOf, numberOf, stringOf } from '#shared/kube/index.ts'
import type { Rule } from './rules.ts'

export interface TypeWarning {
  /** Path of the expression, e.g. `spec.validations[0].expression`. */
  readonly fieldRef: string
  readonly text: string
}

/** The server's type-checking result for a policy. It does not affect admission. */
export type TypeChecking =
  /** No warnings. `gaps` describes anything that was not checked. */
  | { readonly state: 'checked'; readonly gaps: string }
  | { readonly state: 'warnings'; readonly warnings: readonly TypeWarning[]; readonly gaps: string }
  /** The result belongs to an earlier generation; it is not shown. */
  | { readonly state: 'stale'; readonly observedGeneration: number; readonly generation: number }
  | { readonly state: 'notChecked'; readonly reason: string }

/** The checker stops once a rule yields this many kinds. */
export const maxCheckedKinds = 10

/** Upstream: kube-controller-manager, validatingadmissionpolicystatus. */
export function readTypeChecking(
  object: KubeObject,
  isValidating: boolean,
  rules: readonly Rule[],
): TypeChecking {
  if (!isValidating) {
    return { state: 'notChecked', reason: 'The API server type-checks only validating policies.' }
  }
  const status = fieldsOf(object.status)
  const observedGeneration = numberOf(status.observedGeneration)
  const generation = numberOf(fieldsOf(object.metadata).generation) ?? 0
  if (observedGeneration === null) {
    const isFromServer = stringOf(fieldsOf(object.metadata).creationTimestamp) !== ''
    return {
      state: 'notChecked',
      reason: isFromServer
        ? 'The API server has not type-checked this policy yet.'
        : 'This policy comes from a manifest. The API server type-checks it after it is applied.',
    }
  }
  if (observedGeneration !== generation) return { state: 'stale', observedGeneration, generation }
  const warnings = isMapping(status.typeChecking) ? readWarnings(status.typeChecking.expressionWarnings) : []
  const gaps = findSkippedChecks(rules)
  if (warnings.length > 0) return { state: 'warnings', warnings, gaps: gaps.text }
  if (gaps.isAllSkipped) return { state: 'notChecked', reason: gaps.text }
  return { state: 'checked', gaps: gaps.text }
}

function readWarnings(value: unknown): readonly TypeWarning[] {
  return listOf(value).map(entry => {
    const fields = fieldsOf(entry)
    return { fieldRef: stringOf(fields.fieldRef), text: stringOf(fields.warning) }
  })
}

interface SkippedChecks {
  /** True if the checker skips every kind in the rules. */
  readonly isAllSkipped: boolean
  readonly text: string
}

function findSkippedChecks(rules: readonly Rule[]): SkippedChecks {
  const wildcardRules = rules.filter(rule => rule.apiGroups.includes('*') || rule.apiVersions.includes('*'))
  const explicitRules = rules.filter(rule => !wildcardRules.includes(rule))
  const resources = explicitRules.flatMap(rule => rule.resources)
  const skipped = resources.filter(resource => resource.includes('*') || resource.includes('/'))
  const exceedsLimit = explicitRules.some(rule => countKinds(rule) > maxCheckedKinds)
  const isAllSkipped = resources.length === skipped.length
  const reasons = [
    ...(wildcardRules.length > 0 ? ['rules with * in apiGroups or apiVersions are not type-checked'] : []),
    ...(skipped.length > 0 ? [`not checked: ${[...new Set(skipped)].join(', ')}`] : []),
    ...(exceedsLimit ? [`only the first ${maxCheckedKinds} kinds of a rule are type-checked`] : []),
  ]
  const text = reasons.join('; ')
  return { isAllSkipped, text: isAllSkipped && text === '' ? 'the policy lists no resources' : text }
}

function countKinds(rule: Rule): number {
  const namedResources = rule.resources.filter(resource => !resource.includes('*') && !resource.includes('/'))
  return rule.apiGroups.length * rule.apiVersions.length * namedResources.length
}

/** One error from the type checker, with its position. */
export interface TypeDiagnostic {
  readonly message: string
  /** 1-based position in the expression, or 0 if the message has none. */
  readonly line: number
  readonly column: number
  /** The affected kinds, such as `apps/v1 Deployment`. */
  readonly kinds: readonly string[]
}

/**
 * Parses lines of the form `group/version, Kind=K: ERROR: <input>:1:8: message`. Unrecognized lines are
 * returned unchanged as messages.
 */
export function parseTypeWarning(warning: TypeWarning): readonly TypeDiagnostic[] {
  const diagnostics = new Map<string, TypeDiagnostic>()
  let kind = ''
  for (const line of warning.text.split('\n')) {
    // Skip the source snippet and caret lines.
    if (/^\s*\|/.test(line) || line.trim() === '') continue
    const match = /^(?:(.+?), Kind=([^:]+): )?ERROR: <input>:(\d+):(\d+): (.*)$/.exec(line.trim())
    if (match?.[2] !== undefined) kind = `${match[1]} ${match[2]}`
    const diagnostic = {
      message: match?.[5] ?? line.trim(),
      line: Number(match?.[3] ?? 0),
      column: Number(match?.[4] ?? 0),
    }
    const key = `${diagnostic.line}:${diagnostic.column}:${diagnostic.message}`
    const kinds = diagnostics.get(key)?.kinds ?? []
    diagnostics.set(key, {
      ...diagnostic,
      kinds: kind === '' || kinds.includes(kind) ? kinds : [...kinds, kind],
    })
  }
  return [...diagnostics.values()]
}
