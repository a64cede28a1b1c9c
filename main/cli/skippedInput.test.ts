import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'skipped-input-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(home, 'input-'))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return folder
}

it('does not pass if a kustomization in a snapshot was not applied', async () => {
  const folder = folderWith({
    'kustomization.yaml': 'resources: [a.yaml]\nnamePrefix: prod-\n',
    'a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: default}\n',
  })
  const args = [
    'trace',
    '-f',
    join(folder, 'a.yaml'),
    '--snapshot',
    join(folder, 'a.yaml'),
    join(folder, 'kustomization.yaml'),
    '--assume-complete',
  ]
  const { code, stderr } = await runCli(args, { home })
  expect(stderr).toContain('The kustomization was not applied')
  expect(code).toBe(2)
})

it('reports misspelled suite kinds in a folder, but not the inputs of Kyverno tests', async () => {
  const folder = folderWith({
    'native.yaml': 'apiVersion: gatehouse/v1\nkind: PolicyTests\n',
    'kyverno.yaml': 'apiVersion: cli.kyverno.io/v1alpha1\nkind: Tests\n',
    'gator.yaml': 'kind: Suit\napiVersion: test.gatekeeper.sh/v1alpha1\n',
    'values.yaml': 'apiVersion: cli.kyverno.io/v1alpha1\nkind: Values\n---\napiVersion: v1\nkind: Pod\n',
  })
  const { code, stdout, stderr } = await runCli(['test', folder], { home })
  const output = stdout + stderr
  for (const location of ['native.yaml:2', 'kyverno.yaml:2', 'gator.yaml:1'])
    expect(output).toContain(location)
  expect(output).not.toContain('values.yaml')
  expect(code).toBe(2)
})

it('finds suites whose apiVersion is misspelled or missing, but not the tests of other tools', async () => {
  const suites = {
    'group.yaml': 'apiVersion: gatehose/v1\nkind: PolicyTest\ntests: []\n',
    'key.yaml': 'apiversion: gatehouse/v1\nkind: PolicyTest\ntests: []\n',
    'gator.yaml': 'apiVersion: test.gatekeeper.io/v1alpha1\nkind: Suite\ntests: []\n',
    'kyverno-tests.yaml': 'policies: [missing.yaml]\nresults: []\n',
  }
  const chainsaw = 'apiVersion: chainsaw.kyverno.io/v1alpha1\nkind: Test\nspec: {}\n'
  const folder = folderWith({ ...suites, 'chainsaw.yaml': chainsaw })
  const { code, stdout, stderr } = await runCli(['test', folder], { home })
  for (const name of Object.keys(suites)) expect(stdout + stderr).toContain(`${name}:`)
  expect(stdout + stderr).not.toContain('chainsaw.yaml')
  expect(code).toBe(2)
})
