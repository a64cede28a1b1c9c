import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { missingPackages } from './installed.mjs'

const nativePackage = (os: string, cpu: string) => ({ version: '1', optional: true, os: [os], cpu: [cpu] })
const lockedPackages: Readonly<Record<string, object>> = {
  tool: { version: '1' },
  extra: { version: '1', optional: true },
  'linux-x64-gnu': nativePackage('linux', 'x64'),
  'linux-x64-musl': nativePackage('linux', 'x64'),
  'win32-x64': nativePackage('win32', 'x64'),
  'win32-arm64': nativePackage('win32', 'arm64'),
}

function createCheckout(
  installedNames: readonly string[],
  overrides: Readonly<Record<string, object>> = {},
): string {
  const root = mkdtempSync(join(tmpdir(), 'installed-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const formatLockFile = (packageNames: readonly string[], entries: typeof lockedPackages): string =>
    JSON.stringify({
      packages: Object.fromEntries(packageNames.map(name => [`node_modules/${name}`, entries[name]])),
    })
  writeFileSync(join(root, 'package-lock.json'), formatLockFile(Object.keys(lockedPackages), lockedPackages))
  for (const name of installedNames) mkdirSync(join(root, 'node_modules', name), { recursive: true })
  if (installedNames.length > 0)
    writeFileSync(
      join(root, 'node_modules/.package-lock.json'),
      formatLockFile(installedNames, { ...lockedPackages, ...overrides }),
    )
  return root
}

it.each([
  ['a glibc installation', ['tool', 'linux-x64-gnu'], 'linux', []],
  ['a musl installation', ['tool', 'linux-x64-musl'], 'linux', []],
  ['a fresh clone', [], 'win32', ['tool', 'win32-x64']],
  ['an installation without native packages', ['tool'], 'linux', ['linux-x64-gnu', 'linux-x64-musl']],
  ['an installation for another architecture', ['tool', 'win32-arm64'], 'win32', ['win32-x64']],
])('lists what is missing from %s', (_name, installed, platform, missing) => {
  expect(missingPackages(createCheckout(installed), platform, 'x64')).toEqual(missing)
})

it('lists outdated and deleted packages', () => {
  const root = createCheckout(['tool', 'win32-x64'], { tool: { version: '0' } })
  rmSync(join(root, 'node_modules/win32-x64'), { recursive: true })
  expect(missingPackages(root, 'win32', 'x64')).toEqual(['tool', 'win32-x64'])
})
