import { expect, it } from 'vitest'
import type { StoredItem } from '#shared/ipc/index.ts'
import { formatStorageUsage } from './storageUsage.ts'

const counts = { pastedKubeconfigs: 1, drafts: 3, draftsInMemory: 0, historyEntries: 12 }
const item = (category: StoredItem['category'], bytes: number, files = 1) => ({
  category,
  path: '/x',
  files,
  bytes,
})

it.each([
  ['the size of one file', item('settings', 12), counts, /^12 B$/],
  ['multiple files', item('log', 12, 3), counts, /^12 B in 3 files$/],
  ['a singular count', item('pasted', 12), counts, /^12 B in 1 kubeconfig$/],
  ['the draft count instead of the file count', item('drafts', 12, 6), counts, /^12 B in 3 drafts$/],
  ['in-memory drafts', item('drafts', 0, 0), { ...counts, draftsInMemory: 2 }, /^empty, 2 in memory only$/],
  ['entries', item('history', 12, 2), counts, /^12 B in 12 entries$/],
  ['empty storage', item('history', 0, 0), { ...counts, historyEntries: 0 }, /^empty$/],
] as const)('formats %s', (_name, stored, itemCounts, expected) =>
  expect(formatStorageUsage(stored, itemCounts)).toMatch(expected),
)
