import { type ReactNode, useState } from 'react'
import { Age, Icon, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { ObjectName, objectKey } from './CauseNotice.tsx'
import { LinkedMessage } from './LinkedMessage.tsx'
import styles from './ProblemRow.module.css'

interface ProblemProps {
  readonly context: ContextId
  readonly problem: ClusterProblem
}

interface ProblemRowProps extends ProblemProps {
  /** The icon, and its text for screen readers. */
  readonly status: { readonly tone: Tone; readonly label: string }
  readonly actions: ReactNode
  /** Fits the collapsed row on one line, without its objects. */
  readonly isCompact?: boolean
  /** Shown first in the expanded row. */
  readonly children?: ReactNode
}

const maxCollapsedAffected = 2
const maxCollapsedChain = 3

/**
 * A row for a current or predicted problem, with its `chain` of causes and the objects it affects. Expanding the row
 * shows the supporting messages (`evidence`) and the suggested fix.
 */
export function ProblemRow({
  context,
  problem,
  status,
  actions,
  isCompact,
  children,
}: ProblemRowProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(false)
  const { title, detail, since } = problem
  const [preview] = detail.slice(0, 400).split('\n')
  return (
    <li className={styles.row}>
      <button
        type="button"
        className={styles.toggle}
        aria-expanded={isExpanded}
        onClick={() => setIsExpanded(!isExpanded)}
      >
        <Icon name={isExpanded ? 'chevronDown' : 'chevronRight'} />
        <StatusIcon tone={status.tone} />
        <span className="visually-hidden">{`${status.label}: `}</span>
        <strong className="card-title break-anywhere">{title}</strong>
        {isCompact && !isExpanded && <span className="fill ellipsis secondary-text">{preview}</span>}
      </button>
      <span className="secondary-text tabular">{since > 0 && <Age since={since} />}</span>
      <span className="action-row">{actions}</span>
      {!isCompact && !isExpanded && detail !== '' && <p className={styles.preview}>{preview}</p>}
      <p className={styles.objects} hidden={isCompact && !isExpanded}>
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
          {children}
          <LinkedMessage
            context={context}
            namespace={problem.affected[0]?.namespace ?? ''}
            text={detail || (children ? '' : 'Kubernetes reported no further details.')}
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
}

/** The affected objects that are not in the chain. */
export function AffectedObjects({
  context,
  problem,
  limit,
}: ProblemProps & { readonly limit: number }): ReactNode {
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
