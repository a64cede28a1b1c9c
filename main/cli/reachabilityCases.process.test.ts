/** Checks access and network results for the shared test cases. The expected results come from upstream. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { setUpTempFolder } from '#test/support/snapshotReader.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const folder = setUpTempFolder()
const readCase = (file: string) => readFileSync(join(import.meta.dirname, '../../test/cases', file), 'utf8')

async function runOnSnapshot(command: string, ...documents: string[]) {
  const snapshot = await folder.write('snapshot.yaml', documents.join('\n---\n'))
  return runCli([...command.split(' '), '--assume-complete', '--snapshot', snapshot], { home: folder.path })
}

describe('network', () => {
  it.each([
    [
      'cloud-policy',
      '--from client --to db --port 5432',
      3,
      'does not evaluate ClusterNetworkPolicy (networking.k8s.aws)',
    ],
    ['node', '--from agent --to db --port 5432', 0, 'accepts traffic from its own node'],
  ])('in the %s case, `network %s` exits with %i', async (file, flags, exitCode, expectedOutput) => {
    const { code, stdout, stderr } = await runOnSnapshot(
      `network ${flags}`,
      ...['base', file].map(name => readCase(`engines/network/${name}.yaml`)),
    )
    expect([code, stdout + stderr]).toEqual([exitCode, expect.stringContaining(expectedOutput)])
  })

  it('reports a NetworkPolicy that blocks the API server from reaching a webhook', async () => {
    const files = ['policy', 'webhook'].map(name => readCase(`incidents/network/${name}.yaml`))
    expect((await runOnSnapshot('findings --include network -o json', ...files)).stdout).toContain(
      'network-blocks-webhook',
    )
  })
})

describe('the get permission on pods/exec', () => {
  const snapshotAtVersion = (version: string) =>
    readCase('engines/access/exec-get.yaml').replace('v1.33.5', version)

  it.each([
    ['v1.34.1', 1],
    ['v1.35.0', 0],
    ['unknown', 1],
  ])('the escalation check on version %s exits with %i', async (version, code) => {
    expect(
      (await runOnSnapshot('findings --include access --fail-on medium', snapshotAtVersion(version))).code,
    ).toBe(code)
  })

  it.each([
    ['v1.33.5', 0],
    ['v1.35.0', 1],
  ])('infers version %s from the Nodes when tracing', async (version, exitCode) => {
    const request = '--operation connect --resource pods --subresource exec --name runner -n ci'
    const { code, stdout } = await runOnSnapshot(
      `trace ${request} --as bo --as-group support`,
      snapshotAtVersion(version),
    )
    expect([code, stdout]).toEqual([exitCode, expect.not.stringContaining('version is unknown')])
  })
})

it('who-can separates verbs that apply in different namespaces', async () => {
  const { stdout } = await runOnSnapshot(
    'who-can get,list,watch secrets -A',
    readCase('window/access-merged-verbs.yaml'),
  )
  expect(stdout).toContain('User mixed: get cluster-wide; list, watch in default')
  expect(stdout).toContain('Nodes are not listed.')
})
