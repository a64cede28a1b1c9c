import type { CheckText } from './text.ts'

export const engineTexts = {
  'engine-policy-not-ready': {
    severity: 'medium',
    title: 'Policy is not ready',
    means:
      'The status of a Kyverno policy, or of a Gatekeeper template, constraint or mutator, is not ready.',
    why: 'The engine may not enforce the policy.',
    fix: 'Correct the error in the status. If there is none, check the engine’s logs.',
  },
  'template-errors': {
    severity: 'high',
    title: 'ConstraintTemplate has errors',
    means: 'Gatekeeper reports errors in the status of a ConstraintTemplate.',
    why: 'Gatekeeper does not enforce code that it cannot compile.',
    fix: 'Correct the Rego or CEL that the error names.',
  },
  'template-without-constraints': {
    severity: 'low',
    title: 'ConstraintTemplate has no constraints',
    means: 'No constraint of the template’s kind exists.',
    why: 'A template checks nothing until a constraint uses it.',
    fix: 'Create a constraint, or delete the template.',
  },
  'engine-policy-not-received': {
    severity: 'high',
    title: 'No webhook receives the policy’s requests',
    means: 'No webhook of the engine has the policy’s path and rules that match the policy’s resources.',
    why: 'The API server does not send these requests to the engine, so the policy has no effect during admission.',
    fix: 'Check that the engine is running, and that its webhook configuration includes the resources.',
  },
  'engine-fails-open': {
    severity: 'high',
    title: 'Enforcing policy is bypassed',
    means: 'A policy denies violations, but its webhook is down and has failurePolicy Ignore.',
    why: 'The API server allows requests that violate the policy.',
    fix: 'Restore the webhook’s backend. Then audit the objects that were admitted during the outage.',
  },
  'exception-disabled': {
    severity: 'medium',
    title: 'PolicyException is disabled',
    means: 'Kyverno’s flags disable exceptions, or allow them only in another namespace.',
    why: 'The policy still applies to the requests that the exception should exempt.',
    fix: 'Start Kyverno with --enablePolicyException=true, and put the exception in the namespace that --exceptionNamespace names.',
  },
  'exception-expired': {
    severity: 'low',
    title: 'PolicyException has expired',
    means: 'The exception’s expiresAt is in the past.',
    why: 'The policy applies again to the requests that the exception exempted.',
    fix: 'Delete the exception, or extend expiresAt.',
  },
  'exception-matches-nothing': {
    severity: 'low',
    title: 'PolicyException matches nothing',
    means: 'None of the policies or rules that the exception names exists.',
    why: 'The exception has no effect now, and will apply to any future policy with that name.',
    fix: 'Correct the policy and rule names, or delete the exception.',
  },
  'kyverno-kind-deprecated': {
    severity: 'low',
    title: 'Deprecated Kyverno kind',
    means: 'The cluster has policies or exceptions in the kyverno.io API group.',
    why: 'Kyverno has deprecated these kinds and plans to remove them.',
    fix: 'Migrate to the kinds in policies.kyverno.io, such as ValidatingPolicy and MutatingPolicy.',
  },
} as const satisfies Record<string, CheckText>

/** Whether a finding is about Kyverno or Gatekeeper. */
export function isEngineFinding({ id }: { readonly id: string }): boolean {
  return Object.hasOwn(engineTexts, id)
}
