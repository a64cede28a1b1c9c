import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'gatehouse-problems-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const runProblems = (file: string, ...flags: string[]) =>
  runCli(['problems', '--snapshot', join(import.meta.dirname, '../../test/cases/window', file), ...flags], {
    home,
  })

it('lists a bad image and everything that it blocks as one problem', async () => {
  const { code, stdout } = await runProblems('adapter-outage.yaml', '--assume-complete', '-o=json')
  const kinds = (...names: string[]) => names.map(kind => ({ kind }))
  expect(code).toBe(1)
  expect(JSON.parse(stdout).problems).toMatchObject([
    {
      code: 'image',
      title: 'API metrics.k8s.io/v1beta1 is unavailable',
      remedy: expect.any(String),
      blocksRequests: true,
      cause: { kind: expect.any(String) },
      chain: kinds('APIService', 'Service', 'Pod'),
      affects: kinds('Namespace', 'Pod', 'APIService', 'PodDisruptionBudget'),
    },
  ])
})

it.each([
  [0, ['--assume-complete']],
  [3, []],
  [2, ['--test-webhooks']],
])('exits with %d for a snapshot without problems and the flags %j', async (code, flags) => {
  expect(await runProblems('policy-parameter.yaml', ...flags)).toMatchObject({ code })
})

it('exits with 2 for a namespace that does not exist', async () => {
  expect(await runProblems('adapter-outage.yaml', '--assume-complete', '-n', 'nope')).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining('Namespace not found: “nope”.'),
  })
})

it('accepts any namespace in a partial snapshot', async () => {
  expect(await runProblems('policy-parameter.yaml', '-n', 'nope')).toMatchObject({ code: 3 })
})

it('filters risks by namespace', async () => {
  const readRisks = async (...flags: string[]): Promise<unknown[]> => {
    const { code, stdout, stderr } = await runCli(['problems', '-o=json', ...flags], { home })
    expect(stdout, `Exit code ${code}: ${stderr}`).not.toBe('')
    return JSON.parse(stdout).risks
  }
  const all = await readRisks()
  expect(all[0]).toMatchObject({ when: 'later', cause: { kind: expect.any(String) } })
  expect((await readRisks('-n', 'kube-public')).length).toBeLessThan(all.length)
})
