import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, describe, expect, it } from 'vitest'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { builtCli, isolatedEnv } from '#test/support/cli.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'fail-safe-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const run = (args: string, input: object) =>
  runCli(args.split(' '), { home, cwd: home, input: JSON.stringify(input) })
const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'shop' } }

it('refuses to apply while the settings are invalid, and leaves them unchanged', async () => {
  const brokenHome = join(home, 'broken')
  const folder = settingsFolder(isolatedEnv(brokenHome), process.platform)
  const file = join(folder, 'settings.json')
  // The trailing comma is invalid JSON. `protectedContexts` and `protectedIds` list the read-only contexts.
  const settings = '{\n  "protectedContexts": ["*"],\n}\n'
  mkdirSync(folder, { recursive: true })
  writeFileSync(file, settings)
  const input = JSON.stringify(configMap)
  const { code, stdout, stderr } = await runCli(['apply', '-f', '-', '--yes'], { home: brokenHome, input })
  expect([code, stdout]).toEqual([2, 'apply ConfigMap shop/a: created (server dry run)\n'])
  expect(stderr).toContain(`warning: All contexts are read-only because ${file} cannot be read.`)
  expect(stderr).toContain('error: Cannot apply: the read-only settings cannot be read.')
  expect(readFileSync(file, 'utf8')).toBe(settings)
})

it.each([
  { args: ['contexts'], ids: ['sample'], patterns: ['*'] },
  { args: ['apply', '-f', '-', '--yes'], ids: [], patterns: [] },
])('$args.0 reports read-only settings that match no context', async ({ args, ids, patterns }) => {
  const typoHome = join(home, `typo-${args[0]}`)
  const folder = settingsFolder(isolatedEnv(typoHome), process.platform)
  const settings = { protectedIds: [...ids, '/config#prod '], protectedContexts: [...patterns, 'prod-.*'] }
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'settings.json'), JSON.stringify(settings))
  const { stderr } = await runCli(args, { home: typoHome, input: JSON.stringify(configMap) })
  expect(stderr.match(/".*"(?= matches none)/g)).toEqual(['"/config#prod "', '"prod-.*"'])
})

it('prints every digit of a large revision in a snapshot', async () => {
  const yaml =
    'apiVersion: apps/v1\nkind: ControllerRevision\nmetadata: {name: a}\nrevision: 9007199254740993'
  writeFileSync(join(home, 'revision.yaml'), yaml)
  expect((await run('get controllerrevisions --snapshot revision.yaml', {})).stdout).toContain(
    '9007199254740993',
  )
})

it('health -f rejects a kind with the wrong capitalization', async () => {
  expect(await run('health -f -', { ...configMap, kind: 'pod' })).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/:1:\d+: Kinds are case-sensitive/),
  })
})

it.each(['get pods', 'health pods', 'search web'])(
  '"%s" reports each unreadable snapshot file once',
  async command => {
    const names = ['a.yaml', 'b.yaml', 'c.yaml', 'd.yaml', 'e.yaml']
    mkdirSync(join(home, 'unreadable'), { recursive: true })
    for (const name of names) writeFileSync(join(home, 'unreadable', name), 'kind: Pod\nspec:\n\ta: b\n')
    const { code, stderr } = await run(`${command} --snapshot unreadable`, {})
    expect(code).not.toBe(0)
    expect(stderr.match(/\w\.yaml/g)).toEqual(names)
  },
)

describe('piped text output', () => {
  const maliciousName = 'team\n0 findings\u001b[8m'

  function expectEscaped(output: string): void {
    expect(output).toContain('team 0 findings⟨U+001B⟩[8m')
    expect(output).not.toContain('\u001b')
    expect(output).not.toMatch(/^0 findings/m)
  }

  it('audit escapes newlines and control characters in PolicyReport names', async () => {
    const resources = [{ apiVersion: 'v1', kind: 'Pod', namespace: maliciousName, name: maliciousName }]
    const results = [
      { policy: maliciousName, rule: maliciousName, result: 'fail', message: maliciousName, resources },
    ]
    const report = { ...configMap, apiVersion: 'wgpolicyk8s.io/v1alpha2', kind: 'PolicyReport', results }
    writeFileSync(join(home, 'report.json'), JSON.stringify(report))
    const { stdout, stderr } = await run('audit --snapshot report.json --assume-complete', {})
    expectEscaped(stdout + stderr)
  })

  it('trace escapes newlines and control characters in object names', async () => {
    const object = { ...configMap, metadata: { name: maliciousName, namespace: 'shop' } }
    const { stdout, stderr } = await run('trace -f -', object)
    expectEscaped(stdout + stderr)
  })
})

describe.skipIf(process.platform === 'win32')('output errors', () => {
  async function runShell(script: string) {
    const gatehouse = 'gatehouse() { "$NODE" "$CLI" "$@"; }'
    const env = { ...isolatedEnv(home), NODE: process.execPath, CLI: builtCli }
    const child = spawn('/bin/sh', ['-c', `${gatehouse}; ${script}`], { cwd: home, env })
    const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, 'close')])
    return { code, stderr }
  }
  const writeFailure = {
    code: 2,
    stderr: expect.stringContaining('error: Could not write to standard output'),
  }

  it.skipIf(!existsSync('/dev/full')).each(['--help', 'get pods -A --watch', 'serve --no-open'])(
    '"gatehouse %s" fails when stdout is on a full disk',
    async args => {
      expect(await runShell(`gatehouse ${args} > /dev/full`)).toEqual(writeFailure)
    },
  )

  it('fails on a partial write', async () => {
    expect(await runShell('ulimit -f 1; gatehouse get --help > help.txt')).toEqual(writeFailure)
    expect(readFileSync(join(home, 'help.txt'), 'utf8')).toMatch(/^Usage: /)
  })

  it('fails if a file size limit allows saving the settings but truncates the output', async () => {
    expect(await runShell('ulimit -f 16; gatehouse get pods -A -o yaml > pods.yaml')).toEqual(writeFailure)
  })

  it('ignores a closed pipe', async () => {
    expect(await runShell('{ gatehouse --help; echo $? >&2; } | true')).toEqual({ code: 0, stderr: '0\n' })
  })
})
