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
