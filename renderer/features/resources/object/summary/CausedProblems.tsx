import type { ReactNode } from 'react'
import { CauseNotice, objectKey } from '#renderer/components/problems/CauseNotice.tsx'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { urlFor } from '#renderer/routing/index.ts'
import { affectsNamespace, type ClusterProblem } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { useCurrentObject } from '../currentObject.ts'

const maxProblems = 5

/** The problems that this object causes for others. A Namespace shows all problems in it. */
export function CausedProblems({ excludeId }: { readonly excludeId: string | undefined }): ReactNode {
  const { context, ref, object } = useCurrentObject()
  const currentKey = objectKey({ kind: object.kind, namespace: ref.namespace, name: ref.name, ref })
  const isNamespace = ref.resource.group === '' && ref.resource.resource === 'namespaces'
  const isRelevant = (problem: ClusterProblem): boolean =>
    problem.id !== excludeId &&
    (isNamespace
      ? affectsNamespace(problem, ref.name)
      : problem.chain.some(other => objectKey(other) === currentKey) &&
        problem.affected.some(other => objectKey(other) !== currentKey))
  // List cluster-wide problems last.
  const problems = (useProblems(context)?.problems ?? [])
    .filter(isRelevant)
    .sort((a, b) => Number(!a.namespaces) - Number(!b.namespaces))
  return (
    <>
      {problems.slice(0, maxProblems).map(problem => (
        <CauseNotice key={problem.id} context={context} cause={problem} affected={problem.affected} />
      ))}
      {problems.length > maxProblems && (
        <a
          href={urlFor.overview(context)}
        >{`${pluralize(problems.length - maxProblems, 'more problem')} on Overview`}</a>
      )}
    </>
  )
}
