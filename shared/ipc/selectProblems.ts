/** Kept out of the schema modules so that the renderer can import it without loading them. */
import type { LinkedObject } from '#shared/kinds/index.ts'
import type { ClusterProblem, ClusterProblems } from './map.ts'

export function affectsNamespace({ namespaces }: ClusterProblem, namespace: string): boolean {
  return namespaces?.includes(namespace) ?? true
}

/** The problems that affect the object or have it in their chain of causes. */
export function findProblemsForObject(
  report: ClusterProblems | null,
  { kind, namespace, name }: Omit<LinkedObject, 'ref'>,
): readonly ClusterProblem[] {
  return (report?.problems ?? []).filter(({ chain, affected }) =>
    [...chain, ...affected].some(
      object => object.kind === kind && object.namespace === namespace && object.name === name,
    ),
  )
}

/** The problems or risks that affect any of the namespaces. Empty `namespaces` means all. */
export function selectByNamespaces<Problem extends ClusterProblem>(
  problems: readonly Problem[],
  namespaces: readonly string[],
): readonly Problem[] {
  if (namespaces.length === 0) return problems
  return problems.filter(problem => namespaces.some(name => affectsNamespace(problem, name)))
}

/** Like `selectByNamespaces`, but keeps the problems that belong to no namespace, such as those of a node. */
export function selectWithClusterScope<Problem extends ClusterProblem>(
  problems: readonly Problem[],
  namespaces: readonly string[],
): readonly Problem[] {
  const selected = new Set(selectByNamespaces(problems, namespaces))
  return problems.filter(problem => selected.has(problem) || !problem.namespaces?.some(name => name !== ''))
}

/** The unreadable kinds, without those that were read in all of the namespaces. Empty `namespaces` means all. */
export function selectGaps(
  { unreadable }: Pick<ClusterProblems, 'unreadable'>,
  namespaces: readonly string[],
): ClusterProblems['unreadable'] {
  if (namespaces.length === 0) return unreadable
  return unreadable.filter(({ readIn = [] }) => !namespaces.every(name => readIn.includes(name)))
}
