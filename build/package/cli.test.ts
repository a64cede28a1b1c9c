import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { writeLinuxScripts } from './cli.ts'

const folder = mkdtempSync(join(tmpdir(), 'scripts-'))
const scripts = await writeLinuxScripts(folder)
afterAll(() => rmSync(folder, { recursive: true, force: true }))

it('links the gatehouse command to the CLI launcher', () => {
  for (const script of Object.values(scripts).flatMap(hooks => [hooks.afterInstall, hooks.afterRemove]))
    expect(readFileSync(script, 'utf8')).toMatch(/update-alternatives --.*resources\/cli\/bin\/gatehouse'/)
})

it.skipIf(process.platform === 'win32').each([
  // rpm passes the number of versions that remain installed.
  ['keeps the link on an rpm upgrade', 'rpm', '1', false],
  ['removes the link on an rpm uninstall', 'rpm', '0', true],
  ['removes the link on a deb uninstall', 'deb', 'remove', true],
] as const)('%s', (_title, format, argument, removesLink) => {
  // Stub update-alternatives so that the script exits before it changes anything.
  const script = `update-alternatives() { echo "$1"; exit; }\n${readFileSync(scripts[format].afterRemove, 'utf8')}`
  const { stdout, stderr } = spawnSync('bash', ['-c', script, 'postun', argument], { encoding: 'utf8' })
  expect({ stdout, stderr }).toEqual({ stdout: removesLink ? '--remove\n' : '', stderr: '' })
})
