import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { decodeText, encodeText } from '#shared/manifest/encoding.ts'
import { gadget, gadgetCrd, toManifest } from '#test/support/upgradeObjects.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'input-'))
const cwd = join(import.meta.dirname, '../../test/cases/robustness')
afterAll(() => rmSync(home, { recursive: true, force: true }))

it.each([
  'trace -f pod.yaml --snapshot policy-miscased.yaml --assume-complete',
  'check-upgrade -f crds-miscased.yaml --snapshot widgets.yaml --assume-complete',
  'audit -f policy.yaml -f policy-miscased.yaml --snapshot pod.yaml --assume-complete',
  'trace -f policy-miscased.yaml --snapshot pod.yaml --assume-complete',
  'health -f policy-miscased.yaml',
])('reports the miscased kind in %s', async command => {
  expect(await runCli(command.split(' '), { home, cwd })).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('Kinds are case-sensitive'),
  })
})

it('reports a kind whose case differs from its CRD or ConstraintTemplate', async () => {
  const metadata = { name: 'owner' }
  const snapshot = join(home, 'snapshot.yaml')
  writeFileSync(
    snapshot,
    toManifest(
      { ...gadget('a', {}), kind: 'gadget' },
      gadgetCrd(),
      { apiVersion: 'constraints.gatekeeper.sh/v1beta1', kind: 'OWNER', metadata },
      {
        apiVersion: 'templates.gatekeeper.sh/v1',
        kind: 'ConstraintTemplate',
        metadata,
        spec: { crd: { spec: { names: { kind: 'Owner' } } } },
      },
    ),
  )
  const { code, stderr } = await runCli(
    ['trace', '-f', 'pod.yaml', '--snapshot', snapshot, '--assume-complete'],
    { home, cwd },
  )
  expect(stderr).toMatch(/Change gadget to Gadget.*Change OWNER to Owner/s)
  expect(code).toBe(2)
})

it.each(['utf-8', 'utf-16le', 'utf-16be'] as const)('why reads an error in %s', async charset => {
  const { text } = decodeText(readFileSync(join(cwd, 'error-utf16.txt')))
  for (const hasBom of [true, false]) {
    const input = encodeText(text, { charset, hasBom })
    const { stdout } = await runCli(['why', '--snapshot', 'policy.yaml', '--assume-complete'], {
      home,
      cwd,
      input,
    })
    expect(stdout).toContain('Policy min-replicas')
  }
})
