import { terminatingCrdKind } from '#shared/admission/trace/attribution.ts'
import { type Denial, isMalfunction } from '#shared/admission/trace/denials.ts'
import type { CauseTarget } from './causes.ts'
import type { ClusterProblem, ClusterProblems } from './map.ts'
import { affectsNamespace, findProblemsForObject } from './selectProblems.ts'

const isFailure = (denial: Denial): boolean =>
  isMalfunction(denial) || ['NamespaceLifecycle', terminatingCrdKind].includes(denial.attribution.kind)

/** Whether the problem list can add to the cause. A rule that denies a Pod may reject what a mutation added. */
export function needsProblems(denial: Denial, text: string): boolean {
  const { phase, kind } = denial.attribution
  if (isFailure(denial)) return true
  if (denial.isWarning || phase === 'authorization') return false
  return (
    ['ResourceQuota', 'LimitRanger', 'PodSecurity'].includes(kind) ||
    /\b(pods?|containers?)\b|Error creating:/i.test(text)
  )
}

/** The problems behind an error. A rule that works as intended has none, unless a mutation is involved. */
export function findProblemsBehind(
  denial: Denial,
  { object }: CauseTarget,
  problems: ClusterProblems | null,
): readonly ClusterProblem[] {
  return findProblemsForObject(problems, object).filter(
    ({ chain, namespaces }) =>
      isFailure(denial) ||
      (chain.some(
        ({ kind, name }) => kind.startsWith('Mutating') && !(kind === object.kind && name === object.name),
      ) &&
        chain.at(-1)?.name === object.name &&
        (denial.namespace === '' || namespaces?.includes(denial.namespace) !== false)),
  )
}

/** A shorter text, such as "timed out waiting for the condition", fits unrelated problems. */
const minQuoteLength = 50

/** The problems that report this very error, as when it was copied from an event or a condition. */
export function findProblemsQuoting(
  text: string,
  namespace: string,
  report: ClusterProblems | null,
): readonly ClusterProblem[] {
  const normalize = (line: string): string => line.replace(/\s+/g, ' ').trim()
  const error = normalize(text)
  if (error.length < minQuoteLength) return []
  const isQuote = (line: string): boolean =>
    line.length >= minQuoteLength && (line.includes(error) || error.includes(line))
  return (report?.problems ?? []).filter(
    problem =>
      (namespace === '' || affectsNamespace(problem, namespace)) &&
      problem.detail.split('\n').map(normalize).some(isQuote),
  )
}
