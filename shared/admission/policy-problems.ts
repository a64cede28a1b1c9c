import { type AppErrorBody, isNotInDump } from '../errors/index.ts'
import { counted } from '../words/index.ts'
import { readsObjectUnguarded } from './cel-tokens.ts'
import type { ParamResolution } from './params.ts'
import type { Binding, Policy } from './policies.ts'
import type { Problem } from './problem.ts'
import { selectorQuery } from './selectors.ts'
import { namesInWords } from './words.ts'

/** Problems of a policy taken by itself. */
export function problemsOfPolicy(policy: Policy): readonly Problem[] {
  const problems: Problem[] = []
  if (policy.match.rules.length === 0) {
    problems.push({
      code: 'noRules',
      severity: 'warning',
      label: 'no rules',
      title: 'No rules defined',
      detail: 'matchConstraints lists no resources, so the policy never matches.',
    })
  }
  if (policy.typeChecking.state === 'warnings') {
    const count = policy.typeChecking.warnings.length
    problems.push({
      code: 'typeWarnings',
      severity: 'warning',
      label: counted(count, 'type-check warning'),
      title: `Policy has ${counted(count, 'type-check warning')}`,
      detail: `The API server accepted the policy, but an expression has a type error for at least one matched kind. The expression may fail at run time unless a guard, such as a check of object.kind, skips that part. If the expression fails, ${policy.failurePolicy.value === 'Ignore' ? 'the request is allowed.' : 'the binding’s validationActions apply.'}`,
    })
  }
  const deleteProblem = objectOnDelete(policy)
  return deleteProblem === null ? problems : [...problems, deleteProblem]
}

function objectOnDelete(policy: Policy): Problem | null {
  if (policy.flavour === 'mutating') return null
  const deletes = policy.match.rules.some(
    rule => rule.operations.includes('DELETE') || rule.operations.includes('*'),
  )
  if (!deletes || policy.matchConditions.some(each => /operation/.test(each.expression))) return null
  const expressions = [
    ...policy.matchConditions.map(each => each.expression),
    ...policy.validations.map(each => each.expression),
  ]
  if (!expressions.some(readsObjectUnguarded)) return null
  const outcome =
    policy.failurePolicy.value === 'Ignore'
      ? 'With failurePolicy Ignore, every DELETE is allowed unchecked.'
      : 'With failurePolicy Fail, every matching DELETE counts as a violation.'
  return {
    code: 'objectNullOnDelete',
    severity: 'warning',
    label: 'fails on DELETE',
    title: 'Expression reads object on DELETE',
    detail: `The rules match DELETE requests, in which object is null. An expression that reads fields of object then fails. ${outcome}`,
  }
}

export const notBound: Problem = {
  code: 'notBound',
  severity: 'warning',
  label: 'not bound',
  title: 'Policy has no binding',
  detail: 'A policy without a binding has no effect.',
}

/** @param gap why the bindings are not all known; null where no more is known of it */
export function bindingsUnreadable(gap: AppErrorBody | null): Problem {
  const away = isNotInDump(gap)
  return {
    code: 'bindingsUnreadable',
    severity: 'unknown',
    label: away ? 'bindings not in snapshot' : 'bindings unknown',
    title: 'Bindings are unknown',
    detail: away
      ? 'The snapshot has no binding for this policy. The policy may still be enforced in the cluster.'
      : 'No permission to list bindings. The policy may still be enforced.',
  }
}

export function bindsNothing(binding: Binding): Problem {
  const named =
    binding.policyName === ''
      ? 'The binding has no policyName.'
      : `Policy ${binding.policyName} does not exist.`
  return {
    code: 'bindsNothing',
    severity: 'bad',
    label: 'policy missing',
    title: 'Binding references a missing policy',
    detail: `${named} A binding without a policy has no effect.`,
  }
}

export function policyUnreadable(gap: AppErrorBody): Problem {
  const away = isNotInDump(gap)
  return {
    code: 'policyUnreadable',
    severity: 'unknown',
    label: away ? 'policy not in snapshot' : 'policy unknown',
    title: 'Cannot check that the policy exists',
    detail: away ? 'The policy is not in the snapshot.' : 'No permission to list policies.',
  }
}

export const reachesNothing: Problem = {
  code: 'reachesNothing',
  severity: 'warning',
  label: 'no matching namespace',
  title: 'Selector matches no namespace',
  detail: 'No existing namespace has the labels that namespaceSelector requires.',
}

