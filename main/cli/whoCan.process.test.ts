import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { createMinimalRbac } from '#shared/rbac/permissions.ts'
import { accessRequest, userSubject } from '#shared/rbac/subjects.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'who-can-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const rbacObjects = Object.entries({
  ada: accessRequest('get', 'secrets', 'shop', 'db'),
  bob: accessRequest('list', 'secrets', 'shop'),
  cy: accessRequest('get', 'secrets', 'other'),
  di: accessRequest('update', 'deployments.apps/scale', 'shop'),
  eve: { ...accessRequest('get', ''), path: '/metrics' },
  flo: accessRequest('get', 'nodes', 'shop'),
  gil: accessRequest('delete', 'namespaces', 'shop'),
}).flatMap(([name, request]) => createMinimalRbac(userSubject(name), request))

function whoCan(args: string, extraObjects: readonly object[] = []) {
  const file = join(mkdtempSync(join(home, 'case-')), 'cluster.yaml')
  writeFileSync(file, [...rbacObjects, ...extraObjects].map(object => JSON.stringify(object)).join('\n---\n'))
  return runCli(['who-can', ...args.split(' '), '--snapshot', file], { home })
}

it.each([
  ['get,list secrets db -n shop', ['ada', 'bob']],
  ['get secret/db -n shop', ['ada']],
  ['update deploy/scale -n shop', ['di']],
  ['get secrets -A', ['cy']],
  ['update deploy --subresource scale -n shop', ['di']],
  ['get /metrics', ['eve']],
  ['get nodes -n shop', []],
  ['delete ns', ['gil']],
  ['delete ns -n other', []],
])('lists the subjects for who-can %s', async (args, names) => {
  const { code, stdout, stderr } = await whoCan(`${args} --assume-complete -o json`)
  expect(code).toBe(0)
  expect(stderr).not.toMatch(/warning|incomplete/)
  expect(JSON.parse(stdout).subjects.map(({ name }: { name: string }) => name)).toEqual([
    ...names,
    'system:masters',
  ])
})

it('prints the binding and role, and exits with 3 for a partial snapshot', async () => {
  const { code, stdout, stderr } = await whoCan('get secrets db -n shop')
  expect(stdout).toContain('User ada: get\n  RoleBinding shop/ada-get-secrets -> Role shop/ada-get-secrets')
  expect(stdout).toContain('1 other subject can read Secrets with list or watch.')
  expect({ code, stderr }).toEqual({ code: 3, stderr: expect.stringContaining('incomplete:') })
})

it('reports a malformed rule', async () => {
  const role = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name: 'bad' },
    rules: [{ verbs: 'get' }],
  }
  expect(await whoCan('get secrets --assume-complete', [role])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('ClusterRole bad: rules[0] is malformed'),
  })
})

it('exits with 3 if manifests bind a default role that they do not include', async () => {
  const binding = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleBinding',
    metadata: { name: 'editors', namespace: 'shop' },
    roleRef: { kind: 'ClusterRole', name: 'edit' },
    subjects: [{ kind: 'User', name: 'hal' }],
  }
  expect(await whoCan('get secrets -n shop --assume-complete', [binding])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('default ClusterRole edit is bound but not included'),
  })
})
