import { useCallback, useEffect, useRef, useState } from 'react'
import { announce, copyText } from '#renderer/components/ui/index.ts'
import { maxYamlObjects, type Row, type YamlCopyProgress } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { fetchYaml, type YamlRun } from './copying.ts'

export interface YamlCopyController {
  /** Set while the copy is running, and afterward if some objects failed to load. */
  readonly state: YamlCopyProgress | null
  readonly isRunning: boolean
  readonly start: (rows: readonly Row[]) => void
  /** Cancels the copy or dismisses its result. */
  readonly reset: () => void
}

/** Copies full objects as YAML, tracking progress and failures. */
export function useYamlCopy(refOf: (row: Row) => ObjectRef): YamlCopyController {
  const [state, setState] = useState<YamlCopyProgress | null>(null)
  const [isRunning, setIsRunning] = useState(false)
  const run = useRef<YamlRun | null>(null)
  const latest = useRef(refOf)
  latest.current = refOf
  const reset = useCallback(() => {
    run.current?.cancel()
    run.current = null
    setIsRunning(false)
    setState(null)
  }, [])
  useEffect(() => () => run.current?.cancel(), [])
  const start = useCallback(
    (rows: readonly Row[]) => {
      reset()
      if (rows.length === 0) return
      setIsRunning(true)
      const onProgress = (next: YamlCopyProgress) => {
        setState(next.text !== null && next.failures.length === 0 ? null : next)
        if (next.text === null) return
        setIsRunning(false)
        const copied = next.total - next.failures.length
        if (copied > 0) void copyText(next.text, `${copied} ${copied === 1 ? 'object' : 'objects'} as YAML`)
        if (rows.length > maxYamlObjects)
          announce(
            `Copied the first ${maxYamlObjects} of ${rows.length} objects. You can copy up to ${maxYamlObjects} at a time.`,
          )
      }
      const onError = (message: string) => {
        reset()
        announce(message)
      }
      run.current = fetchYaml(rows, row => latest.current(row), onProgress, onError)
    },
    [reset],
  )
  return { state, isRunning, start, reset }
}
