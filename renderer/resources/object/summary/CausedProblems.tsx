import type { ReactNode } from 'react'
import { counted } from '../../../../shared/words/index.ts'
import { CauseNotice, objectKey, type Problem, useProblems } from '../../../problems/index.ts'
import { addressOf } from '../../../routing/index.ts'
import { useSubject } from '../subject.ts'

const maxProblems = 5

/** The problems that this object causes for others. A Namespace shows all problems in it. */
export function CausedProblems({ shownId }: { readonly shownId: string | undefined }): ReactNode {
  const { context, ref, object } = useSubject()
  const ownKey = objectKey({ kind: object.kind, namespace: ref.namespace, name: ref.name, ref })
  const isNamespace = ref.resource.group === '' && ref.resource.resource === 'namespaces'
  const isRelevant = ({ id, responsible, affected }: Problem): boolean =>
    id !== shownId &&
    affected.some(each => (isNamespace ? each.namespace === ref.name : objectKey(each) !== ownKey)) &&
    (isNamespace || (responsible !== null && objectKey(responsible) === ownKey))
  const problems = useProblems(context)?.problems.filter(isRelevant) ?? []
  return (
    <>
      {problems
        .slice(0, maxProblems)
        .map(
          ({ responsible, ...problem }) =>
            responsible && (
              <CauseNotice
                key={problem.id}
                context={context}
                cause={{ ...problem, responsible }}
                affected={problem.affected}
              />
            ),
        )}
      {problems.length > maxProblems && (
        <a
          href={addressOf.overview(context)}
        >{`${counted(problems.length - maxProblems, 'more problem')} on Overview`}</a>
      )}
    </>
  )
}
