import { useVirtualizer } from '@tanstack/react-virtual'
import { type ReactNode, useMemo, useRef, useState } from 'react'
import { Button, Checkbox, Chip, FilterField } from '#renderer/components/ui/index.ts'
import type { PlanStep } from '#shared/ipc/index.ts'
import { escapeHidden, refKey } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { getStepStatus } from './format.ts'
import { StepDetail, type StepLinkOptions } from './StepDetail.tsx'
import { findBlockers, getListedSteps, getMainStep, getSendableSteps } from './sendable.ts'
import type { StepSelection } from './useStepSelection.ts'
import styles from './Writes.module.css'

export interface PlanStepsProps {
  readonly links: StepLinkOptions
  readonly steps: readonly PlanStep[]
  /** Null in the editor's read-only preview. */
  readonly selection: StepSelection | null
  /** Shown after the changed fields of a single object, or before the list of several. */
  readonly children?: ReactNode
}

/** Previews a plan: in detail for a single object, or as a list for several. */
export function PlanSteps({ steps, links, selection, children }: PlanStepsProps) {
  const mainStep = getMainStep(steps)
  if (mainStep !== null)
    return (
      <StepDetail
        step={mainStep}
        linkOptions={links}
        requests={steps}
        isSidePane={selection === null}
        showConflicts={selection === null}
      >
        {children}
      </StepDetail>
    )
  return (
    <>
      {children}
      {steps.length === 0 ? (
        <p>No changes to apply.</p>
      ) : (
        <StepTable steps={steps} links={links} selection={selection} />
      )}
    </>
  )
}

/** A filterable list of steps (one API request each), with selection, dry run results and a detail view. */
function StepTable({ steps, links, selection }: PlanStepsProps) {
  const [filter, setFilter] = useState('')
  const [detailIndex, setDetailIndex] = useState<number | null>(null)
  const query = filter.toLowerCase()
  const sendableIndexes = useMemo(() => new Set(getSendableSteps(steps)), [steps])
  const blockers = useMemo(() => findBlockers(steps), [steps])
  const listedSteps = getListedSteps(steps)
  const rows = listedSteps.filter(step =>
    `${step.title} ${getStepStatus(step, blockers).text}`.toLowerCase().includes(query),
  )
  const detailStep = steps.find(step => step.index === detailIndex)
  if (detailStep !== undefined)
    return (
      <>
        <p className="row small">
          <Button autoFocus onPress={() => setDetailIndex(null)}>
            All requests
          </Button>
          <strong>{detailStep.title}</strong>
        </p>
        <StepDetail
          step={detailStep}
          linkOptions={links}
          requests={steps.filter(step => step === detailStep || isOwnershipStepFor(step, detailStep))}
          isSidePane={selection === null}
        />
      </>
    )
  return (
    <>
      <div className="row small">
        <div className={styles.search}>
          <FilterField label="Filter requests" value={filter} onChange={setFilter} hasShortcut={false} />
        </div>
        <span className="spacer" />
        {selection !== null && (
          <>
            <span className="hint-text">{`${selection.selected.size} of ${pluralize(listedSteps.length, 'request')} selected`}</span>
            <Button
              onPress={() =>
                selection.onChange(
                  new Set(rows.map(({ index }) => index).filter(index => sendableIndexes.has(index))),
                )
              }
            >
              Select visible
            </Button>
          </>
        )}
      </div>
      <StepRows {...{ rows, selection, sendableIndexes, blockers }} onShow={setDetailIndex} />
    </>
  )
}

function isOwnershipStepFor({ isOwnershipOnly, ref }: PlanStep, step: PlanStep): boolean {
  return isOwnershipOnly === true && ref !== null && step.ref !== null && refKey(ref) === refKey(step.ref)
}

interface StepRowsProps {
  readonly rows: readonly PlanStep[]
  readonly selection: StepSelection | null
  readonly onShow: (index: number) => void
  readonly sendableIndexes: ReadonlySet<number>
  readonly blockers: ReadonlyMap<number, PlanStep>
}

function StepRows({ rows, selection, onShow, sendableIndexes, blockers }: StepRowsProps) {
  const scrollRef = useRef<HTMLDivElement>(null)
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scrollRef.current,
    estimateSize: () => 30,
    overscan: 20,
  })
  const toggle = (index: number, isSelected: boolean) => {
    const next = new Set(selection?.selected)
    if (isSelected) next.add(index)
    else next.delete(index)
    selection?.onChange(next)
  }
  return (
    <div ref={scrollRef} className={styles.steps}>
      <ul
        aria-label={selection === null ? 'Documents' : 'Requests'}
        className="relative"
        style={{ height: virtualizer.getTotalSize() }}
      >
        {virtualizer.getVirtualItems().map(({ index, start }) => {
          const step = rows[index]
          if (step === undefined) return null
          const removalCount = step.changes.filter(({ kind }) => kind === 'removed').length
          const status = getStepStatus(step, blockers)
          return (
            <li key={step.index} className={styles.step} style={{ transform: `translateY(${start}px)` }}>
              <span className={styles.stepTitle}>
                {selection === null ? (
                  step.title
                ) : (
                  <Checkbox
                    isChecked={selection.selected.has(step.index)}
                    isDisabled={!sendableIndexes.has(step.index)}
                    onChange={isSelected => toggle(step.index, isSelected)}
                  >
                    {step.title}
                  </Checkbox>
                )}
              </span>
              {step.changes.length > 0 && (
                <span className="hint-text">{pluralize(step.changes.length, 'change')}</span>
              )}
              {removalCount > 0 && <Chip tone="warning">{pluralize(removalCount, 'removal')}</Chip>}
              <Chip
                tone={status.tone}
                title={step.problem?.message ?? describeBlocker(blockers.get(step.index))}
              >
                {status.text}
              </Chip>
              <Button variant="quiet" label={`Details of ${step.title}`} onPress={() => onShow(step.index)}>
                Details
              </Button>
            </li>
          )
        })}
      </ul>
    </div>
  )
}

function describeBlocker(blocker: PlanStep | undefined): string | undefined {
  return blocker === undefined ? undefined : `Depends on a rejected request: ${escapeHidden(blocker.title)}`
}
