import { useEffect, useRef, useState } from 'react'
import { announce, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { maxYamlObjects, type Row, type YamlCopyProgress } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'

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
  const stream = useRef<{ close(): void } | null>(null)
  const reset = () => {
    stream.current?.close()
    stream.current = null
    setIsRunning(false)
    setState(null)
  }
  useEffect(() => () => stream.current?.close(), [])
  const start = (rows: readonly Row[]) => {
    reset()
    if (rows.length === 0) return
    setIsRunning(true)
    const onProgress = (progress: YamlCopyProgress) => {
      setState(progress.text !== null && progress.failures.length === 0 ? null : progress)
      if (progress.text === null) return
      stream.current?.close()
      setIsRunning(false)
      const copiedCount = progress.total - progress.failures.length
      if (copiedCount > 0)
        void copyText(progress.text, `${copiedCount} ${copiedCount === 1 ? 'object' : 'objects'} as YAML`)
      if (rows.length > maxYamlObjects)
        announce(
          `Copied the first ${maxYamlObjects} of ${rows.length} objects. You can copy up to ${maxYamlObjects} at a time.`,
        )
    }
    const onEnd = (error?: AppErrorBody) => {
      if (error === undefined) return
      reset()
      announce(error.message)
    }
    const objects = rows.slice(0, maxYamlObjects).map(row => ({ context: row.context, ref: refOf(row) }))
    stream.current = engine.openStream('tables.yaml', { objects }, { value: onProgress, end: onEnd })
  }
  return { state, isRunning, start, reset }
}
