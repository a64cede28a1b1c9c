import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { spawnProgram } from '#test/support/spawnProgram.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const folder = mkdtempSync(join(tmpdir(), 'commands-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Windows has no signals that a process can handle. */
const posixIt = it.skipIf(process.platform === 'win32')

const run = (args: readonly string[]) => runCli(args, { home: folder })
const spawnCli = (args: readonly string[], env: Readonly<Record<string, string>> = {}) =>
  spawnProgram(args, folder, env)

const invalidCommands = [
  ['serve', '--port', '99999'],
  ['serve', '--port', 'abc'],
  ['get', 'svc', 'po/web'],
  ['get', 'po', '-o', 'jsonpath={.items['],
  ['get', 'po', '--snapshot', '/tmp', '--as', 'viewer'],
  ['get', 'po', 'web', '-A'],
  ['get', 'po', 'web', '-l', 'a=b'],
  ['get', 'po', '--show-labels', '-o', 'yaml'],
  ['get', 'po', '--snapshot', '/does/not/exist'],
  ['get', 'po', '--snapshot', '/tmp', '--context', 'a'],
  ['serve', '--no-open', '--snapshot', '/does/not/exist'],
  ['get'],
  ['nonsense'],
]

it.each(invalidCommands.map(args => [args]))('prints a usage error and exits with 2 for %j', async args => {
  const { code, stdout, stderr } = await run(args)
  expect([code, stdout]).toEqual([2, ''])
  expect(stderr).toMatch(/error/)
})

it('falls back to the sample cluster with a notice if there is no kubeconfig', async () => {
  const { code, stdout, stderr } = await spawnCli(['get', 'po', '-n', 'shop,payments']).exited
  expect(code).toBe(0)
  expect(stdout.split('\n')[0]).toMatch(/^NAMESPACE +NAME/)
  expect(stderr).toContain('sample cluster')
})

it('stops a watch silently and cleans up when its pipe is closed', async () => {
  const { child, exited } = spawnCli(['get', 'po', '-A', '--watch'])
  child.stdout.destroy()
  const { code, stderr } = await exited
  expect(code).toBe(0)
  expect(stderr).not.toMatch(/error|EPIPE|at .*\.(ts|js):/)
  expect(readdirSync(folder).filter(name => name.startsWith('gatehouse-'))).toEqual([])
})

posixIt.each([
  ['SIGTERM', 143],
  ['SIGHUP', 129],
] as const)('stops a watch and cleans up on %s', async (signal, code) => {
  const { child, exited } = spawnCli(['get', 'po', '-A', '--watch'])
  await new Promise(resolve => child.stdout.once('data', resolve))
  child.kill(signal)
  expect((await exited).code).toBe(code)
  expect(readdirSync(folder).filter(name => name.startsWith('gatehouse-'))).toEqual([])
})

posixIt.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('shuts down serve gracefully on %s', async signal => {
  const { child, exited } = spawnCli(['serve', '--no-open'])
  await new Promise<void>(resolve => {
    child.stdout.on('data', chunk => {
      if (String(chunk).includes('#token=')) resolve()
    })
  })
  child.kill(signal)
  expect((await exited).code).toBe(0)
})

posixIt.each([
  ['SIGINT', 130],
  ['SIGHUP', 129],
] as const)('kills a hung credential plugin on %s', async (signal, code) => {
  const pidFile = join(folder, `plugin-${signal}.pid`)
  const plugin = join(folder, 'plugin.sh')
  writeFileSync(plugin, `#!/bin/sh\necho $$ > ${pidFile}\nexec sleep 1000\n`, { mode: 0o755 })
  const config = join(folder, 'kubeconfig')
  writeFileSync(
    config,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'a',
      clusters: [{ name: 'c', cluster: { server: 'https://127.0.0.1:1' } }],
      users: [
        {
          name: 'u',
          user: {
            exec: {
              apiVersion: 'client.authentication.k8s.io/v1',
              command: plugin,
              interactiveMode: 'Never',
            },
          },
        },
      ],
      contexts: [{ name: 'a', context: { cluster: 'c', user: 'u' } }],
    }),
  )
  const { child, exited } = spawnCli(['get', 'po'], { KUBECONFIG: config })
  await expect.poll(() => existsSync(pidFile)).toBe(true)
  child.kill(signal)
  expect((await exited).code).toBe(code)
  const pid = Number(readFileSync(pidFile, 'utf8'))
  await expect.poll(() => isAlive(pid)).toBe(false)
})

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}
