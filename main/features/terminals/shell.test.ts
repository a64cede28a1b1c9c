import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { getShellCommands, isNotFoundCode, parseShellMarker } from './shell.ts'

const folder = mkdtempSync(join(tmpdir(), 'shells-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

// With a TTY, the launcher script first prints a marker: an escape sequence that names the chosen shell.
describe.skipIf(process.platform === 'win32')('shell launcher', () => {
  it.each([
    { installed: ['bash', 'ash'], expected: 'bash' },
    { installed: ['bash'], expected: 'bash' },
    { installed: ['ash'], expected: 'ash' },
    { installed: [], expected: 'sh' },
  ])('picks $expected when the shells besides sh are $installed', ({ installed, expected }) => {
    const binFolder = mkdtempSync(join(folder, 'path-'))
    // The fake shells print their names. The real sh runs the launcher.
    for (const name of installed)
      writeFileSync(join(binFolder, name), `#!/bin/sh\necho ran ${name}\n`, { mode: 0o755 })
    symlinkSync('/bin/sh', join(binFolder, 'sh'))
    const [, ...args] = getShellCommands(false, true)[0] ?? []
    const { stdout } = spawnSync('/bin/sh', args, { env: { PATH: binFolder }, input: 'echo ran sh $TERM\n' })
    const { shell, rest } = parseShellMarker(stdout)
    expect(shell).toBe(expected)
    expect(Buffer.from(rest).toString().trim()).toBe(
      expected === 'sh' ? 'ran sh xterm-256color' : `ran ${expected}`,
    )
  })

  it('prints no marker without a TTY', () => {
    const [, ...args] = getShellCommands(false, false)[0] ?? []
    expect(spawnSync('/bin/sh', args, { input: 'echo hello\n' }).stdout.toString()).toBe('hello\n')
  })
})

it('falls back to other shells, and uses PowerShell or cmd on Windows', () => {
  expect(getShellCommands(false, true).slice(1)).toEqual([['bash'], ['ash'], ['/busybox/sh']])
  expect(getShellCommands(true, true)).toEqual([['powershell'], ['cmd']])
})

it.each([
  '',
  'x',
  '$ ',
  '\u001b]0;title\u0007$ ',
  '\u001b]7777;bash',
  '\u001b]7777;BASH\u0007',
  'x\u001b]7777;sh\u0007',
])('leaves output without a valid marker unchanged: %j', text => {
  const { shell, rest } = parseShellMarker(Buffer.from(text))
  expect([shell, Buffer.from(rest).toString()]).toEqual([null, text])
})

it('treats exit codes 126 and 127 as not found', () => {
  expect([0, 1, 126, 127, 128, 137].filter(isNotFoundCode)).toEqual([126, 127])
})
