import type { EscalationPath, EscalationStep } from './escalation.ts'
import { rbacLabel } from './subjects.ts'

/** Administrators first, and Kubernetes defaults last. The first row is the header. */
export function toEscalationTable(paths: readonly EscalationPath[]): readonly (readonly string[])[] {
  const rank = ({ isDefault, steps }: EscalationPath): number =>
    Number(isDefault) * 2 + Math.sign(steps.length)
  const toRow = ({ subject, steps, isDefault }: EscalationPath): readonly string[] => [
    rbacLabel(subject),
    steps.map((step, index) => describeStep(step, index === steps.length - 1)).join(' ') ||
      'Cluster administrator',
    isDefault ? 'Yes' : 'No',
  ]
  return [
    ['Subject', 'Access', 'Kubernetes default'],
    ...paths.toSorted((a, b) => rank(a) - rank(b)).map(toRow),
  ]
}

export function describeStep({ rule, summary, to, isAssumed }: EscalationStep, isLast: boolean): string {
  const target =
    to === null
      ? ''
      : `${rule === 'bind' || rule === 'escalate' ? ', and so act as' : ''} ${rbacLabel(to)}${isLast ? ', a cluster administrator' : ''}`
  return `Can ${summary}${target}.${isAssumed ? ' This assumes a Pod or token Secret that could not be listed.' : ''}`
}
