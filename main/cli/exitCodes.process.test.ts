import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { spawnProgram } from '#test/support/spawnProgram.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const folder = mkdtempSync(join(tmpdir(), 'exit-codes-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const writeFixture = (name: string, text: string): string => {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}
const deploymentFile = writeFixture(
  'deployment.yaml',
  'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: nope\n  namespace: shop\nspec:\n  replicas: 1\n',
)
const duplicateKeyFile = writeFixture('broken.yaml', 'kind: ConfigMap\nmetadata:\n  name: a\n  name: b\n')
const binaryFile = writeFixture('binary.yaml', 'kind: ConfigMap\ndata: {a: "\0"}\n')
const unknownKindFile = writeFixture(
  'kind.yaml',
  '# first\napiVersion: x.io/v1\nkind: Nope\nmetadata: {name: a}\n',
)
const oversizedFile = writeFixture(
  'huge.json',
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'huge', namespace: 'shop' },
    data: { a: 'x'.repeat(3_300_000) },
  }),
)
const emptyFolder = join(folder, 'empty')
mkdirSync(emptyFolder)
/** A kubeconfig whose server is unreachable. */
const unreachableConfig = writeFixture(
  'unreachable-config',
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'a',
    clusters: [{ name: 'c', cluster: { server: 'https://127.0.0.1:1' } }],
    users: [{ name: 'u', user: {} }],
    contexts: [{ name: 'a', context: { cluster: 'c', user: 'u' } }],
  }),
)

const run = (...args: readonly string[]) => runCli(args, { home: folder })

describe('usage and input errors', () => {
  it.each<[string, readonly string[], string]>([
    [
      'an unknown context in trace',
      ['trace', '-f', deploymentFile, '--context', 'nope'],
      'Context “nope” not found',
    ],
    ['an unknown context in audit', ['audit', '--context', 'nope'], 'Context “nope” not found'],
    ['an unknown context in findings', ['findings', '--context', 'nope'], 'Context “nope” not found'],
    [
      'a missing kubeconfig',
      ['audit', '--kubeconfig', join(emptyFolder, 'config')],
      `${join(emptyFolder, 'config')}: File not found`,
    ],
    ['a missing file', ['trace', '-f', 'missing.yaml'], 'missing.yaml: No such file'],
    ['an empty folder', ['trace', '-f', emptyFolder], `${emptyFolder}: The folder has no`],
    ['a duplicate key', ['trace', '-f', duplicateKeyFile], `${duplicateKeyFile}:4:3: Duplicate key`],
    [
      'a binary file',
      ['trace', '-f', binaryFile],
      `${binaryFile}:2:12: YAML does not allow this control character`,
    ],
    [
      'a kind that is not served',
      ['trace', '-f', unknownKindFile],
      `${unknownKindFile}:3:7: The server has no kind Nope in x.io/v1.`,
    ],
    [
      'an unknown --resource',
      ['trace', '--resource', 'nopes', '--name', 'a'],
      'The API server has no resource type "nopes".',
    ],
    [
      'a namespace mismatch',
      ['trace', '-f', deploymentFile, '-n', 'other'],
      `${deploymentFile}:5:14: The namespace of the object`,
    ],
    [
      'deleting a missing object',
      ['trace', '-f', deploymentFile, '--operation', 'delete'],
      '"nope" not found',
    ],
    [
      'a draft without a policy',
      ['audit', '-f', deploymentFile],
      `${deploymentFile}:1:1: The draft contains no policy, binding, parameter`,
    ],
    ['an unknown policy', ['audit', '--policy', 'nope'], 'Policy not found: “nope”.'],
    ['an unknown namespace', ['audit', '-n', 'shop,nope'], 'Namespace not found: “nope”.'],
  ])(
    'exits with 2 for %s',
    async (_name, args, message) => {
      const { code, stdout, stderr } = await run(...args)
      expect([code, stdout]).toEqual([2, ''])
      expect(stderr).toContain('error: ')
      expect(stderr).toContain(message)
      expect(stderr).not.toMatch(/ENOENT|EISDIR|at .*\.ts:/)
    },
    60_000,
  )
})

it.each([['trace', '-f', deploymentFile], ['audit'], ['findings']])(
  '%s exits with 3 if the cluster is unreachable',
  async (...args) => {
    const { code, stdout, stderr } = await run(...args, '--kubeconfig', unreachableConfig)
    expect([code, stdout]).toEqual([3, ''])
    expect(stderr).toContain('error: ')
  },
  60_000,
)

it('exits with 1 for an object over the request size limit', async () => {
  const { code, stdout } = await run('trace', '-f', oversizedFile)
  expect([code, stdout.split('\n')[1]]).toEqual([1, '  Denied with 413 RequestEntityTooLarge.'])
}, 60_000)

it.skipIf(process.platform === 'win32').each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const)(
  'exits promptly on %s',
  async (signal, code) => {
    const { child, exited } = spawnProgram(['audit'], folder)
    await new Promise<void>(resolve => {
      child.stderr.on('data', chunk => {
        if (String(chunk).includes('sample cluster')) resolve()
      })
    })
    await new Promise(resolve => setTimeout(resolve, 300))
    const start = performance.now()
    child.kill(signal)
    // The launcher and the terminal each send the signal.
    child.kill(signal)
    expect((await exited).code).toBe(code)
    reportBudget('cli.signal', performance.now() - start, 'ms', 1500)
  },
  60_000,
)
