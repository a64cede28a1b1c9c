import { useState } from 'react'
import { useLastLoaded } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ApiCall, RequestPreview } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** The state of the request form and its preview. */
export interface DraftCall {
  readonly call: ApiCall
  /** The latest preview, or null until the first has loaded. */
  readonly preview: RequestPreview | null
  readonly error: AppErrorBody | null
  /** Returns all values of a parameter, which may be repeated. */
  values(name: string): readonly string[]
  set(name: string, values: readonly string[]): void
  change(change: Partial<Pick<ApiCall, 'accept' | 'contentType' | 'body'>>): void
}

export function useDraftCall(context: ContextId, operation: string): DraftCall {
  const [call, setCall] = useState<ApiCall>({ context, operation, ...emptyFields })
  const { value, error } = useCall('explorer.preview', call)
  return {
    call,
    error,
    preview: useLastLoaded(value),
    values: name => call.values.filter(([key]) => key === name).map(([, item]) => item),
    set: (name, values) => {
      const others = call.values.filter(([key]) => key !== name)
      setCall({ ...call, values: [...others, ...values.map((item): [string, string] => [name, item])] })
    },
    change: patch => setCall(previous => ({ ...previous, ...patch })),
  }
}

const emptyFields = { values: [], accept: '', contentType: '', body: '' }
