import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'assume-complete-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const caseFile = (name: string): string => join('test/cases/trace', `${name}.yaml`)
const run = (args: readonly string[], input = '') => runCli(args, { home, input })
const policySnapshotArgs = ['--snapshot', caseFile('offline/policy')]

async function trace(path: string, flags: readonly string[], input?: string) {
  const { code, stdout } = await run(['trace', '-f', path, '-o', 'json', ...flags], input)
  const json = JSON.parse(stdout)
  return { code, traces: json.traces ?? [json] }
}

it('reports definite verdicts only with --assume-complete', async () => {
  expect(await trace(caseFile('offline/pods'), policySnapshotArgs)).toMatchObject({
    code: 3,
    traces: [{ verdict: 'unknown' }, { verdict: 'unknown' }],
  })
  expect(await trace(caseFile('offline/pods'), [...policySnapshotArgs, '--assume-complete'])).toMatchObject({
    code: 1,
    traces: [{ verdict: 'allowed' }, { verdict: 'denied', status: { code: 422 } }],
  })
})

it('gives no verdict if a policy cannot be parsed', async () => {
  const broken = join(home, 'broken.yaml')
  writeFileSync(broken, 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nspec:\n\tingress: []\n')
  const { code, stdout, stderr } = await run([
    'network',
    ...policySnapshotArgs,
    '--snapshot',
    broken,
    '--assume-complete',
  ])
  expect([code, stdout]).toEqual([2, ''])
  expect(stderr).toMatch(/Cannot assume that .* is complete.*broken\.yaml:4: /s)
})

it('assumes that an undeclared namespace exists and has only the default ServiceAccount', async () => {
  const flags = [...policySnapshotArgs, '--assume-complete']
  expect((await trace(caseFile('workloads/by-policy'), flags)).traces).toMatchObject([
    { verdict: 'allowed', pods: { verdict: 'allowed' } },
  ])
  const pod =
    '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {serviceAccountName: robot, containers: [{name: a, image: a}]}}'
  expect((await trace('-', flags, `---\n${pod}`)).traces[0].status.message).toContain('"robot" not found')
})

it('enforces a quota manifest that has no status', async () => {
  const flags = ['--snapshot', caseFile('setup'), '--assume-complete', '--fail-on-pods']
  expect(await trace(caseFile('workloads/by-quota'), flags)).toMatchObject({
    code: 1,
    traces: [{ verdict: 'allowed', pods: { status: { message: expect.stringContaining('requests.cpu') } } }],
  })
})

it('carries over the usage of a replaced quota and counts later documents against it', async () => {
  const quota = (limit: number) =>
    `apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: q, namespace: a}\nspec: {hard: {configmaps: '${limit}'}}\n`
  const configMap = (name: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: a}\n`
  const snapshot = join(home, 'quota.yaml')
  writeFileSync(snapshot, `${quota(5)}status: {used: {configmaps: '5'}}\n`)
  const input = [quota(6), configMap('one'), configMap('two')].join('---\n')
  const { traces } = await trace('-', ['--snapshot', snapshot, '--assume-complete'], input)
  expect(traces).toMatchObject([{ verdict: 'allowed' }, { verdict: 'allowed' }, { verdict: 'denied' }])
})

it('exits with 3 under --fail-on-pods if a webhook makes the Pod verdict unknown', async () => {
  const manifest = caseFile('workloads/by-policy')
  const flags = ['--snapshot', caseFile('offline/injector'), '--assume-complete']
  expect((await trace(manifest, flags)).code).toBe(0)
  expect((await trace(manifest, [...flags, '--fail-on-pods'])).code).toBe(3)
})

it('does not claim that a Pod without serviceAccountName is denied', async () => {
  const { code, stdout } = await run([
    'trace',
    '-f',
    caseFile('offline/pods'),
    '--snapshot',
    caseFile('offline/injector'),
  ])
  expect(code).toBe(3)
  expect(stdout).not.toMatch(/will deny|may deny|no service account/i)
})

it.each([['findings', '--fail-on', 'high'], ['audit'], ['health', '-A']])(
  'gives a complete result for %s',
  async (...command) => {
    const { code, stderr } = await run([...command, ...policySnapshotArgs, '--assume-complete'])
    expect([code, stderr.includes('incomplete')], stderr).toEqual([0, false])
  },
)

it('requires --snapshot', async () => {
  const { code, stderr } = await run(['trace', '-f', caseFile('offline/pods'), '--assume-complete'])
  expect([code, stderr]).toEqual([2, expect.stringContaining('--assume-complete requires --snapshot.')])
})
