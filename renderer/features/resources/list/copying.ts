import type { ViewParams } from '#renderer/components/table/index.ts'
import { announceError, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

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
