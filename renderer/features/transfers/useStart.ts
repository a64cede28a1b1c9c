import { useEffect, useRef, useState } from 'react'
import { openInDock } from '#renderer/components/panels/dock.ts'
import { announce } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useTransfers } from '#renderer/platform/live/index.ts'
import { type AppErrorBody, errorBody } from '#shared/errors/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import type { FilesPlace } from './place.ts'

export interface CopyWish {
  readonly direction: Transfer['direction']
  readonly source: string
  readonly destination: string
  readonly mayOverwrite: boolean
}

export interface Starting {
  /** True from the request until the transfer starts or fails. */
  readonly isChecking: boolean
  /** Why the transfer did not start. `AlreadyExists` can be retried with `overwrite`. */
  readonly failure: AppErrorBody | null
  readonly start: (wish: CopyWish) => Promise<void>
  readonly clear: () => void
}

/** Starts a transfer and shows it in the dock once it is running. Startup errors are returned instead. */
export function useStart(place: FilesPlace, onUnderWay: () => void): Starting {
  const [id, setId] = useState('')
  const [isAsking, setIsAsking] = useState(false)
  const [failure, setFailure] = useState<AppErrorBody | null>(null)
  const transfer = useTransfers()?.find(each => each.id === id)
  const handled = useRef('')
  useEffect(() => {
    if (transfer === undefined || handled.current === transfer.id) return
    const hasBegun = transfer.files > 0 || transfer.bytes > 0 || transfer.refusedCount > 0
    if (transfer.phase === 'running' && !hasBegun) return
    handled.current = transfer.id
    setId('')
    if (hasBegun || transfer.phase === 'done') {
      announce(`Copying ${transfer.source}`)
      onUnderWay()
      openInDock({ kind: 'transfers' })
      return
    }
    setFailure(transfer.reason ?? null)
    // Nothing was copied and the dialog shows the error, so remove the transfer from the list.
    engine.call('transfers.forget', { id: transfer.id }).catch(() => undefined)
  }, [transfer, onUnderWay])
  const start = async (wish: CopyWish) => {
    setIsAsking(true)
    setFailure(null)
    try {
      setId((await engine.call('transfers.start', { ...place, ...wish })).id)
    } catch (error) {
      setFailure(errorBody(error))
    }
    setIsAsking(false)
  }
  return { isChecking: isAsking || id !== '', failure, start, clear: () => setFailure(null) }
}
