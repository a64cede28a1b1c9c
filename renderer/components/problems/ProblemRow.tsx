import { type ReactNode, type Ref, useState } from 'react'
import { Age, Icon, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import type { Break, ClusterProblem } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { ObjectName, objectKey } from './CauseNotice.tsx'
import { LinkedMessage } from './LinkedMessage.tsx'
import styles from './ProblemRow.module.css'

interface ProblemProps {
  readonly context: ContextId
  readonly problem: ClusterProblem | Break
}

interface ProblemRowProps extends ProblemProps {
  /** The icon, and its text for screen readers. */
  readonly status: { readonly tone: Tone; readonly label: string }
  readonly actions: ReactNode
  /** Where the problem is. Shown after the title. */
  readonly subject?: string
  /** Shown last in the expanded row. */
  readonly footer?: ReactNode
  /** Keeps a row open when it moves to another list, as a restarting container's does. */
  readonly expandedIds?: Set<string>
  readonly ref?: Ref<HTMLLIElement>
  /** Shown first in the expanded row. */
  readonly children?: ReactNode
}

/** A current or predicted problem with its cause. Expanding the row shows its evidence, causes and affected objects. */
export function ProblemRow({
  context,
  problem,
  status,
  actions,
  subject,
  footer,
  ref,
  expandedIds,
  children,
}: ProblemRowProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(expandedIds?.has(problem.id) ?? false)
  const toggle = (): void => {
    expandedIds?.[isExpanded ? 'delete' : 'add'](problem.id)
    setIsExpanded(!isExpanded)
  }
  const { title, detail, since } = problem
  const [sentence] = detail.slice(0, 400).split(/\n|\.(?:\s|$)/)
  const preview = [subject, !isExpanded && sentence].filter(Boolean).join(' · ')
  // The steps of a predicted problem replace the chain, which runs in the opposite direction.
  const chain = 'steps' in problem && problem.steps.length > 0 ? [] : problem.chain
  return (
    <li ref={ref} className={styles.row} data-problem={'when' in problem ? 'predicted' : 'current'}>
      <button type="button" className={styles.toggle} aria-expanded={isExpanded} onClick={toggle}>
        <Icon name={isExpanded ? 'chevronDown' : 'chevronRight'} />
        <StatusIcon tone={status.tone} />
        <span className="visually-hidden">{`${status.label}: `}</span>
        <span className={styles.summary}>
          <strong className={styles.title}>{title}</strong>
          <span className={styles.preview}>{preview}</span>
        </span>
      </button>
      <span className="secondary-text tabular">{since > 0 && <Age since={since} />}</span>
      <span className="action-row">{actions}</span>
      {isExpanded && (
        <div className={styles.detail}>
          {children}
          <p className="preformatted hide-empty">
            <LinkedMessage
              context={context}
              namespace={problem.affected[0]?.namespace ?? ''}
              text={detail || (children ? '' : 'Kubernetes reported no further details.')}
            />
          </p>
          {problem.evidence.map(({ text, observedAt }) => (
            <p key={text} className="preformatted">
              {text}{' '}
              {observedAt > 0 && (
                <span className="secondary-text tabular">
                  <Age since={observedAt} /> ago
                </span>
              )}
            </p>
          ))}
          <p className={styles.objects}>
            <span>
              {chain.map((object, index) => (
                <span key={objectKey(object)}>
                  {index > 0 && ' → '}
                  <ObjectName context={context} object={object} />
                  {object.namespace !== '' && ` in ${object.namespace}`}
                </span>
              ))}
            </span>
            <AffectedObjects context={context} problem={{ ...problem, chain }} />
          </p>
          {problem.suggestedFix !== '' && (
            <p>
              <strong>Fix:</strong> {problem.suggestedFix.replaceAll('`', '')}
            </p>
          )}
          {footer}
        </div>
      )}
    </li>
  )
}

/** The affected objects that are not in the chain. */
export function AffectedObjects({ context, problem }: ProblemProps): ReactNode {
  const { responsibleObject, chain, affected, affectedCount, podCount } = problem
  const visible = affected.filter(
    object => !chain.some(chainObject => objectKey(chainObject) === objectKey(object)),
  )
  const hiddenCount = affectedCount - affected.length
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
