import { Chip, Panel, Section, StatusIcon } from '#renderer/components/ui/index.ts'
import { type EntryFinding, toneOfFinding } from '#shared/admission/findings/types.ts'
import styles from './ProblemList.module.css'

/** The Problems card. Hidden when there are no problems. */
export function ProblemList({ problems }: { readonly problems: readonly EntryFinding[] }) {
  if (problems.length === 0) return null
  return (
    <Section title="Problems" subtitle={problems.length}>
      <ul className="spaced-column">
        {problems.map(problem => (
          <li key={problem.label}>
            <Panel tone={toneOfFinding(problem)}>
              <p className={styles.title}>
                <StatusIcon tone={toneOfFinding(problem)} />
                {problem.title}
              </p>
              <p className="help-text primary-text break-anywhere">{problem.detail}</p>
            </Panel>
          </li>
        ))}
      </ul>
    </Section>
  )
}

interface ProblemChipsProps {
  readonly problems: readonly EntryFinding[]
  readonly max: number
}

export function ProblemChips({ problems, max }: ProblemChipsProps) {
  return (
    <>
      {problems.slice(0, max).map(problem => (
        <Chip key={problem.label} tone={toneOfFinding(problem)} title={problem.detail}>
          {problem.label}
        </Chip>
      ))}
      {problems.length > max && <Chip title="See all problems in the details">+{problems.length - max}</Chip>}
    </>
  )
}
