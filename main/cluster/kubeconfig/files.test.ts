import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { expect, it, onTestFinished } from 'vitest'
import { resolveFile } from './files.ts'

it.skipIf(process.platform === 'win32')(
  'resolves a symbolic link only if it changes the meaning of ".."',
  () => {
    const root = realpathSync(mkdtempSync(`${tmpdir()}/resolve-`))
    onTestFinished(() => rmSync(root, { recursive: true }))
    mkdirSync(`${root}/home/.kube/cache`, { recursive: true })
    symlinkSync(`${root}/home/.kube`, `${root}/link`)
    expect(resolveFile(`${root}/link/../.kube/config`)).toBe(`${root}/home/.kube/config`)
    expect(resolveFile(`${root}/link/config`)).toBe(`${root}/link/config`)
    expect(resolveFile(`${root}/link/cache/../config`)).toBe(`${root}/link/config`)
    expect(resolveFile(`${root}/missing/../config`)).toBe(`${root}/config`)
  },
)
