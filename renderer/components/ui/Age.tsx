import { useSyncExternalStore } from 'react'
import { formatDuration } from './age.ts'

const listeners = new Set<() => void>()
let timer: ReturnType<typeof setInterval> | undefined

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  timer ??= setInterval(tick, 1000)
  return () => {
    listeners.delete(listener)
    if (listeners.size > 0) return
    clearInterval(timer)
    timer = undefined
  }
}

function tick(): void {
  for (const listener of [...listeners]) listener()
}

/** Formats the time elapsed since a timestamp (epoch ms). Re-renders only when the text changes. */
export function useAge(since: number): string {
  return useSyncExternalStore(subscribe, () => formatDuration(Date.now() - since))
}

/** An age that updates every second. All instances share one timer. */
export function Age({ since }: { readonly since: number }) {
  const text = useAge(since)
  return <time title={formatTimestamp(since)}>{text}</time>
}

/** Local time with its offset, followed by UTC. */
export function formatTimestamp(timestamp: number): string {
  const date = new Date(timestamp)
  if (Number.isNaN(date.getTime())) return ''
  return `${dateFormat.format(date)} (${date.toISOString().replace(/\.\d+Z$/, 'Z')})`
}

const dateFormat = new Intl.DateTimeFormat(undefined, {
  year: 'numeric',
  month: 'short',
  day: 'numeric',
  hour: 'numeric',
  minute: '2-digit',
  second: '2-digit',
  timeZoneName: 'shortOffset',
})

export function TimeAgo({ since }: { readonly since: number }) {
  return (
    <>
      <Age since={since} /> ago
    </>
  )
}
