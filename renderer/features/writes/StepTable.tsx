import { useVirtualizer } from '@tanstack/react-virtual'
import { useMemo, useRef, useState } from 'react'
import { Button, Checkbox, Chip, FilterField } from '#renderer/components/ui/index.ts'
import type { PlanStep } from '#shared/ipc/index.ts'
import { refKey, visibleText } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { StepDetail, type StepLinks } from './StepDetail.tsx'
import { heldBy, listedSteps, mainStepOf, sendableOf } from './sendable.ts'
import styles from './Writes.module.css'
import { stepState } from './words.ts'

interface Choice {
  /** Indices of the steps that will be sent. */
  readonly chosen: ReadonlySet<number>
  readonly onChoose: (chosen: ReadonlySet<number>) => void
}

export interface StepsProps {
  readonly links: StepLinks
  readonly steps: readonly PlanStep[]
  /** Null in the editor's read-only preview. */
  readonly choice: Choice | null
}

/** Previews a plan: in detail for a single object, or as a list for several. */
export function Steps({ steps, links, choice }: StepsProps) {
  const main = mainStepOf(steps)
  if (steps.length === 0) return <p>No changes to apply.</p>
  if (main === null) return <StepTable steps={steps} links={links} choice={choice} />
  return <StepDetail step={main} links={links} requests={steps} isBeside={choice === null} />
}

/** A filterable list of requests, with selection, dry run results and a detail view. */
function StepTable({ steps, links, choice }: StepsProps) {
  const [filter, setFilter] = useState('')
  const [shown, setShown] = useState<number | null>(null)
  const words = filter.toLowerCase()
  const sendable = useMemo(() => new Set(sendableOf(steps)), [steps])
  const held = useMemo(() => heldBy(steps), [steps])
  const listed = listedSteps(steps)
  const rows = listed.filter(step =>
    `${step.title} ${stepState(step, held).text}`.toLowerCase().includes(words),
  )
  const detail = steps.find(step => step.index === shown)
  if (detail !== undefined)
    return (
      <>
        <p className={styles.tools}>
          <Button autoFocus onPress={() => setShown(null)}>
            All requests
          </Button>
          <strong>{visibleText(detail.title)}</strong>
        </p>
        <StepDetail
          step={detail}
          links={links}
          requests={steps.filter(step => step === detail || isOwnershipOf(step, detail))}
          isBeside={choice === null}
        />
      </>
    )
  return (
    <>
      <div className={styles.tools}>
        <div className={styles.search}>
          <FilterField label="Filter requests" value={filter} onChange={setFilter} takesSlash={false} />
        </div>
        <span className="spacer" />
        {choice !== null && (
          <>
            <span
              className={styles.quiet}
            >{`${choice.chosen.size} of ${counted(listed.length, 'request')} selected`}</span>
            <Button
              onPress={() =>
                choice.onChoose(new Set(rows.map(({ index }) => index).filter(index => sendable.has(index))))
              }
            >
              Select visible
            </Button>
          </>
        )}
      </div>
      <StepRows {...{ rows, choice, sendable, held }} onShow={setShown} />
    </>
  )
}

function isOwnershipOf({ isOwnershipOnly, ref }: PlanStep, write: PlanStep): boolean {
  return isOwnershipOnly === true && ref !== null && write.ref !== null && refKey(ref) === refKey(write.ref)
}

interface StepRowsProps {
  readonly rows: readonly PlanStep[]
  readonly choice: Choice | null
  readonly onShow: (index: number) => void
  readonly sendable: ReadonlySet<number>
  readonly held: ReadonlyMap<number, PlanStep>
}

function StepRows({ rows, choice, onShow, sendable, held }: StepRowsProps) {
  const scroller = useRef<HTMLDivElement>(null)
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => 30,
    overscan: 20,
  })
  const toggle = (index: number, isChosen: boolean) => {
    const next = new Set(choice?.chosen)
    if (isChosen) next.add(index)
    else next.delete(index)
    choice?.onChoose(next)
  }
  return (
    <div ref={scroller} className={styles.steps}>
      <ul
        aria-label={choice === null ? 'Documents' : 'Requests'}
        className={styles.stepList}
        style={{ height: virtualizer.getTotalSize() }}
      >
        {virtualizer.getVirtualItems().map(({ index, start }) => {
          const step = rows[index]
          if (step === undefined) return null
          const removals = step.changes.filter(({ kind }) => kind === 'removed').length
          const state = stepState(step, held)
          return (
            <li key={step.index} className={styles.step} style={{ transform: `translateY(${start}px)` }}>
              <span className={styles.stepTitle}>
                {choice === null ? (
                  step.title
                ) : (
                  <Checkbox
                    isChecked={choice.chosen.has(step.index)}
                    isDisabled={!sendable.has(step.index)}
                    onChange={isChosen => toggle(step.index, isChosen)}
                  >
                    {visibleText(step.title)}
                  </Checkbox>
                )}
              </span>
              {step.changes.length > 0 && (
                <span className={styles.quiet}>{counted(step.changes.length, 'change')}</span>
              )}
              {removals > 0 && <Chip meaning="warning">{counted(removals, 'removal')}</Chip>}
              <Chip meaning={state.meaning} title={step.problem?.message ?? heldText(held.get(step.index))}>
                {state.text}
              </Chip>
              <Button look="quiet" label={`Details of ${step.title}`} onPress={() => onShow(step.index)}>
                Details
              </Button>
            </li>
          )
        })}
      </ul>
    </div>
  )
}

function heldText(by: PlanStep | undefined): string | undefined {
  return by === undefined ? undefined : `Depends on a rejected request: ${visibleText(by.title)}`
}
