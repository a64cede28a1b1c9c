import { useEffect, useRef, useState } from 'react'
import { openInDock } from '#renderer/components/panels/dock.ts'
import { announce, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useTransfers } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import type { ContainerTarget } from './containerTarget.ts'

export interface TransferRequest {
  readonly direction: Transfer['direction']
  readonly source: string
  readonly destination: string
  readonly overwrite: boolean
}

export interface TransferStarter {
  /** True from the request until the transfer starts or fails. */
  readonly isStarting: boolean
  /** Why the transfer did not start. `AlreadyExists` can be retried with `overwrite`. */
  readonly failure: AppErrorBody | null
  readonly start: (request: TransferRequest) => Promise<void>
  readonly clearFailure: () => void
}

/** Starts a transfer and shows it in the dock once it is running. Startup errors are returned instead. */
export function useStartTransfer(target: ContainerTarget, onStarted: () => void): TransferStarter {
  const [id, setId] = useState('')
  const { run, isBusy, error, setError, clearError } = useAction()
  const transfer = useTransfers()?.find(candidate => candidate.id === id)
  const handledId = useRef('')
  useEffect(() => {
    if (transfer === undefined || handledId.current === transfer.id) return
    const hasStarted = transfer.fileCount > 0 || transfer.bytes > 0 || transfer.skippedCount > 0
    if (transfer.phase === 'running' && !hasStarted) return
    handledId.current = transfer.id
    setId('')
    if (hasStarted || transfer.phase === 'done') {
      announce(`Copying ${transfer.source}`)
      onStarted()
      openInDock({ kind: 'transfers' })
      return
    }
    setError(transfer.reason ?? null)
    // Nothing was copied and the dialog shows the error, so remove the transfer from the list.
    engine.call('transfers.remove', { id: transfer.id }).catch(() => undefined)
  }, [transfer, onStarted, setError])
  const start = (request: TransferRequest) =>
    run(async () => setId((await engine.call('transfers.start', { ...target, ...request })).id))
  return { isStarting: isBusy || id !== '', failure: error, start, clearFailure: clearError }
}
