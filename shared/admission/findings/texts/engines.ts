import type { CheckText } from './text.ts'

export const policyEngineTexts = {
  'engine-policy-not-ready': {
    severity: 'medium',
    title: 'Policy is not ready',
    description:
      'The status of a Kyverno policy, or of a Gatekeeper template, constraint or mutator, is not ready.',
    impact: 'The engine may not enforce the policy.',
    fix: 'Correct the error in the status. If there is none, check the engine’s logs.',
  },
  'template-errors': {
    severity: 'high',
    title: 'ConstraintTemplate has errors',
    description: 'Gatekeeper reports errors in the status of a ConstraintTemplate.',
    impact: 'Gatekeeper does not enforce code that it cannot compile.',
    fix: 'Correct the Rego or CEL that the error names.',
  },
  'template-without-constraints': {
    severity: 'low',
    title: 'ConstraintTemplate has no constraints',
    description: 'No constraint of the template’s kind exists.',
    impact: 'A template checks nothing until a constraint uses it.',
    fix: 'Create a constraint, or delete the template.',
  },
  'engine-policy-not-received': {
    severity: 'high',
    title: 'No webhook receives the policy’s requests',
    description:
      'No webhook of the engine has the policy’s path and rules that match the policy’s resources.',
    impact:
      'The API server does not send these requests to the engine, so the policy has no effect during admission.',
    fix: 'Check that the engine is running, and that its webhook configuration includes the resources.',
  },
  'engine-fails-open': {
    severity: 'high',
    title: 'Enforcing policy is bypassed',
    description: 'A policy denies violations, but its webhook is down and has failurePolicy Ignore.',
    impact: 'The API server allows requests that violate the policy.',
    fix: 'Restore the webhook’s backend. Then audit the objects that were admitted during the outage.',
  },
  'exception-disabled': {
    severity: 'medium',
    title: 'PolicyException is disabled',
    description: 'Kyverno’s flags disable exceptions, or allow them only in another namespace.',
    impact: 'The policy still applies to the requests that the exception should exempt.',
    fix: 'Start Kyverno with --enablePolicyException=true, and put the exception in the namespace that --exceptionNamespace names.',
  },
  'exception-expired': {
    severity: 'low',
    title: 'PolicyException has expired',
    description: 'The exception’s expiresAt is in the past.',
    impact: 'The policy applies again to the requests that the exception exempted.',
    fix: 'Delete the exception, or extend expiresAt.',
  },
  'exception-matches-nothing': {
    severity: 'low',
    title: 'PolicyException matches nothing',
    description: 'None of the policies or rules that the exception names exists.',
    impact: 'The exception has no effect now, and will apply to any future policy with that name.',
    fix: 'Correct the policy and rule names, or delete the exception.',
  },
  'kyverno-kind-deprecated': {
    severity: 'low',
    title: 'Deprecated Kyverno kind',
    description: 'The cluster has policies or exceptions in the kyverno.io API group.',
    impact: 'Kyverno has deprecated these kinds and plans to remove them.',
    fix: 'Migrate to the kinds in policies.kyverno.io, such as ValidatingPolicy and MutatingPolicy.',
  },
} as const satisfies Record<string, CheckText>

/** Whether a finding is about Kyverno or Gatekeeper. */
export function isEngineFinding({ id }: { readonly id: string }): boolean {
  return Object.hasOwn(policyEngineTexts, id)
}
