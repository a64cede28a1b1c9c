import { memo, type ReactNode, useState } from 'react'
import { healthMeaning } from '../../shared/kinds/index.ts'
import { type ContextId, isEqual } from '../../shared/kube/index.ts'
import { counted } from '../../shared/words/index.ts'
import { LinkedMessage, ObjectName, objectKey, type Problem } from '../problems/index.ts'
import { addressOf } from '../routing/index.ts'
import { Age, Icon, MeaningMark } from '../ui/index.ts'
import styles from './Problems.module.css'
import { AppLink, numberText } from './parts.tsx'

interface ProblemRowProps {
  readonly context: ContextId
  readonly problem: Problem
}

const stateLabels: Readonly<Record<Problem['state'], string>> = {
  degraded: 'Failing',
  progressing: 'Warning',
  unknown: 'Unknown',
}
const collapsedAffected = 2

/** One root cause. Expanding the row shows the full message and more of the affected objects. */
export const ProblemRow = memo(function ProblemRow({ context, problem }: ProblemRowProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(false)
  const { state, title, detail, responsible, since, finding } = problem
  const mapRef = problem.affected.find(({ ref }) => ref !== null)?.ref
  return (
    <li className={styles.row}>
      <button
        type="button"
        className={styles.toggle}
        aria-expanded={isExpanded}
        onClick={() => setIsExpanded(!isExpanded)}
      >
        <Icon name={isExpanded ? 'chevronDown' : 'chevronRight'} />
        <MeaningMark meaning={healthMeaning(state) ?? 'unknown'} />
        <span className="visually-hidden">{`${stateLabels[state]}: `}</span>
        <strong>{title}</strong>
        {!isExpanded && (
          <span className={styles.preview} aria-hidden="true">
            {detail.slice(0, 300).split('\n')[0]}
          </span>
        )}
      </button>
      <span className={styles.age}>{since > 0 && <Age since={since} />}</span>
      <span className={styles.links}>
        {finding !== '' && <AppLink to={addressOf.findings(context, finding)}>Finding</AppLink>}
        {mapRef && <AppLink to={addressOf.object(context, mapRef, 'tree')}>Map</AppLink>}
      </span>
      <p className={styles.objects}>
        {responsible !== null && (
          <span>
            <ObjectName context={context} object={responsible} />
            {responsible.namespace !== '' && ` in ${responsible.namespace}`}
          </span>
        )}
        <Affected
          context={context}
          problem={problem}
          limit={isExpanded ? problem.affected.length : collapsedAffected}
        />
      </p>
      {isExpanded && (
        <p className={styles.detail}>
          <LinkedMessage
            context={context}
            namespace={problem.affected[0]?.namespace ?? ''}
            text={detail || 'Kubernetes reported no further details.'}
          />
        </p>
      )}
    </li>
  )
}, isEqual)

function Affected({ context, problem, limit }: ProblemRowProps & { readonly limit: number }): ReactNode {
  const { responsible, affected, affectedCount, podCount } = problem
  const others = affected.filter(
    object => responsible === null || objectKey(object) !== objectKey(responsible),
  )
  const shown = others.slice(0, limit)
  const more = affectedCount - (affected.length - others.length) - shown.length
  return (
    <>
      {shown.length > 0 && (
        <span>
          {shown.map((object, index) => (
            <span key={objectKey(object)}>
              {index === 0 ? 'Affects ' : ', '}
              <ObjectName context={context} object={object} />
              {object.namespace !== '' &&
                object.namespace !== responsible?.namespace &&
                ` in ${object.namespace}`}
            </span>
          ))}
          {more > 0 && ` and ${numberText(more)} more`}
        </span>
      )}
      {podCount > (responsible?.kind === 'Pod' ? 1 : 0) && <span>{counted(podCount, 'Pod')}</span>}
    </>
  )
}
