import { followRun, useFollowedRun } from '#renderer/components/panels/review.ts'
import { announceError, Button, ContextName, EmptyState, Select } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import type { Run, RunSummary } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { RunResult, review, undo } from './RunResult.tsx'
import styles from './Writes.module.css'

/** Shows the progress of applied changes and the result of each request. */
export function RunsPanel() {
  const runs = useStream('writes.runs', {}).value
  const followed = useFollowedRun()
  if (runs === null) return null
  const shown = runs.find(({ id }) => id === followed) ?? runs.at(-1)
  if (shown === undefined)
    return (
      <EmptyState
        title="No recent changes"
        detail="This panel shows progress and results when you apply a change. Earlier changes are on the History page."
      />
    )
  return (
    <section className={styles.runs} aria-label="Change results">
      <RunDetail key={shown.id} summary={shown} runs={runs} />
    </section>
  )
}

/** Steps that need attention are sorted first, so they are the last to be cut off. */
const mostSteps = 500
const runPhases = { running: 'running', done: 'done', failed: 'incomplete', cancelled: 'canceled' } as const
const urgent: ReadonlySet<string> = new Set(['failed', 'unknown', 'held'])

function RunDetail({
  summary,
  runs,
}: {
  readonly summary: RunSummary
  readonly runs: readonly RunSummary[]
}) {
  const run = useStream('writes.run', { id: summary.id }).value
  const entry = useContextEntry(summary.context)
  if (run === null) return null
  const left = run.counts.waiting + run.counts.sending + run.counts.held
  const ended = run.steps.length - left
  const steps = run.steps.toSorted(
    (one, other) => Number(urgent.has(other.phase)) - Number(urgent.has(one.phase)),
  )
  return (
    <>
      <div className={styles.bar}>
        <strong>{visibleText(run.title)}</strong>
        <ContextName entry={entry} />
        <span role="status" className={styles.quiet}>
          {`${runPhases[run.phase]}: ${run.counts.done + run.counts.unchanged} of ${run.steps.length}`}
          {run.counts.failed > 0 && `, ${run.counts.failed} failed`}
        </span>
        {run.phase === 'running' && (
          <progress className={styles.progress} aria-label="Progress" max={run.steps.length} value={ended} />
        )}
        <span className="spacer" />
        <RunActions run={run} />
        {runs.length > 1 && (
          <Select
            label="Recent changes"
            value={run.id}
            options={runs.map(({ id, title, phase }, at) => ({
              id,
              label: at === runs.length - 1 ? 'Latest' : `#${at + 1}`,
              detail: `${visibleText(title)} (${runPhases[phase]})`,
            }))}
            onChange={followRun}
          />
        )}
      </div>
      <ul className={styles.results} aria-label="Results">
        {steps.slice(0, mostSteps).map(step => (
          <RunResult key={step.index} run={run} step={step} />
        ))}
        {steps.length > mostSteps && <li className={styles.quiet}>{`${steps.length - mostSteps} more`}</li>}
      </ul>
    </>
  )
}

function RunActions({ run: { id, phase, canResume, counts, steps } }: { readonly run: Run }) {
  if (phase === 'running') return <Button onPress={() => ask('writes.cancelRun', { id })}>Cancel</Button>
  const entries = steps.flatMap(({ entry }) => entry ?? [])
  return (
    <>
      {canResume && counts.waiting + counts.held > 0 && (
        <Button onPress={() => ask('writes.resumeRun', { id })}>Resume</Button>
      )}
      {counts.failed > 0 && (
        <Button onPress={() => void review(engine.call('writes.planRetry', { run: id }))}>
          Retry failed requests…
        </Button>
      )}
      {entries.length > 1 && (
        <Button onPress={() => void undo(entries)}>{`Undo all ${entries.length}…`}</Button>
      )}
      <Button look="quiet" onPress={() => ask('writes.forgetRun', { id })}>
        Dismiss
      </Button>
    </>
  )
}

function ask(
  ...call: Parameters<typeof engine.call<'writes.cancelRun' | 'writes.resumeRun' | 'writes.forgetRun'>>
): void {
  engine.call(...call).catch(announceError)
}
