import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { hasHiddenCharacters } from '#shared/kube/index.ts'
import { attacks } from '#test/e2e/hostile/strings.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'report-'))
afterAll(() => rmSync(home, { recursive: true }))

const { image, script, bidiOverride, terminal } = attacks
const hostile = `${image} ${script} | [x](https://evil.example) ${bidiOverride} ${terminal}`
const admission = 'admissionregistration.k8s.io/v1'
const rbac = 'rbac.authorization.k8s.io'

function writeSnapshot(file: string, action: string, configMapCount: number): string {
  const resourceRules = [
    { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] },
  ]
  const name = `${image} | *bold*`
  const objects = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } },
    {
      apiVersion: admission,
      kind: 'ValidatingAdmissionPolicy',
      metadata: { name },
      spec: { matchConstraints: { resourceRules }, validations: [{ expression: 'false', message: hostile }] },
    },
    {
      apiVersion: admission,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: { name: 'all' },
      spec: { policyName: name, validationActions: [action] },
    },
    {
      apiVersion: admission,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: { name: 'orphan' },
      spec: { policyName: hostile, validationActions: ['Deny'] },
    },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRole',
      metadata: { name: 'root' },
      rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }],
    },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name: 'root' },
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'root' },
      subjects: [{ kind: 'User', name: hostile }],
    },
    ...Array.from({ length: configMapCount }, (_, index) => ({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `c${index}`, namespace: 'shop' },
    })),
  ]
  writeFileSync(join(home, file), objects.map(object => JSON.stringify(object)).join('\n---\n'))
  return join(home, file)
}

const staging = writeSnapshot('staging.yaml', 'Deny', 2)
const prod = writeSnapshot('prod.yaml', 'Warn', 1003)
const report = (...args: readonly string[]) => runCli(['report', ...args], { home })

it('reports each cluster and their drift as Markdown, and states truncation', async () => {
  const { code, stdout, stderr } = await report(
    '--snapshot',
    staging,
    '--snapshot',
    prod,
    '--assume-complete',
  )
  expect([code, stderr]).toEqual([0, ''])
  expect(stdout).toMatch(/^Created at \d{4}-\d\d-\d\d \d\d:\d\d UTC\.$/m)
  expect(stdout).toMatch(/^## Drift from staging\.yaml\n[^#]+Warn here, Deny in staging/m)
  expect(stdout).toContain('### Violations: 2\n')
  expect(stdout).toContain('### Violations: 1003\n\nOnly 1000 of 1003 rows are listed.')
  expect(stdout).toMatch(/^\| User \\<img .+ \| Cluster administrator \| No \|$/m)
  const unescaped = stdout.replace(/\\./g, '')
  expect(unescaped).not.toMatch(/[<>[*]|:\/\//)
  for (const table of unescaped.split('\n\n').filter(block => block.startsWith('|')))
    expect(
      new Set(
        table
          .trim()
          .split('\n')
          .map(row => row.split('|').length),
      ).size,
    ).toBe(1)
})

it('writes HTML whose only elements are its own, under a policy that allows only its style', async () => {
  const { stdout } = await report('--snapshot', staging, '--assume-complete', '-o', 'html')
  const [head = '', body = ''] = stdout.split('<body>')
  const hash = createHash('sha256')
    .update(/<style>(.*)<\/style>/s.exec(head)?.[1] ?? '')
    .digest('base64')
  expect(head).toContain(`default-src 'none'; style-src 'sha256-${hash}'`)
  expect(
    body.replace(/<\/?(main|h[123]|p|ul|li|table|thead|tbody|tr|t[hd]|body|html)( class="long")?>/g, ''),
  ).not.toMatch(/[<>"]/)
  expect(body).toContain('&#60;img src=x')
  expect(body).toContain('invoice⟨U+202E⟩gnp.exe')
  expect(hasHiddenCharacters(stdout)).toBe(false)
  expect(body).not.toContain('Drift')
})

it('reports a cluster that cannot be reached as unknown, and exits with 3', async () => {
  const kubeconfig = join(home, 'kubeconfig')
  const server = createServer(socket => socket.destroy())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const clusters = [
    { name: 'down', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } },
  ]
  writeFileSync(
    kubeconfig,
    JSON.stringify({ clusters, contexts: [{ name: 'down', context: { cluster: 'down' } }] }),
  )
  const { code, stdout, stderr } = await report(
    '--kubeconfig',
    kubeconfig,
    '--context',
    'down',
    '--snapshot',
    staging,
  ).finally(() => server.close())
  expect(code).toBe(3)
  expect(stdout).toContain('| down | Unknown | Unknown | Unknown | Unknown |')
  expect(stdout).toContain('- Incomplete: The cluster may have policies that the snapshot does not include.')
  expect(stderr).toMatch(/^incomplete: down: /m)
})