/** What the state of its parameters means for a binding. */
export function problemsOfParams(
  policy: Policy,
  binding: Binding,
  params: ParamResolution,
): readonly Problem[] {
  const unset = actionUnset(binding, params)
  const problem = paramProblem(policy, binding, params)
  return [...(problem === null ? [] : [problem]), ...(unset === null ? [] : [unset])]
}

function paramProblem(policy: Policy, binding: Binding, params: ParamResolution): Problem | null {
  switch (params.type) {
    case 'none':
    case 'loading':
      return null
    case 'ignored':
      return {
        code: 'parameterIgnored',
        severity: 'warning',
        label: 'parameter ignored',
        title: 'Parameter is ignored',
        detail: 'The binding has a paramRef, but the policy has no paramKind.',
      }
    case 'null':
      return {
        code: 'parameterNull',
        severity: 'warning',
        label: 'params is null',
        title: 'Binding has no paramRef',
        detail: `The policy expects a ${policy.paramKind?.kind ?? 'parameter'}, but the binding has no paramRef, so params is null. Expressions that read params fail.`,
      }
    case 'kindNotServed':
      return configurationError(
        policy,
        'parameterKindNotServed',
        'kind not served',
        'Parameter kind is not served',
        `The API server does not serve ${params.kind.kind} in ${params.kind.apiVersion || '(no apiVersion)'}.`,
      )
    case 'invalid':
      return configurationError(
        policy,
        'parameterInvalid',
        'invalid paramRef',
        'Invalid parameter reference',
        params.reason,
      )
    case 'unreadable':
      return {
        code: 'parameterUnreadable',
        severity: 'unknown',
        label: 'parameter unknown',
        title: 'Cannot check whether the parameter object exists',
        detail: params.error.message,
      }
    case 'resolved':
      return missingProblem(policy, binding, params)
  }
}

function missingProblem(
  policy: Policy,
  binding: Binding,
  params: Extract<ParamResolution, { type: 'resolved' }>,
): Problem | null {
  const missingIn = params.missingIn ?? []
  const isMissing = params.missingIn === null ? params.found.length === 0 : missingIn.length > 0
  if (!isMissing) return null
  const where = params.lookup.perNamespace
    ? missingIn.length > 0
      ? ` in ${missingIn.length === 1 ? 'namespace' : 'namespaces'} ${namesInWords(missingIn)}`
      : ' in any namespace'
    : params.lookup.namespace === ''
      ? ''
      : ` in namespace ${params.lookup.namespace}`
  const what = `${params.lookup.resource.kind} ${params.lookup.name || selectedInWords(params.lookup.selector)}`
  const text = `${what} was not found${where}.`
  if (binding.paramRef?.notFoundAction === 'Deny') {
    return configurationError(
      policy,
      'parameterMissing',
      'parameter missing',
      'Parameter not found',
      text,
      'parameterNotFoundAction is Deny. ',
    )
  }
  return {
    code: 'parameterMissing',
    severity: 'warning',
    label: 'parameter missing',
    title: 'Parameter not found',
    detail: `${text} ${
      binding.paramRef?.notFoundAction === 'Allow'
        ? 'parameterNotFoundAction is Allow'
        : 'parameterNotFoundAction is not set and defaults to Allow'
    }, so requests are allowed unchecked.`,
  }
}

function selectedInWords(selector: Parameters<typeof selectorQuery>[0] | null): string {
  const query = selector === null ? '' : selectorQuery(selector)
  return query === '' || query === null ? 'with any labels' : `with ${query}`
}

// A configuration error goes by failurePolicy alone; validationActions do not soften it.
function configurationError(
  policy: Policy,
  code: Problem['code'],
  label: string,
  title: string,
  what: string,
  because = '',
): Problem {
  if (policy.failurePolicy.value === 'Ignore') {
    return {
      code,
      severity: 'warning',
      label,
      title,
      detail: `${what} ${because}With failurePolicy Ignore, the policy is skipped and nothing is checked.`,
    }
  }
  const softened = policy.flavour === 'validating' ? ', regardless of validationActions' : ''
  return {
    code,
    severity: 'bad',
    label,
    title,
    detail: `${what} ${because}With failurePolicy Fail, every matching request is denied${softened}.`,
  }
}

function actionUnset(binding: Binding, params: ParamResolution): Problem | null {
  if (binding.paramRef === null || binding.paramRef.notFoundAction !== '' || params.type === 'ignored')
    return null
  return {
    code: 'parameterActionUnset',
    severity: 'warning',
    label: 'no parameterNotFoundAction',
    title: 'parameterNotFoundAction is not set',
    detail:
      'Recent Kubernetes versions reject a binding without parameterNotFoundAction. Older versions default to Allow.',
  }
}
