import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'network-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const deployment = (name: string) => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: shop}
spec: {template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: a}]}}}`

const manifests = [
  deployment('web'),
  deployment('db'),
  `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: shop}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 5432}]}]`,
]

function runOnSnapshot(flags: string, extraManifests: readonly string[] = [], command = 'network') {
  const file = join(mkdtempSync(join(home, 'case-')), 'cluster.yaml')
  writeFileSync(file, [...manifests, ...extraManifests].join('\n---'))
  return runCli([command, '--snapshot', file, ...flags.split(' ')], { home })
}

const connectionFlags = '--from shop/deploy/web --to shop/Deployment/db --port'

it('lists the allowed connections as JSON', async () => {
  const { code, stdout } = await runOnSnapshot('--assume-complete --to db -o json')
  const ref = (name: string) => ({ apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name })
  expect(code).toBe(0)
  expect(JSON.parse(stdout)).toMatchObject({
    version: 1,
    connections: [{ from: ref('web'), to: ref('db'), ports: [{ protocol: 'TCP', start: 5432, end: 5432 }] }],
  })
})

it('explains a connection and exits with 0 if allowed, 1 if denied, or 2 for an invalid port', async () => {
  const results = []
  for (const port of ['5432', '5432/UDP', '70000'])
    results.push(await runOnSnapshot(`--assume-complete ${connectionFlags} ${port}`))
  expect(results.map(({ code }) => code)).toEqual([0, 1, 2])
  expect(results[0]?.stdout).toContain('TCP 5432: allowed by shop/NetworkPolicy/db spec.ingress[0]')
  expect(results[1]?.stdout).toContain('there is no matching rule in shop/NetworkPolicy/db')
})

it('exits with 3 (incomplete) if policies may be missing or cannot be evaluated', async () => {
  const cilium =
    '\napiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: {name: l7, namespace: shop}\nspec: {}'
  const partialSnapshotResult = await runOnSnapshot(`${connectionFlags} 5432`)
  const ciliumResult = await runOnSnapshot(`--assume-complete ${connectionFlags} 5432`, [cilium])
  expect(partialSnapshotResult).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('every NetworkPolicy'),
  })
  expect(ciliumResult).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('CiliumNetworkPolicy (cilium.io) shop/l7'),
  })
  expect(ciliumResult.stdout).toMatch(/^Incomplete\./)
})

it('adds access and network checks to findings only with --include', async () => {
  const extraManifests = [
    '\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny-egress, namespace: shop}\nspec: {policyTypes: [Egress]}',
    `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: anonymous-access}
roleRef: {kind: ClusterRole, name: missing}
subjects: [{kind: User, name: 'system:anonymous'}]`,
  ]
  const runFindings = (flags: string) =>
    runOnSnapshot(`--assume-complete --fail-on low -o json${flags}`, extraManifests, 'findings')
  const byDefault = await runFindings('')
  const withInclude = await runFindings(' --include access network')
  expect([byDefault.code, withInclude.code]).toEqual([0, 1])
  expect(JSON.parse(withInclude.stdout).findings).toMatchObject([
    { id: 'rbac-anonymous' },
    { id: 'network-blocks-dns' },
    { id: 'rbac-missing-reference' },
  ])
})
