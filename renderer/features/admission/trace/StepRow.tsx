import { memo, type ReactNode } from 'react'
import { Chip, Icon, StatusIcon } from '#renderer/components/ui/index.ts'
import type { ComparedStep } from './comparison.ts'
import styles from './StepList.module.css'
import { StepName } from './StepName.tsx'
import { getOutcomeLabel, getStepState, getStepTitle, oneLineReason, stateTones } from './steps.ts'
import type { StepUrlOptions } from './stepTarget.ts'

interface StepRowProps {
  readonly compared: ComparedStep
  readonly links: StepUrlOptions
  readonly isExpanded: boolean
  /** Only the first row and the expanded row are tab stops. Arrow keys reach the others. */
  readonly isFirst: boolean
  /** Called with the step's index to expand it, and with null to collapse it. */
  readonly onSelect: (index: number | null) => void
  /** Shown below the row: its detail, or a list of child rows. */
  readonly children?: ReactNode
}

/** A collapsed row shows one line, so longer reasons are cut before layout. */
const maxCollapsedLength = 300

/** One trace step as a list item. The "differs" chip marks a step that the server's dry run contradicts. */
export const StepRow = memo(function StepRow({
  compared,
  links,
  isExpanded,
  isFirst,
  onSelect,
  children,
}: StepRowProps) {
  const { index, step, differs } = compared
  const tone = stateTones[getStepState(step)]
  return (
    <li>
      <div className={styles.row}>
        <button
          type="button"
          className={styles.toggle}
          data-row={index}
          tabIndex={isExpanded || isFirst ? 0 : -1}
          aria-label={`${getStepTitle(step)}: ${getOutcomeLabel(step)}`}
          aria-expanded={isExpanded}
          onClick={() => onSelect(isExpanded ? null : index)}
        >
          <Icon name={isExpanded ? 'chevronDown' : 'chevronRight'} />
          {tone !== null && <StatusIcon tone={tone} />}
        </button>
        <span className={isExpanded ? styles.fullText : styles.text}>
          <strong className={styles.name}>
            <StepName step={step} links={links} tabIndex={isExpanded ? 0 : -1} />
          </strong>
          {step.round > 0 && ' (reinvoked)'}{' '}
          {oneLineReason(step).slice(0, isExpanded ? undefined : maxCollapsedLength)}
        </span>
        {differs && <Chip tone="warning">differs</Chip>}
      </div>
      {children}
    </li>
  )
})
