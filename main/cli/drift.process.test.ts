import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import {
  createApplicationsManifest,
  createRoleBinding,
  createWorkload,
  toManifest,
} from '#test/support/driftApplications.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'drift-'))
afterAll(() => rmSync(home, { recursive: true }))

const manifest = readFileSync(
  join(import.meta.dirname, '../../test/cases/window/policy-parameter.yaml'),
  'utf8',
)

function snapshot(name: string, text: string): readonly string[] {
  writeFileSync(join(home, name), text)
  return ['--snapshot', join(home, name)]
}

const staging = snapshot('staging.yaml', manifest)
const production = snapshot('production.yaml', manifest.replace('max: "2"', 'max: "100"'))
const copy = snapshot('copy.yaml', manifest)
const drift = (...args: readonly string[]) => runCli(['drift', ...args], { home })

it('reports a policy whose parameter differs', async () => {
  const { code, stdout } = await drift(...staging, ...production, ...copy, '--assume-complete', '-o', 'json')
  const parameter = { apiVersion: 'v1', kind: 'ConfigMap', namespace: 'default', name: 'replica-limit' }
  expect(code).toBe(1)
  expect(JSON.parse(stdout)).toMatchObject({
    version: 1,
    reference: 'staging.yaml',
    incomplete: [],
    items: [
      {
        category: 'policy',
        object: {
          apiVersion: 'admissionregistration.k8s.io/v1',
          kind: 'ValidatingAdmissionPolicy',
          namespace: '',
          name: 'replica-limit',
        },
        states: { 'production.yaml': 'different', 'copy.yaml': 'same' },
        differences: [{ context: 'production.yaml', object: parameter, reference: parameter }],
      },
    ],
  })
})

it('compares with the cluster that --reference names', async () => {
  const { stdout } = await drift(
    ...staging,
    ...production,
    '--assume-complete',
    '--reference',
    production[1] ?? '',
  )
  expect(stdout).toContain(
    'staging.yaml: parameter default/replica-limit: max 2 here, 100 in production.yaml',
  )
})

it('exits with 0 only if nothing differs and nothing may be missing', async () => {
  expect(await drift(...staging, ...copy, '--assume-complete')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('No drift'),
  })
  expect(await drift(...staging, ...copy)).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('Unknown'),
  })
})

it('reports a cluster that rejects the credentials as unknown', async () => {
  const server = createServer((_, response) => response.writeHead(401).end())
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  const clusters = [
    { name: 'down', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } },
  ]
  const kubeconfig = join(home, 'kubeconfig')
  writeFileSync(
    kubeconfig,
    JSON.stringify({ clusters, contexts: [{ name: 'down', context: { cluster: 'down' } }] }),
  )
  const args = [
    '--kubeconfig',
    kubeconfig,
    '--context',
    'down',
    ...staging,
    '--assume-complete',
    '-o',
    'json',
  ]
  const { code, stdout } = await drift(...args)
  expect({ code, ...JSON.parse(stdout) }).toMatchObject({
    code: 3,
    items: [{ states: { 'staging.yaml': 'unknown' } }],
    incomplete: [expect.stringMatching(/^down: /)],
  })
})

it.each([
  [['--context', 'sample'], 'at least two clusters'],
  [[...staging, ...staging], 'at least two clusters'],
  [[...staging, ...copy, '--include', 'pods'], 'applications, roles'],
  [['--context', 'sample,nowhere'], 'not found'],
  [[...staging, ...copy, '--reference', 'other'], '--reference must be'],
])('rejects %j', async (args, message) => {
  expect(await drift(...args)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
})

it('compares applications and roles only on request', async () => {
  const args = [
    ...snapshot('a.yaml', toManifest([createWorkload('cart', 'cart:1'), createRoleBinding('view')])),
    ...snapshot('b.yaml', toManifest([createWorkload('cart', 'cart:2'), createRoleBinding('edit')])),
    '--assume-complete',
  ]
  const run = async (...flags: readonly string[]) => {
    const { code, stdout } = await drift(...args, '-o', 'json', ...flags)
    return { code, ...JSON.parse(stdout) }
  }
  expect(await run()).toMatchObject({ code: 0, items: [] })
  expect(await run('--include', 'roles')).toMatchObject({ code: 1, items: [{ category: 'role' }] })
  expect(await run('--include', 'applications')).toMatchObject({
    code: 1,
    items: [
      {
        application: { name: 'cart' },
        versions: { 'a.yaml': { tags: ['1'] }, 'b.yaml': { status: 'current', images: ['cart:2'] } },
      },
    ],
  })
  expect((await runCli(['report', ...args], { home })).stdout).not.toContain('Version in')
  expect((await runCli(['report', ...args, '--include', 'applications'], { home })).stdout).toContain(
    'Version in',
  )
})

it('prints the version of each application in each cluster', async () => {
  const { stdout } = await drift(
    ...snapshot('new', createApplicationsManifest(true)),
    ...snapshot('old', createApplicationsManifest(false)),
    '--assume-complete',
    '--include',
    'applications',
  )
  expect(stdout).toContain('Application shop/widgets\n  new: v1.5.0\n  old: v1.4.2 · 1 webhook')
  expect(stdout).toContain('    ClusterRole widget-manager\n      old: lacks patch')
  expect(stdout).toContain('Application shop/cart\n  new: 3.1\n  old: 3.1')
  expect(stdout).toContain('old: Unfinished rollout to 2.0')
})

it('does not report workloads as missing from a snapshot of another namespace', async () => {
  const exportOf = (namespace: string, ...others: readonly string[]) => {
    const metadata = {
      namespace,
      uid: namespace,
      resourceVersion: '1',
      creationTimestamp: '2026-01-01T00:00:00Z',
    }
    const items = [
      createWorkload('cart', 'cart:1', {}, metadata),
      ...others.map(name => createWorkload(name, 'web:1', {}, { ...metadata, uid: name })),
    ]
    return snapshot(
      [namespace, ...others].join('-'),
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    )
  }
  const { code, stdout } = await drift(...exportOf('shop'), ...exportOf('labs'), '--include', 'applications')
  expect(stdout).toContain('Application shop/cart\n  shop: 1\n  labs: Unknown')
  expect(code).toBe(3)
  const sameNamespace = await drift(
    ...exportOf('shop', 'web'),
    ...exportOf('shop'),
    '--include',
    'applications',
  )
  expect(sameNamespace.stdout).toContain('shop: Not installed')
})
