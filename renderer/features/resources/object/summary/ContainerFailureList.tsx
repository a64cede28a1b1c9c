import { Age, Panel } from '#renderer/components/ui/index.ts'
import type { ContainerFailure } from './containerFailures.ts'

/** Shows a panel for each failing container. */
export function ContainerFailureList({ failures }: { readonly failures: readonly ContainerFailure[] }) {
  return failures.map(failure => (
    <Panel key={failure.container} tone="bad">
      <p>
        <strong>{`Container ${failure.container}: ${failure.state}`}</strong>
      </p>
      {failure.lastExit !== null && (
        <p>
          {`Last exit code: ${failure.lastExit.code}`}
          {failure.lastExit.reason !== '' && ` (${failure.lastExit.reason})`}
          {failure.lastExit.finishedAt !== null && (
            <>
              , <Age since={failure.lastExit.finishedAt} /> ago
            </>
          )}
        </p>
      )}
      {failure.restarts > 0 && <p>{`Restarts: ${failure.restarts.toLocaleString()}`}</p>}
      {failure.message !== '' && <p className="mono-text">{failure.message}</p>}
    </Panel>
  ))
}
