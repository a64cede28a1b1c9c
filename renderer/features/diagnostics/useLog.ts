import { useEffect, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { appendFrame, emptyLog, type LogState } from './logLines.ts'

/** Streams the application log. Each frame has only the new lines, so every frame must be appended. */
export function useLog(isOpen: boolean): LogState & { readonly error: AppErrorBody | null } {
  const [log, setLog] = useState(emptyLog)
  const [error, setError] = useState<AppErrorBody | null>(null)
  useEffect(() => {
    if (!isOpen) return
    const stream = engine.openStream(
      'diagnostics.log',
      {},
      {
        value: frame => {
          setError(null)
          setLog(previous => appendFrame(previous, frame))
        },
        end: failure => setError(failure ?? null),
        reopened: () => setLog(emptyLog),
      },
    )
    return () => stream.close()
  }, [isOpen])
  return { ...log, error }
}
