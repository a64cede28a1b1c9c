import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { saveFileSync } from './saveFile.ts'

vi.mock(import('node:fs'), async importOriginal => ({
  ...(await importOriginal()),
  mkdirSync: (): never => {
    throw new Error('EPERM')
  },
}))

it('saves in an existing folder for which mkdir fails, like the root of a Windows drive', () => {
  const folder = mkdtempSync(join(tmpdir(), 'drive-root-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  saveFileSync(join(folder, 'config'), 'a')
  expect(readFileSync(join(folder, 'config'), 'utf8')).toBe('a')
})
