import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { WindowStateStore } from './windowStateStore.ts'

const folder = mkdtempSync(join(tmpdir(), 'window-files-'))
const store = new WindowStateStore(folder, { error: message => expect.unreachable(message) })
afterAll(() => rmSync(folder, { recursive: true }))

it('reads the legacy window.json as window 0', () => {
  // `isMaximised` is the spelling in existing state files.
  const legacyState = { bounds: { x: 1, y: 2, width: 1200, height: 800 }, isMaximised: true }
  const other = { ...legacyState, isMaximised: false }
  writeFileSync(join(folder, 'window.json'), JSON.stringify(legacyState))
  store.writeState(1, other)
  expect([0, 1, 2].map(index => store.readState(index))).toEqual([legacyState, other, null])
})

it.each([
  ['[2,1]', [2, 1]],
  ['[1,1,-1,0.5,"../x",null]', [1]],
  ['[]', [0]],
  ['{}', [0]],
  ['[1', [0]],
])('parses the file content %s as window indexes %j', (text, indexes) => {
  writeFileSync(join(folder, 'open-windows.json'), text)
  expect(store.readOpenWindows()).toEqual(indexes)
})
