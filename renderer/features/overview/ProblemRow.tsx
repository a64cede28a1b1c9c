import { memo, type ReactNode, useState } from 'react'
import { ObjectName, objectKey } from '#renderer/components/problems/CauseNotice.tsx'
import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Age, Icon, StatusIcon } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { formatAddress, urlFor } from '#renderer/routing/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import { healthTone } from '#shared/kinds/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { CardLink } from './Card.tsx'
import styles from './Problems.module.css'

interface ProblemRowProps extends ContextProps {
  readonly problem: ClusterProblem
}

const stateLabels: Readonly<Record<ClusterProblem['state'], string>> = {
  degraded: 'Failing',
  progressing: 'Warning',
  unknown: 'Unknown',
}
const maxCollapsedAffected = 2
const maxCollapsedChain = 3

/**
 * A row for one cluster problem, with its `chain` of causes and the objects it affects. Expanding the row
 * shows the supporting messages (`evidence`) and the suggested fix.
 */
export const ProblemRow = memo(function ProblemRow({ context, problem }: ProblemRowProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(false)
  const { state, title, detail, since, finding } = problem
  const firstAffectedRef = problem.affected.find(({ ref }) => ref !== null)?.ref
  return (
    <li className={styles.row}>
      <button
        type="button"
        className={styles.toggle}
        aria-expanded={isExpanded}
        onClick={() => setIsExpanded(!isExpanded)}
      >
        <Icon name={isExpanded ? 'chevronDown' : 'chevronRight'} />
        <StatusIcon tone={healthTone(state) ?? 'unknown'} />
        <span className="visually-hidden">{`${stateLabels[state]}: `}</span>
        <strong className="card-title break-anywhere">{title}</strong>
      </button>
      <span className="secondary-text tabular">{since > 0 && <Age since={since} />}</span>
      <span className="action-row">
        {finding !== '' && <CardLink to={urlFor.findings(context, finding)}>Finding</CardLink>}
        <CardLink to={formatAddress({ view: 'timeline', context, since: '', problem: problem.id })}>
          Changes
        </CardLink>
        {firstAffectedRef && <CardLink to={urlFor.object(context, firstAffectedRef, 'tree')}>Map</CardLink>}
      </span>
      {!isExpanded && detail !== '' && (
        <p className={styles.preview}>{detail.slice(0, 400).split('\n')[0]}</p>
      )}
      <p className={styles.objects}>
        <span>
          {(isExpanded
            ? problem.chain
            : problem.chain.toSpliced(1, problem.chain.length - maxCollapsedChain)
          ).map((object, index) => (
            <span key={objectKey(object)}>
              {index > 0 && ' → '}
              <ObjectName context={context} object={object} />
              {object.namespace !== '' && ` in ${object.namespace}`}
            </span>
          ))}
        </span>
        <AffectedObjects
          context={context}
          problem={problem}
          limit={isExpanded ? problem.affected.length : maxCollapsedAffected}
        />
      </p>
      {isExpanded && (
        <div className={styles.detail}>
          <LinkedMessage
            context={context}
            namespace={problem.affected[0]?.namespace ?? ''}
            text={detail || 'Kubernetes reported no further details.'}
          />
          {problem.evidence.map(({ text, observedAt }) => (
            <p key={text}>
              {text}{' '}
              {observedAt > 0 && (
                <span className="secondary-text tabular">
                  <Age since={observedAt} /> ago
                </span>
              )}
            </p>
          ))}
          {problem.suggestedFix !== '' && (
            <p>
              <strong>Fix:</strong> {problem.suggestedFix.replaceAll('`', '')}
            </p>
          )}
        </div>
      )}
    </li>
  )
}, isEqual)

function AffectedObjects({
  context,
  problem,
  limit,
}: ProblemRowProps & { readonly limit: number }): ReactNode {
  const { responsibleObject, chain, affected, affectedCount, podCount } = problem
  const outsideChain = affected.filter(
    object => !chain.some(chainObject => objectKey(chainObject) === objectKey(object)),
  )
  const visible = outsideChain.slice(0, limit)
  const hiddenCount = affectedCount - (affected.length - outsideChain.length) - visible.length
  return (
    <>
      {visible.length > 0 && (
        <span>
          {visible.map((object, index) => (
            <span key={objectKey(object)}>
              {index === 0 ? 'Affects ' : ', '}
              <ObjectName context={context} object={object} />
              {object.namespace !== '' &&
                object.namespace !== responsibleObject.namespace &&
                ` in ${object.namespace}`}
            </span>
          ))}
          {hiddenCount > 0 && ` and ${hiddenCount.toLocaleString()} more`}
        </span>
      )}
      {podCount > (responsibleObject.kind === 'Pod' ? 1 : 0) && <span>{pluralize(podCount, 'Pod')}</span>}
    </>
  )
}
