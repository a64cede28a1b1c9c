import { showRun, useSelectedRunId } from '#renderer/components/panels/review.ts'
import { announceError, Button, ContextName, EmptyState, Select } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import type { Run, RunSummary } from '#shared/ipc/index.ts'
import { planRetry } from './planRetry.ts'
import { RunResult, reviewWhenReady, undo } from './RunResult.tsx'
import styles from './Writes.module.css'

/** Shows the progress of each run (an applied write plan) and the result of each of its requests. */
export function RunsPanel() {
  const runs = useStream('writes.runs', {}).value
  const selectedId = useSelectedRunId()
  if (runs === null) return null
  const selectedRun = runs.find(({ id }) => id === selectedId) ?? runs.at(-1)
  if (selectedRun === undefined)
    return (
      <EmptyState
        title="No recent changes"
        detail="This panel shows progress and results when you apply a change. Earlier changes are on the History page."
      />
    )
  return (
    <section className="pane" aria-label="Change results">
      <RunDetail key={selectedRun.id} summary={selectedRun} runs={runs} />
    </section>
  )
}

/** Steps that need attention are sorted first, so they are the last to be cut off. */
const maxVisibleSteps = 500
const runPhaseLabels = {
  running: 'running',
  done: 'done',
  failed: 'incomplete',
  cancelled: 'canceled',
} as const
const attentionPhases: ReadonlySet<string> = new Set(['failed', 'unknown', 'blocked'])

interface RunDetailProps {
  readonly summary: RunSummary
  readonly runs: readonly RunSummary[]
}

function RunDetail({ summary, runs }: RunDetailProps) {
  const run = useStream('writes.run', { id: summary.id }).value
  const contextEntry = useContextEntry(summary.context)
  if (run === null) return null
  const remainingCount = run.counts.waiting + run.counts.sending + run.counts.blocked
  const finishedCount = run.steps.length - remainingCount
  const steps = run.steps.toSorted(
    (a, b) => Number(attentionPhases.has(b.phase)) - Number(attentionPhases.has(a.phase)),
  )
  return (
    <>
      <div className={styles.bar}>
        <strong>{run.title}</strong>
        <ContextName entry={contextEntry} />
        <span role="status" className="hint-text">
          {`${runPhaseLabels[run.phase]}: ${run.counts.done + run.counts.unchanged} of ${run.steps.length}`}
          {run.counts.failed > 0 && `, ${run.counts.failed} failed`}
        </span>
        {run.phase === 'running' && (
          <progress
            className={styles.progress}
            aria-label="Progress"
            max={run.steps.length}
            value={finishedCount}
          />
        )}
        <span className="spacer" />
        <RunActions run={run} />
        {runs.length > 1 && (
          <Select
            label="Recent changes"
            value={run.id}
            options={runs.map(({ id, title, phase }, index) => ({
              id,
              label: index === runs.length - 1 ? 'Latest' : `#${index + 1}`,
              detail: `${title} (${runPhaseLabels[phase]})`,
            }))}
            onChange={showRun}
          />
        )}
      </div>
      <ul className="scroll-area" aria-label="Results">
        {steps.slice(0, maxVisibleSteps).map(step => (
          <RunResult key={step.index} run={run} step={step} />
        ))}
        {steps.length > maxVisibleSteps && (
          <li className="hint-text">{`${steps.length - maxVisibleSteps} more`}</li>
        )}
      </ul>
    </>
  )
}

function RunActions({ run: { id, phase, canResume, counts, steps } }: { readonly run: Run }) {
  if (phase === 'running')
    return <Button onPress={() => callRunMethod('writes.cancelRun', { id })}>Cancel</Button>
  const historyIds = steps.flatMap(({ entryId }) => entryId ?? [])
  return (
    <>
      {canResume && counts.waiting + counts.blocked > 0 && (
        <Button onPress={() => callRunMethod('writes.resumeRun', { id })}>Resume</Button>
      )}
      {counts.failed > 0 && (
        <Button onPress={() => void reviewWhenReady(planRetry(id))}>Retry failed requests…</Button>
      )}
      {historyIds.length > 1 && (
        <Button onPress={() => void undo(historyIds)}>{`Undo all ${historyIds.length}…`}</Button>
      )}
      <Button variant="quiet" onPress={() => callRunMethod('writes.removeRun', { id })}>
        Dismiss
      </Button>
    </>
  )
}

function callRunMethod(
  ...args: Parameters<typeof engine.call<'writes.cancelRun' | 'writes.resumeRun' | 'writes.removeRun'>>
): void {
  engine.call(...args).catch(announceError)
}
