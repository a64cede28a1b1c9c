/** Tests `gatehouse diff` and `gatehouse apply` on a real server, including their exit codes. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Cluster } from '../cluster/harness/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { sharedCluster } from './sharedCluster.ts'

const runCli = warmCli()
let cluster: Cluster
let home: string

beforeAll(async () => {
  cluster = sharedCluster()
  home = await mkdtemp(join(tmpdir(), 'gatehouse-commands-'))
})
afterAll(async () => {
  await rm(home, { recursive: true, force: true })
})

const gatehouse = (args: readonly string[], input: string | Buffer = '') =>
  runCli([...args, '--kubeconfig', cluster.kubeconfig], { home, input })

const configMap = (name: string, value: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata: { a: "${value}" }\n`

it('diff prints changes and signals them by exit code, and apply performs a dry run or a write', async () => {
  const folder = join(home, 'manifests')
  await mkdir(join(folder, 'nested'), { recursive: true })
  await writeFile(join(folder, 'one.yaml'), configMap('one', '1'))
  await writeFile(join(folder, 'nested', 'two.yml'), configMap('two', '1'))
  const initialDiff = await gatehouse(['diff', '-f', folder])
  expect(initialDiff.code).toBe(1)
  expect(initialDiff.stdout).toMatch(
    /^--- ConfigMap default\/one \(live\)\n\+\+\+ ConfigMap default\/one \(applied\)\n@@ -0,0/,
  )
  expect(initialDiff.stdout).not.toMatch(/two|uid:/)
  const dryRun = await gatehouse(['apply', '-f', folder, '-R', '--dry-run=server'])
  expect(dryRun).toMatchObject({ code: 0, stdout: expect.stringContaining('created (server dry run)') })
  expect((await gatehouse(['diff', '-f', folder])).code).toBe(1)
  // Without a terminal, apply cannot prompt for confirmation.
  expect((await gatehouse(['apply', '-f', folder])).code).toBe(2)
  const applied = await gatehouse(['apply', '-f', folder, '-R', '--yes'])
  expect(applied).toMatchObject({ code: 0, stderr: '' })
  expect(applied.stdout).toContain('apply ConfigMap default/two: done')
  expect(await gatehouse(['diff', '-f', folder, '-R'])).toMatchObject({ code: 0, stdout: '' })
  const changed = await gatehouse(['diff', '-f', '-'], Buffer.from(configMap('one', '2'), 'utf16le'))
  expect(changed.code).toBe(1)
  expect(changed.stdout).toMatch(/^- {2}a: "1"\n\+ {2}a: "2"$/m)
  const rejected = await gatehouse(['diff', '-f', '-'], configMap('one', '2').replace('"2"', '{ b: 1 }'))
  expect(rejected.code).toBe(2)
  expect(rejected.stderr).toMatch(/error: standard input:\d+:\d+: apply ConfigMap default\/one/)
  await writeFile(join(folder, 'broken.yaml'), 'a: 1\nb: c: d')
  expect(await gatehouse(['apply', '-f', folder, '--yes'])).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining('broken.yaml:2:5: '),
  })
  expect((await gatehouse(['diff', '-f', join(home, 'missing.yaml')])).code).toBe(2)
})
