import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { WindowStateStore } from './windowStateStore.ts'

const folder = mkdtempSync(join(tmpdir(), 'window-files-'))
const store = new WindowStateStore(folder, { error: message => expect.unreachable(message) })
afterAll(() => rmSync(folder, { recursive: true }))

const bounds = { x: 1, y: 2, width: 1200, height: 800 }
const storedState = `${JSON.stringify({ bounds, isMaximised: true })}\n`

it('writes isMaximized under the stored key "isMaximised"', () => {
  store.writeState(3, { bounds, isMaximized: true })
  expect(readFileSync(join(folder, 'window-3.json'), 'utf8')).toBe(storedState)
})

it('reads the legacy window.json as window 0', () => {
  const other = { bounds, isMaximized: false }
  writeFileSync(join(folder, 'window.json'), storedState)
  store.writeState(1, other)
  expect([0, 1, 2].map(index => store.readState(index))).toEqual([{ bounds, isMaximized: true }, other, null])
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
