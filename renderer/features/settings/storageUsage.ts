import { assertNever } from '#shared/errors/index.ts'
import type { StoredItem } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'

/** Numbers of stored items. */
export interface StorageCounts {
  readonly pastedKubeconfigs: number
  readonly drafts: number
  /** Secret drafts, which are never written to disk. */
  readonly draftsInMemory: number
  readonly historyEntries: number
}

/** `2.1 KB in 3 drafts, 1 in memory only` */
export function formatStorageUsage(item: StoredItem, counts: StorageCounts): string {
  const size = item.bytes === 0 ? 'empty' : formatBytes(item.bytes)
  const contents = formatContents(item, counts)
  const summary = contents === '' || item.bytes === 0 ? size : `${size} in ${contents}`
  if (item.category !== 'drafts' || counts.draftsInMemory === 0) return summary
  return `${summary}, ${counts.draftsInMemory} in memory only`
}

function formatContents({ category, files }: StoredItem, counts: StorageCounts): string {
  switch (category) {
    case 'pasted':
      return formatCount(counts.pastedKubeconfigs, 'kubeconfig', 'kubeconfigs')
    case 'drafts':
      return formatCount(counts.drafts, 'draft', 'drafts')
    case 'history':
      return formatCount(counts.historyEntries, 'entry', 'entries')
    case 'settings':
    case 'log':
    case 'timeline':
      return files > 1 ? `${files} files` : ''
    default:
      return assertNever(category)
  }
}

/** Returns an empty string for a count of zero, so that only the size is shown. */
function formatCount(count: number, singular: string, plural: string): string {
  return count === 0 ? '' : `${count} ${count === 1 ? singular : plural}`
}
