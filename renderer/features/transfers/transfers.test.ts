import { describe, expect, it } from 'vitest'
import type { ContainerFile, Transfer } from '#shared/ipc/index.ts'
import { formatRate, formatTransferred, getTransferStatus } from './format.ts'
import { basename, dirname, joinPath, sortFiles } from './paths.ts'

it.each([
  ['/', 'etc', '/etc', '/', ''],
  ['/etc', 'hosts', '/etc/hosts', '/', 'etc'],
  ['/a/b/', 'c', '/a/b/c', '/a', 'b'],
])(
  'joins %s and %s into %s, and splits the folder into %j and %j',
  (folder, name, path, parent, folderName) => {
    expect([joinPath(folder, name), dirname(folder), basename(folder)]).toEqual([path, parent, folderName])
  },
)

it('sorts folders and links to folders first, in natural order', () => {
  const file = (name: string, overrides: Partial<ContainerFile> = {}): ContainerFile => ({
    name,
    type: 'file',
    size: 1,
    mode: '',
    modifiedAt: null,
    target: '',
    ...overrides,
  })
  const files = [
    file('log10'),
    file('log9'),
    file('zoo', { type: 'folder' }),
    file('current', { type: 'link', isFolderLink: true }),
    file('a', { type: 'link' }),
  ]
  expect(sortFiles(files).map(({ name }) => name)).toEqual(['current', 'zoo', 'a', 'log9', 'log10'])
})

const transfer = (overrides: Partial<Transfer>): Transfer => ({
  id: '',
  context: 'dev',
  namespace: 'shop',
  pod: 'web-0',
  container: 'app',
  direction: 'toContainer',
  source: '/a',
  destination: '/b',
  phase: 'running',
  bytes: 0,
  totalBytes: null,
  bytesPerSecond: 0,
  fileCount: 0,
  skipped: [],
  skippedCount: 0,
  startedAt: 0,
  ...overrides,
})

describe('transfer formatting', () => {
  it('formats progress and omits an exceeded total', () => {
    expect(formatTransferred({ bytes: 1e6, totalBytes: null })).toBe('1 MB')
    expect(formatTransferred({ bytes: 1e6, totalBytes: 4e6 })).toBe('1 MB of 4 MB, 25%')
    expect(formatTransferred({ bytes: 0, totalBytes: 0 })).toBe('0 B of 0 B, 100%')
    expect(formatTransferred({ bytes: 5e6, totalBytes: 4e6 })).toBe('5 MB')
  })

  it('formats the rate, stalls and the final summary', () => {
    expect(formatRate(transfer({}), 1000)).toBe('starting')
    expect(formatRate(transfer({ bytes: 1e6 }), 5000)).toBe('stalled')
    expect(formatRate(transfer({ bytes: 1e6, totalBytes: 11e6, bytesPerSecond: 2e6 }), 5000)).toBe(
      '2 MB/s, 5s left',
    )
    expect(formatRate(transfer({ bytes: 1e6, bytesPerSecond: 2e6 }), 5000)).toBe('2 MB/s')
    expect(formatRate(transfer({ phase: 'done', fileCount: 1, endedAt: 1234 }), 9999)).toBe(
      '1 entry in 1.2 s',
    )
  })

  it('warns if entries were skipped', () => {
    expect(getTransferStatus(transfer({ phase: 'done', skippedCount: 2 })).tone).toBe('warning')
    expect(getTransferStatus(transfer({ phase: 'done' })).tone).toBe('good')
  })
})
