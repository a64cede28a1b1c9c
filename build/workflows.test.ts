import { spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import packageFile from '../package.json' with { type: 'json' }
import { sha256Of, verifyNodeBinary } from './hashes.mjs'
import { root } from './root.ts'

const read = (name: string) => readFileSync(join(root, name), 'utf8')
const scriptsIn = (text: string) =>
  [...text.matchAll(/npm (?:run ([\w:]+)|test)/g)].map(match => match[1] ?? 'test')
const release = (...args: string[]) =>
  spawnSync(process.execPath, [join(root, 'build/tasks/release.ts'), ...args]).status

it.each(globSync('.github/workflows/*.yml', { cwd: root }))(
  '%s calls only scripts that exist, and embeds none',
  file => {
    const jobs: { steps: { run?: string }[] }[] = Object.values(parse(read(file)).jobs)
    const commands = jobs.flatMap(({ steps }) => steps.flatMap(({ run }) => run ?? [])).join('\n')
    expect(Object.keys(packageFile.scripts)).toEqual(expect.arrayContaining(scriptsIn(commands)))
    expect(commands).not.toMatch(/node -[ep]|\b(for|while) /)
  },
)

it('runs the same suites locally and in the workflow, except those that need Electron', () => {
  const local = new Set([...scriptsIn(read('.ci/run')), 'build', 'package', 'test:electron'])
  expect(new Set(scriptsIn(read('.github/workflows/ci.yml')))).toEqual(local)
})

it.each(['package-lock.json', 'build/scanner/package-lock.json'])(
  'records a hash for every package in %s',
  file => {
    const packages: Record<string, { integrity?: string }> = JSON.parse(read(file)).packages
    expect(Object.keys(packages).filter(name => name !== '' && !packages[name]?.integrity)).toEqual([])
  },
)

it('rejects a Node binary with another hash', () => {
  const nodePackage = { spec: 'node@1', sha256: sha256Of(import.meta.filename) }
  verifyNodeBinary(import.meta.filename, nodePackage)
  expect(() => verifyNodeBinary(join(root, 'LICENSE'), nodePackage)).toThrow('nodePackages.json records')
})

it('releases only the tag of the current version', () => {
  expect(release('check-tag', `v${packageFile.version}`)).toBe(0)
  expect(release('check-tag', 'v0.0.0')).toBe(1)
})

it('writes the checksums of the installers as sha256sum does', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'release-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const name of ['gatehouse-1.deb', 'builder.json']) writeFileSync(join(folder, name), 'abc')
  expect(release('sums', join(folder, 'sums'))).toBe(0)
  expect(readFileSync(join(folder, 'sums'), 'utf8')).toBe(
    'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  gatehouse-1.deb\n',
  )
})
