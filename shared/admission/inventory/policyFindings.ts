import { createEntryFinding, createUncheckedFinding } from '#shared/admission/findings/entryFinding.ts'
import type { FindingId } from '#shared/admission/findings/ids.ts'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { readsObjectUnguarded } from '#shared/admission/model/celTokens.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { ParamResolution } from '#shared/admission/model/params.ts'
import type { Binding, Policy } from '#shared/admission/model/policies.ts'
import { formatSelectorQuery } from '#shared/admission/model/selectors.ts'
import { areTypeWarningsGuarded } from '#shared/admission/model/typeGuards.ts'
import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import { pluralize } from '#shared/text/index.ts'

/** Returns the findings that do not depend on a policy's bindings. */
export function checkPolicy(policy: Policy): readonly EntryFinding[] {
  const findings: EntryFinding[] = []
  if (policy.match.rules.length === 0) {
    findings.push(
      createEntryFinding(
        'no-rules',
        'no rules',
        'matchConstraints lists no resources, so the policy never matches.',
      ),
    )
  }
  if (policy.typeChecking.state === 'warnings') {
    const count = policy.typeChecking.warnings.length
    findings.push(
      createEntryFinding(
        'type-warnings',
        pluralize(count, 'type-check warning'),
        `The API server accepted the policy, but an expression has a type error for at least one matched kind. The expression may fail at run time unless a guard, such as a check of object.kind, skips that part. If the expression fails, ${policy.failurePolicy.value === 'Ignore' ? 'the request is allowed.' : 'the binding’s validationActions apply.'}`,
        {
          title: `Policy has ${pluralize(count, 'type-check warning')}`,
          ...(areTypeWarningsGuarded(policy) && { severity: 'low' }),
        },
      ),
    )
  }
  const deleteFinding = checkObjectOnDelete(policy)
  return deleteFinding === null ? findings : [...findings, deleteFinding]
}

function checkObjectOnDelete(policy: Policy): EntryFinding | null {
  if (policy.flavor === 'mutating') return null
  const matchesDelete = policy.match.rules.some(
    rule => rule.operations.includes('DELETE') || rule.operations.includes('*'),
  )
  if (!matchesDelete || policy.matchConditions.some(item => /operation/.test(item.expression))) return null
  const expressions = [
    ...policy.matchConditions.map(item => item.expression),
    ...policy.validations.map(item => item.expression),
  ]
  if (!expressions.some(readsObjectUnguarded)) return null
  const outcome =
    policy.failurePolicy.value === 'Ignore'
      ? 'With failurePolicy Ignore, every DELETE is allowed unchecked.'
      : 'With failurePolicy Fail, every matching DELETE counts as a violation.'
  return createEntryFinding(
    'object-null-on-delete',
    'fails on DELETE',
    `The rules match DELETE requests, in which object is null. An expression that reads fields of object then fails. ${outcome}`,
  )
}

export const notBoundFinding = (): EntryFinding =>
  createEntryFinding('policy-not-bound', 'not bound', 'A policy without a binding has no effect.')

/** @param readError Why the bindings could not be fully listed, if known. */
export function unreadableBindingsFinding(readError: AppErrorBody | null): EntryFinding {
  const isMissingFromSnapshot = isNotInSnapshot(readError)
  return createUncheckedFinding(
    isMissingFromSnapshot ? 'bindings not in snapshot' : 'bindings unknown',
    'Bindings are unknown',
    isMissingFromSnapshot
      ? 'The snapshot has no binding for this policy. The policy may still be enforced in the cluster.'
      : 'No permission to list bindings. The policy may still be enforced.',
  )
}

export function missingPolicyFinding(binding: Binding): EntryFinding {
  const reason =
    binding.policyName === ''
      ? 'The binding has no policyName.'
      : `Policy ${binding.policyName} does not exist.`
  return createEntryFinding(
    'binding-without-policy',
    'policy missing',
    `${reason} A binding without a policy has no effect.`,
    { severity: 'high' },
  )
}

export function unreadablePolicyFinding(readError: AppErrorBody): EntryFinding {
  const isMissingFromSnapshot = isNotInSnapshot(readError)
  return createUncheckedFinding(
    isMissingFromSnapshot ? 'policy not in snapshot' : 'policy unknown',
    'Cannot check that the policy exists',
    isMissingFromSnapshot ? 'The policy is not in the snapshot.' : 'No permission to list policies.',
  )
}

