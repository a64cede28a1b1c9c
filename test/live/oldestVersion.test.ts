/** Tests the oldest supported version, Kubernetes 1.31, which has no streaming lists by default. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type OldServer, startOldServer } from '../cluster/harness/index.ts'
import { reportFigure } from './figures.ts'
import { diffView, parseTable, type WatchedView, watchView } from './kubectlTable.ts'
import { isLive, type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'

let server: OldServer
let app: RunningApp
let context: string
const configMaps = { group: '', version: 'v1', resource: 'configmaps' }

// The first build of the server takes minutes.
beforeAll(async () => {
  server = await startOldServer()
  await kubectl(['create', 'namespace', 'old'])
  const names = Array.from({ length: 900 }, (_, index) => `item-${String(index).padStart(4, '0')}`)
  await createAll(names.map(name => configMap(name, Number(name.slice(5)) % 2 === 0 ? 'even' : 'odd')))
  app = await startGatehouse({ kubeconfig: server.kubeconfig })
  context = (await app.openContext()).id
}, 900_000)
afterAll(async () => {
  await app?.stop()
  await server?.stop()
})

const configMap = (name: string, parity: string): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'old', labels: { parity } },
  data: { name },
})

async function kubectl(args: readonly string[], input?: string): Promise<string> {
  const { code, stdout, stderr } = await server.kubectl(args, input)
  if (code !== 0) throw new Error(stderr)
  return stdout
}

async function createAll(items: readonly object[]): Promise<void> {
  await kubectl(['create', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
}

/** Polls kubectl for up to 10 s until it matches the view. Returns the remaining differences. */
async function diffWithKubectl(view: WatchedView, ...args: readonly string[]): Promise<readonly string[]> {
  const deadline = Date.now() + 10_000
  for (;;) {
    const from = Date.now()
    const text = await kubectl(['get', ...args, '-A', '-o', 'wide'])
    const mismatches = diffView(view.receiver, { ...parseTable(text), from, to: Date.now() })
    if (mismatches.length === 0 || Date.now() > deadline) return mismatches
    await new Promise(resolve => setTimeout(resolve, 200))
  }
}

const openView = (resource: Parameters<typeof tableViewParams>[1], labelSelector = ''): WatchedView =>
  watchView(onFrame =>
    app.client.open('tables.view', { ...tableViewParams(context, resource), labelSelector }, onFrame),
  )

it('reports server version 1.31', async () => {
  const sessions = app.client.open('contexts.sessions', {})
  const [state] = await sessions.until(states => states.some(({ phase }) => phase === 'ready'))
  sessions.close()
  expect(state?.serverVersion).toBe(server.version)
  expect(server.version).toMatch(/^v1\.31\./)
})

it('lists 900 objects in pages like kubectl, then watches them', async () => {
  const startedAt = performance.now()
  const view = openView(configMaps)
  await view.stream.until(frame => isLive(frame) && frame.total >= 900)
  reportFigure('old.complete', Math.round(performance.now() - startedAt), 'ms', '<= 5000')
  expect(await diffWithKubectl(view, 'configmaps')).toEqual([])
  const changedAt = performance.now()
  await kubectl(['create', 'configmap', 'item-later', '-n', 'old'])
  await kubectl(['delete', 'configmap', 'item-0000', '-n', 'old'])
  await view.stream.until(() => {
    const names = new Set(view.receiver.window().map(({ name }) => name))
    return names.has('item-later') && !names.has('item-0000')
  })
  reportFigure('old.change', Math.round(performance.now() - changedAt), 'ms', 'report')
  expect(await diffWithKubectl(view, 'configmaps')).toEqual([])
  view.close()
})

it('applies label selectors on the server', async () => {
  const view = openView(configMaps, 'parity=odd')
  await view.stream.until(frame => isLive(frame) && frame.total === 450)
  expect(await diffWithKubectl(view, 'configmaps', '-l', 'parity=odd')).toEqual([])
  view.close()
})

it('discovers the resources of 1.31 without failures', async () => {
  const stream = app.client.open('resources.discovery', { context })
  const { resources, failures } = await stream.until(({ readAt }) => readAt > 0)
  stream.close()
  expect(failures).toEqual([])
  const admission = resources
    .filter(({ group }) => group === 'admissionregistration.k8s.io')
    .map(({ version, resource }) => `${version} ${resource}`)
  expect(admission.sort()).toEqual([
    'v1 mutatingwebhookconfigurations',
    'v1 validatingadmissionpolicies',
    'v1 validatingadmissionpolicybindings',
    'v1 validatingwebhookconfigurations',
  ])
})

it('loads schemas from OpenAPI v3', async () => {
  const schema = await app.client.call('resources.schema', {
    context,
    group: 'apps',
    version: 'v1',
    kind: 'Deployment',
  })
  expect(Object.keys(schema.schemas)).toContain(schema.root)
})

it('lists admission policies without errors for kinds that 1.31 does not serve', async () => {
  await kubectl(['create', '-f', '-'], policy)
  const policies = app.client.open('admission.policies', { context })
  // Policies and bindings arrive through separate watches.
  const policyList = await policies.until(
    value => value.policies.length > 0 && JSON.stringify(value).includes('old-binding'),
    15_000,
  )
  expect(policyList.policies.map(({ policy }) => policy.name)).toContain('old-policy')
  expect(JSON.stringify(policyList)).not.toMatch(/"kind":"(gone|serverFault|invalid)"/)
  policies.close()
  const webhooks = app.client.open('admission.webhooks', { context })
  const webhookList = await webhooks.until(value => value !== null)
  expect(JSON.stringify(webhookList)).not.toMatch(/"kind":"(gone|serverFault|invalid)"/)
  webhooks.close()
})

const policy = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: old-policy}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
  validations: [{expression: "object.spec.replicas <= 5"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: old-binding}
spec: {policyName: old-policy, validationActions: [Warn]}
`
