import { type ReactNode, useState } from 'react'
import styles from '#renderer/components/problems/ProblemRow.module.css'
import { ScrollRegion } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { defaultLogFilter, defaultLogOptions } from '#renderer/routing/index.ts'
import type { LogOptions, LogTarget } from '#shared/ipc/index.ts'
import type { Cause } from '#shared/kinds/index.ts'

type Container = NonNullable<Cause['container']>

const lineCount = 6
const pods = { group: '', version: 'v1', resource: 'pods' }

export function toLogRequest({ namespace, pod, name, isPrevious }: Container): {
  target: LogTarget
  options: LogOptions
} {
  return {
    target: { type: 'object', ref: { resource: pods, namespace, name: pod } },
    options: { ...defaultLogOptions, containers: [name], isAll: true, previous: isPrevious },
  }
}

/** The end of a failing container's log. It is requested once, on mount. */
export function LastLogLines({
  context,
  container,
}: ContextProps & { readonly container: Container }): ReactNode {
  const [session] = useState(() => crypto.randomUUID())
  const { target, options } = toLogRequest(container)
  const { value, error } = useStream('logs.follow', {
    context,
    session,
    target,
    options: { ...options, follow: false, tail: lineCount, sinceSeconds: null },
    // Notices are entries too.
    view: {
      window: { start: 'end', count: 2 * lineCount },
      filter: { ...defaultLogFilter, hidden: [] },
      search: null,
      isPaused: false,
    },
  })
  const lines = value?.entries.filter(entry => entry.type === 'line') ?? []
  const source = value?.sources[0]
  const failure = error ?? value?.problems[0] ?? source?.reason
  if (lines.length > 0)
    return (
      <ScrollRegion
        className={styles.code}
        aria-label={`Last log lines of ${container.name} in ${container.pod}`}
      >
        {lines.map(({ seq, text, level }) => (
          <div key={seq} className={level === 'error' || level === 'fatal' ? 'error-text' : undefined}>
            {text}
          </div>
        ))}
      </ScrollRegion>
    )
  // The kubelet removes old containers, and a snapshot may have only the current log.
  if (failure && container.isPrevious)
    return <LastLogLines context={context} container={{ ...container, isPrevious: false }} />
  if (failure) return <p className="hint-text">{`Could not read the logs: ${failure.message}`}</p>
  const isEmpty = source?.phase === 'ended' || source?.phase === 'waiting'
  return <p className="hint-text">{isEmpty ? 'The container has no logs.' : 'Loading logs…'}</p>
}
