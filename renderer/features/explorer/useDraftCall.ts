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
  getValues(name: string): readonly string[]
  setValues(name: string, values: readonly string[]): void
  update(patch: Partial<Pick<ApiCall, 'accept' | 'contentType' | 'body'>>): void
}

export function useDraftCall(context: ContextId, operation: string): DraftCall {
  const [call, setCall] = useState<ApiCall>({ context, operation, ...emptyFields })
  const { value, error } = useCall('explorer.preview', call)
  return {
    call,
    error,
    preview: useLastLoaded(value),
    getValues: name => call.values.filter(([key]) => key === name).map(([, item]) => item),
    setValues: (name, values) => {
      const others = call.values.filter(([key]) => key !== name)
      setCall({ ...call, values: [...others, ...values.map((item): [string, string] => [name, item])] })
    },
    update: patch => setCall(previous => ({ ...previous, ...patch })),
  }
}

const emptyFields = { values: [], accept: '', contentType: '', body: '' }
