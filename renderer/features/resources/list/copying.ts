import type { ViewParams } from '#renderer/components/table/index.ts'
import { announceError, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { maxYamlObjects, type Row, type YamlCopyProgress } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'

/** Describes the rows to copy, such as `3 selected` or `all 12`. */
export function describeCopyScope(selected: number, matching: number): string {
  return selected > 0 ? `${selected} selected` : `all ${matching}`
}

/** Copies the selected rows, or all matching rows, as names or CSV and announces the result. */
export async function copyTable(
  params: ViewParams,
  selected: ReadonlySet<string>,
  matching: number,
  format: 'names' | 'csv',
): Promise<void> {
  const scope = describeCopyScope(selected.size, matching)
  try {
    const text = await engine.call('tables.copy', { ...params, format, keys: [...selected] })
    await copyText(text, format === 'names' ? `names (${scope})` : `${scope} as CSV`)
  } catch (error) {
    announceError(error)
  }
}

export interface YamlRun {
  /** Cancels the request and discards partial results. */
  cancel(): void
}

/** Fetches the rows' full objects as one YAML text, reporting progress until it completes or fails. */
export function fetchYaml(
  rows: readonly Row[],
  refOf: (row: Row) => ObjectRef,
  onProgress: (state: YamlCopyProgress) => void,
  onError: (message: string) => void,
): YamlRun {
  const objects = rows.slice(0, maxYamlObjects).map(row => ({ context: row.context, ref: refOf(row) }))
  const stream = engine.openStream(
    'tables.yaml',
    { objects },
    {
      value: state => {
        onProgress(state)
        if (state.text !== null) stream.close()
      },
      end: error => {
        if (error !== undefined) onError(error.message)
      },
    },
  )
  return { cancel: () => stream.close() }
}
