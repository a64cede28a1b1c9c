import type { ReactNode } from 'react'
import { CauseNotice } from '#renderer/components/problems/CauseNotice.tsx'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { Finding } from '#shared/admission/findings/types.ts'
import { findProblemsForObject } from '#shared/ipc/index.ts'
import { CodeText } from '../detail/CodeText.tsx'
import styles from './Findings.module.css'
import { FixLines } from './FixLines.tsx'

/** The fix of a finding. If its webhook or policy fails now, the root cause and its repair come first. */
export function FindingFix({ context, finding }: ContextProps & { readonly finding: Finding }): ReactNode {
  const {
    key,
    fix,
    objects: [object],
  } = finding
  const report = useProblems(context)
  const own = report?.problems.find(problem => problem.finding === key)
  const related = object?.kind.endsWith('WebhookConfiguration')
    ? findProblemsForObject(report, { ...object.ref, kind: object.kind })
    : []
  const problem = own ?? related.find(({ finding }) => finding !== '')
  const advice = (
    <div className="stack gap-2">
      <p className={styles.paragraph}>
        <CodeText>{fix.description}</CodeText>
      </p>
      {fix.diff !== undefined && (
        <FixLines context={context} diff={fix.diff} isPrimary={problem === undefined} />
      )}
    </div>
  )
  // The finding sees only the symptom if the cause is in another object.
  const isSymptom =
    own !== undefined && own.responsibleObject.ref !== null && own.responsibleObject.kind !== object?.kind
  return (
    <div className="stack gap-2">
      {problem && <CauseNotice context={context} cause={problem} />}
      {isSymptom ? (
        <details>
          <summary className="hint-text">Other options</summary>
          {advice}
        </details>
      ) : (
        advice
      )}
    </div>
  )
}
