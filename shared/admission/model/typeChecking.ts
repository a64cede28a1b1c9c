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
  | { readonly state: 'stale'; readonly observed: number; readonly generation: number }
  | { readonly state: 'notChecked'; readonly reason: string }

/** The checker stops once a rule yields this many kinds. */
const checkedKinds = 10

/** Upstream: kube-controller-manager, validatingadmissionpolicystatus. */
export function readTypeChecking(
  object: KubeObject,
  hasStatus: boolean,
  rules: readonly Rule[],
): TypeChecking {
  if (!hasStatus) {
    return { state: 'notChecked', reason: 'The API server type-checks only validating policies.' }
  }
  const status = fieldsOf(object.status)
  const observed = numberOf(status.observedGeneration)
  const generation = numberOf(fieldsOf(object.metadata).generation) ?? 0
  if (observed === null) {
    const isFromServer = stringOf(fieldsOf(object.metadata).creationTimestamp) !== ''
    return {
      state: 'notChecked',
      reason: isFromServer
        ? 'The API server has not type-checked this policy yet.'
        : 'This policy comes from a manifest. The API server type-checks it after it is applied.',
    }
  }
  if (observed !== generation) return { state: 'stale', observed, generation }
  const warnings = isMapping(status.typeChecking) ? readWarnings(status.typeChecking.expressionWarnings) : []
  const gaps = gapsOf(rules)
  if (warnings.length > 0) return { state: 'warnings', warnings, gaps: gaps.text }
  if (gaps.everything) return { state: 'notChecked', reason: gaps.text }
  return { state: 'checked', gaps: gaps.text }
}

function readWarnings(value: unknown): readonly TypeWarning[] {
  return listOf(value).map(entry => {
    const fields = fieldsOf(entry)
    return { fieldRef: stringOf(fields.fieldRef), text: stringOf(fields.warning) }
  })
}

interface Gaps {
  /** True if the checker skips every kind in the rules. */
  readonly everything: boolean
  readonly text: string
}

function gapsOf(rules: readonly Rule[]): Gaps {
  const wild = rules.filter(rule => rule.apiGroups.includes('*') || rule.apiVersions.includes('*'))
  const named = rules.filter(rule => !wild.includes(rule))
  const resources = named.flatMap(rule => rule.resources)
  const skipped = resources.filter(resource => resource.includes('*') || resource.includes('/'))
  const overflowing = named.some(rule => kindsOf(rule) > checkedKinds)
  const everything = resources.length === skipped.length
  const reasons = [
    ...(wild.length > 0 ? ['rules with * in apiGroups or apiVersions are not type-checked'] : []),
    ...(skipped.length > 0 ? [`not checked: ${[...new Set(skipped)].join(', ')}`] : []),
    ...(overflowing ? [`only the first ${checkedKinds} kinds of a rule are type-checked`] : []),
  ]
  const text = reasons.join('; ')
  return { everything, text: everything && text === '' ? 'the policy lists no resources' : text }
}

function kindsOf(rule: Rule): number {
  const plain = rule.resources.filter(resource => !resource.includes('*') && !resource.includes('/'))
  return rule.apiGroups.length * rule.apiVersions.length * plain.length
}

/** One error from the type checker, with its position. */
export interface TypeComplaint {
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
export function complaintsOf(warning: TypeWarning): readonly TypeComplaint[] {
  const found = new Map<string, TypeComplaint>()
  let kind = ''
  for (const line of warning.text.split('\n')) {
    // Skip the source snippet and caret lines.
    if (/^\s*\|/.test(line) || line.trim() === '') continue
    const place = /^(?:(.+?), Kind=([^:]+): )?ERROR: <input>:(\d+):(\d+): (.*)$/.exec(line.trim())
    if (place?.[2] !== undefined) kind = `${place[1]} ${place[2]}`
    const complaint = {
      message: place?.[5] ?? line.trim(),
      line: Number(place?.[3] ?? 0),
      column: Number(place?.[4] ?? 0),
    }
    const key = `${complaint.line}:${complaint.column}:${complaint.message}`
    const kinds = found.get(key)?.kinds ?? []
    found.set(key, { ...complaint, kinds: kind === '' || kinds.includes(kind) ? kinds : [...kinds, kind] })
  }
  return [...found.values()]
}
