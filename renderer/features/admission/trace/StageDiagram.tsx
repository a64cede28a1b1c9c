import { StatusIcon } from '#renderer/components/ui/index.ts'
import styles from './StageDiagram.module.css'
import type { Stage, StageId } from './stages.ts'

interface StageDiagramProps {
  readonly stages: readonly Stage[]
  readonly selected: StageId | null
  readonly onSelect: (stage: StageId | null) => void
}

/** The stages from left to right. Each is a toggle that limits the step list to that stage. */
export function StageDiagram({ stages, selected, onSelect }: StageDiagramProps) {
  return (
    <ol className={styles.stages} aria-label="Stages">
      {stages.map(({ id, title, tone, summary }) => (
        <li key={id}>
          <button
            type="button"
            className={styles.stage}
            data-tone={tone}
            aria-pressed={id === selected}
            onClick={() => onSelect(id === selected ? null : id)}
          >
            <strong className="strong">{title}</strong>{' '}
            <span className={styles.summary}>
              {tone !== null && <StatusIcon tone={tone} />}
              {summary}
            </span>
          </button>
        </li>
      ))}
    </ol>
  )
}
