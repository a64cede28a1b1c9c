import { useEffect, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { joined, type KnownLog, nothingKnown } from './logLines.ts'

/** Streams the application log. Frames are incremental, so none may be skipped. */
export function useLog(isOpen: boolean): KnownLog & { readonly error: AppErrorBody | null } {
  const [known, setKnown] = useState(nothingKnown)
  const [error, setError] = useState<AppErrorBody | null>(null)
  useEffect(() => {
    if (!isOpen) return
    const stream = engine.openStream(
      'diagnostics.log',
      {},
      {
        value: frame => {
          setError(null)
          setKnown(last => joined(last, frame))
        },
        end: failure => setError(failure ?? null),
        reopened: () => setKnown(nothingKnown),
      },
    )
    return () => stream.close()
  }, [isOpen])
  return { ...known, error }
}
