import type { ViewParams } from '#renderer/components/table/index.ts'
import { announceError, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

/** Describes the rows to copy, such as `3 selected` or `all 12`. */
export function describeCopyScope(selectedCount: number, matchingCount: number): string {
  return selectedCount > 0 ? `${selectedCount} selected` : `all ${matchingCount}`
}

/** Copies the selected rows, or all matching rows, as names or CSV and announces the result. */
export async function copyTable(
  params: ViewParams,
  selected: ReadonlySet<string>,
  matchingCount: number,
  format: 'names' | 'csv',
): Promise<void> {
  const scope = describeCopyScope(selected.size, matchingCount)
  try {
    const text = await engine.call('tables.copy', { ...params, format, keys: [...selected] })
    await copyText(text, format === 'names' ? `names (${scope})` : `${scope} as CSV`)
  } catch (error) {
    announceError(error)
  }
}