export const noNamespaceFinding = (): EntryFinding =>
  createEntryFinding(
    'reaches-nothing',
    'no matching namespace',
    'No existing namespace has the labels that namespaceSelector requires.',
  )

/** Returns the findings for a binding's parameters. */
export function checkParams(
  policy: Policy,
  binding: Binding,
  params: ParamResolution,
): readonly EntryFinding[] {
  const actionFinding = checkNotFoundAction(binding, params)
  const resolutionFinding = checkParamResolution(policy, binding, params)
  return [resolutionFinding, actionFinding].filter(item => item !== null)
}

function checkParamResolution(
  policy: Policy,
  binding: Binding,
  params: ParamResolution,
): EntryFinding | null {
  switch (params.type) {
    case 'none':
    case 'loading':
      return null
    case 'ignored':
      return createEntryFinding(
        'parameter-ignored',
        'parameter ignored',
        'The binding has a paramRef, but the policy has no paramKind.',
      )
    case 'null':
      return createEntryFinding(
        'parameter-null',
        'params is null',
        `The policy expects a ${policy.paramKind?.kind ?? 'parameter'}, but the binding has no paramRef, so params is null. Expressions that read params fail.`,
      )
    case 'kindNotServed':
      return misconfigFinding(
        policy,
        'parameter-kind-not-served',
        'kind not served',
        `The API server does not serve ${params.kind.kind} in ${params.kind.apiVersion || '(no apiVersion)'}.`,
      )
    case 'invalid':
      return misconfigFinding(policy, 'parameter-invalid', 'invalid paramRef', params.reason)
    case 'unreadable':
      return createUncheckedFinding(
        'parameter unknown',
        'Cannot check whether the parameter object exists',
        params.error.message,
      )
    case 'resolved':
      return checkParamsExist(policy, binding, params)
  }
}

function checkParamsExist(
  policy: Policy,
  binding: Binding,
  params: Extract<ParamResolution, { type: 'resolved' }>,
): EntryFinding | null {
  const missingIn = params.missingIn ?? []
  const isMissing = params.missingIn === null ? params.found.length === 0 : missingIn.length > 0
  if (!isMissing) return null
  const location = params.lookup.perNamespace
    ? missingIn.length > 0
      ? ` in ${missingIn.length === 1 ? 'namespace' : 'namespaces'} ${formatNameList(missingIn)}`
      : ' in any namespace'
    : params.lookup.namespace === ''
      ? ''
      : ` in namespace ${params.lookup.namespace}`
  const paramLabel = `${params.lookup.resource.kind} ${params.lookup.name || describeSelector(params.lookup.selector)}`
  const text = `${paramLabel} was not found${location}.`
  if (binding.paramRef?.notFoundAction === 'Deny') {
    return misconfigFinding(
      policy,
      'parameter-missing',
      'parameter missing',
      text,
      'parameterNotFoundAction is Deny. ',
    )
  }
  return createEntryFinding(
    'parameter-missing',
    'parameter missing',
    `${text} ${
      binding.paramRef?.notFoundAction === 'Allow'
        ? 'parameterNotFoundAction is Allow'
        : 'parameterNotFoundAction is not set and defaults to Allow'
    }, so requests are allowed unchecked.`,
  )
}

function describeSelector(selector: Parameters<typeof formatSelectorQuery>[0] | null): string {
  const query = selector === null ? '' : formatSelectorQuery(selector)
  return query === '' || query === null ? 'with any labels' : `with ${query}`
}

// Only failurePolicy applies to a configuration error. validationActions have no effect.
function misconfigFinding(
  policy: Policy,
  id: FindingId,
  label: string,
  message: string,
  note = '',
): EntryFinding {
  const isIgnored = policy.failurePolicy.value === 'Ignore'
  const actionsNote = policy.flavor === 'validating' ? ', regardless of validationActions' : ''
  const effect = isIgnored
    ? 'With failurePolicy Ignore, the policy is skipped and nothing is checked.'
    : `With failurePolicy Fail, every matching request is denied${actionsNote}.`
  return createEntryFinding(id, label, `${message} ${note}${effect}`, {
    severity: isIgnored ? 'medium' : 'high',
  })
}

function checkNotFoundAction(binding: Binding, params: ParamResolution): EntryFinding | null {
  if (binding.paramRef === null || binding.paramRef.notFoundAction !== '' || params.type === 'ignored')
    return null
  return createEntryFinding(
    'parameter-action-unset',
    'no parameterNotFoundAction',
    'Recent Kubernetes versions reject a binding without parameterNotFoundAction. Older versions default to Allow.',
  )
}
