import { openReview } from '#renderer/components/panels/review.ts'
import { announceError, Button, Chip } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { Plan, Run, RunStep } from '#shared/ipc/index.ts'
import { formatErrorWithCauses, stepPhaseLabels } from './format.ts'
import { RunResponse } from './RunResponse.tsx'
import styles from './Writes.module.css'

/** Shows the result of one request, with an Undo button. */
export function RunResult({ run, step }: { readonly run: Run; readonly step: RunStep }) {
  const { text, tone } = stepPhaseLabels[step.phase]
  const { entryId, ref } = step
  return (
    <li className={styles.result}>
      <Chip tone={tone}>{text}</Chip>
      <div className="growing-cell">
        {ref === null ? step.title : <a href={urlFor.object(run.context, ref)}>{step.title}</a>}
        {step.note !== undefined && <p className="hint-text">{step.note}</p>}
        {step.error !== undefined && <p className="error-text">{formatErrorWithCauses(step.error)}</p>}
        {step.warnings.map(warning => (
          <p key={warning} className="hint-text">{`Warning: ${warning}`}</p>
        ))}
        <RunResponse run={run.id} step={step} />
      </div>
      {entryId !== undefined && step.phase === 'done' && (
        <Button variant="quiet" label={`Undo ${step.title}`} onPress={() => void undo([entryId])}>
          Undo…
        </Button>
      )}
    </li>
  )
}

/** Plans the reversal of history entries and opens it for review. */
export function undo(entryIds: readonly string[]): Promise<void> {
  return reviewWhenReady(engine.call('writes.undo', { entries: [...entryIds] }))
}

/** Opens the review when the plan is ready, or shows the error. */
export async function reviewWhenReady(plan: Promise<Plan>): Promise<void> {
  await plan.then(openReview, announceError)
}
