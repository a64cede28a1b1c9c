import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { setUpTempFolder } from '#test/support/snapshotReader.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const folder = setUpTempFolder()

const storedObject = (apiVersion: string, kind: string, name: string, fields: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'shop', labels: { app: name }, creationTimestamp: '2026-01-01T00:00:00Z' },
  ...fields,
})
const readyStatus = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }
const denyIngress = (app: string) =>
  storedObject('networking.k8s.io/v1', 'NetworkPolicy', app, {
    spec: { podSelector: { matchLabels: { app } } },
  })
const items = [
  ...['kube-system', 'shop'].map(name => storedObject('v1', 'Namespace', name)),
  ...['web', 'db'].map(name =>
    storedObject('v1', 'Pod', name, { spec: { containers: [{ name }] }, status: readyStatus }),
  ),
  storedObject('v1', 'Service', 'db'),
  denyIngress('web'),
  denyIngress('db'),
]
const json = JSON.stringify({ apiVersion: 'v1', items, kind: 'List' })
const truncatedJson = json.slice(0, -40)

async function run(command: string, files: Record<string, string>, ...args: string[]) {
  for (const [name, text] of Object.entries(files)) await folder.write(`snapshot/${name}`, text)
  return runCli([...command.split(' '), ...args, '--snapshot', `${folder.path}/snapshot`], {
    home: folder.path,
  })
}

describe('network', () => {
  const command = 'network -n shop --from web --to db --port 80 -o json'

  it('gives a verdict despite duplicates and unrelated files', async () => {
    const duplicate = JSON.stringify(storedObject('v1', 'Service', 'db', { spec: {} }))
    const files = { 'all.json': json, 'db.json': duplicate, 'values.yaml': 'replicas: 2' }
    const { code, stdout } = await run(command, files)
    expect([code, JSON.parse(stdout).verdict]).toEqual([1, 'denied'])
  })

  const withoutPolicy = stringify({ apiVersion: 'v1', items: items.slice(0, -1) })
  it.each<[string, Record<string, string>]>([
    ['truncated JSON', { 'all.json': truncatedJson }],
    ['truncated YAML', { 'all.yaml': withoutPolicy }],
    ['a file with a syntax error', { 'all.yaml': `${withoutPolicy}kind: List`, 'db.yaml': 'kind: [' }],
  ])('reports an incomplete verdict if the denying policy cannot be read from %s', async (_name, files) => {
    const { code, stdout, stderr } = await run(command, files)
    expect([code, JSON.parse(stdout).verdict]).toEqual([3, 'incomplete'])
    expect(stderr).toContain('Part of the snapshot could not be read')
  })
})

it('health succeeds only if the whole snapshot was read', async () => {
  expect((await run('health pods -A', { 'all.json': json })).code).toBe(0)
  const { code, stderr } = await run('health pods -A', { 'all.json': truncatedJson })
  expect([code, stderr]).toEqual([3, expect.stringContaining('Part of the snapshot could not be read')])
})

describe.each(['mixed', 'cut.yaml'])('the partly unreadable snapshot %s', name => {
  const snapshot = `${import.meta.dirname}/../../test/cases/reliability/${name}`

  it.each([
    'get pods -A',
    'get pod lost -n shop',
    'get pod lost -n shop --ignore-not-found',
    'health pods -A',
    'health pod/lost -n shop',
    'health widgets',
    'search shop',
    'tree pod/lost -n shop',
    'tree secret/lost -n shop',
  ])('"%s" reports an incomplete result', async command => {
    const { code, stderr } = await runCli([...command.split(' '), '--snapshot', snapshot], {
      home: folder.path,
    })
    expect([code, stderr]).toEqual([3, expect.stringContaining('Part of the snapshot could not be read')])
    expect(stderr).not.toMatch(/not found|No resources found/)
  })
})

it('get succeeds for a named object that loaded', async () => {
  expect((await run('get pod web -n shop', { 'all.json': truncatedJson })).code).toBe(0)
})

const listWith = (...extra: object[]) =>
  JSON.stringify({ apiVersion: 'v1', items: [...items, ...extra], kind: 'List' })

it('who-can is incomplete if the snapshot is truncated inside a RoleBinding', async () => {
  const rbac = 'rbac.authorization.k8s.io/v1'
  const rules = [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }]
  const binding = (kind: string, name: string) =>
    storedObject(rbac, `${kind}Binding`, name, {
      roleRef: { kind, name: 'read' },
      subjects: [{ kind: 'User', name }],
    })
  const completeJson = listWith(
    ...['Role', 'ClusterRole'].flatMap(kind => [
      storedObject(rbac, kind, 'read', { rules }),
      binding(kind, 'first'),
    ]),
    binding('Role', 'second'),
  )
  const runWithSnapshot = (text: string) => run('who-can get pods -n shop', { 'all.json': text })
  expect(await runWithSnapshot(completeJson)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('second'),
  })
  expect(await runWithSnapshot(completeJson.slice(0, -40))).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('first'),
  })
})

it('trace does not allow a request if the binding of the denying policy is truncated', async () => {
  const admission = 'admissionregistration.k8s.io/v1'
  const rule = { apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['CREATE'] }
  const binding = (name: string, action: string) =>
    storedObject(admission, 'ValidatingAdmissionPolicyBinding', name, {
      spec: { policyName: 'deny-all', validationActions: [action] },
    })
  const completeJson = listWith(
    storedObject(admission, 'ValidatingAdmissionPolicy', 'deny-all', {
      spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'false' }] },
    }),
    binding('audit', 'Audit'),
    binding('deny', 'Deny'),
  )
  const manifest = await folder.write('new.json', JSON.stringify(storedObject('v1', 'ConfigMap', 'new')))
  const runWithSnapshot = (text: string, ...flags: string[]) =>
    run('trace -f', { 'all.json': text }, manifest, ...flags)
  expect(await runWithSnapshot(completeJson, '--assume-complete')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('deny-all'),
  })
  expect(await runWithSnapshot(completeJson.slice(0, -40), '--assume-complete')).toMatchObject({
    code: 2,
    stdout: '',
  })
  expect(await runWithSnapshot(completeJson.slice(0, -40))).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('Part of the snapshot could not be read'),
  })
})
