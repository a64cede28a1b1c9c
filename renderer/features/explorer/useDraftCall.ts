import { useCallback, useMemo, useRef, useState } from 'react'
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
  const [fields, setFields] = useState<Omit<ApiCall, 'context' | 'operation'>>({
    ...{ values: [], accept: '', contentType: '', body: '' },
  })
  const call = useMemo(() => ({ context, operation, ...fields }), [context, operation, fields])
  const { value, error } = useCall('explorer.preview', call)
  // Keep the previous preview while the next one loads, to avoid flicker on each keystroke.
  const lastPreview = useRef<RequestPreview | null>(null)
  if (value !== null) lastPreview.current = value
  const set = useCallback(
    (name: string, values: readonly string[]) =>
      setFields(previous => ({
        ...previous,
        values: [
          ...previous.values.filter(([key]) => key !== name),
          ...values.map((item): [string, string] => [name, item]),
        ],
      })),
    [],
  )
  const change = useCallback<DraftCall['change']>(
    patch => setFields(previous => ({ ...previous, ...patch })),
    [],
  )
  return {
    ...{ call, error, set, change },
    preview: lastPreview.current,
    values: name => call.values.filter(([key]) => key === name).map(([, item]) => item),
  }
}
