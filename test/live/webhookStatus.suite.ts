/** Webhook status and the Test action on a real API server, with and without access to /metrics. */

import { readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { rootCertificates } from 'node:tls'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { WebhookHealth, WebhookTest } from '#shared/admission/health/types.ts'
import { warmCli } from '../support/warmCli.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'
import { startWriteHarness } from './writesEngine.ts'

const resource = {
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  resource: 'validatingwebhookconfigurations',
}
const wrongCa = btoa(rootCertificates.slice(-3).join('\n'))
const sessions = new Map<string, { app: RunningApp; context: string }>()
const kubectl = (command: string) => sharedCluster().kubectl(command.split(' '))
const manifestWithCa = (ca: string): string =>
  readFileSync('test/cases/window/webhook-wrong-ca.yaml', 'utf8').replaceAll('CA_BUNDLE', ca)
const getIngressDryRunError = async (): Promise<string> =>
  (await kubectl('create ingress x --rule=/=x:80 --dry-run=server')).stderr

const setupManifests = `---
{apiVersion: v1, kind: Namespace, metadata: {name: hooks}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: hooks, labels: {delete: a}}, data: {key: a}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: probes.hooks.example.com}
spec:
  group: hooks.example.com
  scope: Namespaced
  names: {plural: probes, kind: Probe}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, required: [size], properties: {size: {type: integer}}}}}]
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: no-metrics}, rules: [{apiGroups: ['*'], resources: ['*'], verbs: ['*']}]}
`

function webhook(name: string, operation: string, resourceName: string, fields: object = {}): object {
  return {
    name: `${name}.example.com`,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: sharedCluster().webhook.clientConfig(`/allow/${name}`),
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'hooks' } },
    objectSelector: { matchLabels: { [name]: 'a' } },
    rules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: [operation], resources: [resourceName] }],
    ...fields,
  }
}

beforeAll(async () => {
  const cluster = sharedCluster()
  await cluster.apply(setupManifests)
  await kubectl('create clusterrolebinding no-metrics --clusterrole=no-metrics --user=viewer')
  await cluster.webhook.createService('hooks', 'hook', '/')
  await cluster.webhook.setResponse('/', { allowed: true })
  const condition = (expression: string): object => ({ matchConditions: [{ name: 'c', expression }] })
  const webhooks = [
    webhook('wildcard', '*', '*'),
    webhook('update', 'UPDATE', 'configmaps', condition('has(object.data.key)')),
    webhook('delete', 'DELETE', 'configmaps'),
    webhook('deny', 'CREATE', 'deployments', { clientConfig: cluster.webhook.clientConfig('/deny') }),
    webhook('unmatched', 'CREATE', 'configmaps', condition('object.metadata.name == "other"')),
    webhook('custom', 'CREATE', 'probes'),
    webhook('ignored', 'CREATE', 'secrets', { failurePolicy: 'Ignore' }),
    webhook('fail-open', 'CREATE', 'secrets', {
      failurePolicy: 'Ignore',
      clientConfig: { ...cluster.webhook.clientConfig('/allow'), caBundle: wrongCa },
    }),
  ]
  await cluster.apply(
    JSON.stringify({
      apiVersion: `${resource.group}/v1`,
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'tested' },
      webhooks,
    }),
  )
  await cluster.apply(manifestWithCa(wrongCa))
  await vi.waitFor(async () => expect(await getIngressDryRunError()).toContain('x509'), { timeout: 10_000 })
  // A single failure of unknown age does not make a webhook Failing.
  await getIngressDryRunError()
  for (const user of ['admin', 'viewer'] as const) {
    const app = await startGatehouse({ kubeconfig: cluster.userKubeconfig(user) })
    sessions.set(user, { app, context: (await app.openContext()).id })
  }
})
afterAll(async () => {
  for (const { app } of sessions.values()) await app.stop()
  await kubectl('delete validatingwebhookconfiguration tested wrong-ca')
  await kubectl(
    'delete clusterrolebinding/no-metrics clusterrole/no-metrics crd/probes.hooks.example.com namespace/hooks --wait=false',
  )
})

function sessionOf(user: string): { client: RunningApp['client']; context: string } {
  const session = sessions.get(user)
  if (session === undefined) throw new Error(`No session for ${user}.`)
  return { client: session.app.client, context: session.context }
}

function testWebhook(user: string, name: string, configuration = 'tested'): Promise<WebhookTest> {
  const { client, context } = sessionOf(user)
  const ref = { resource, namespace: '', name: configuration }
  return client.call('admission.testWebhook', { context, ref, name: `${name}.example.com`, consented: false })
}

const runCli = warmCli()

async function runProblemsCommand(): Promise<string> {
  const { kubeconfig, dir } = sharedCluster()
  return (await runCli(['problems', '--test-webhooks', '--kubeconfig', kubeconfig], { home: dir })).stdout
}

it('tracks the status before and after a wrong CA is fixed, with and without metrics', async () => {
  const watchStatus = (user: string): ((expected: RegExp) => Promise<unknown>) => {
    const { client, context } = sessionOf(user)
    const stream = client.open('admission.findings', { context })
    return expected =>
      stream.until(
        ({ webhooks, pendingCount }) =>
          pendingCount === 0 &&
          webhooks.some(
            ({ id, status, reason }) => id.includes('wrong-ca') && expected.test(`${status} ${reason}`),
          ),
      )
  }
  const [waitForAdminStatus, waitForViewerStatus] = [watchStatus('admin'), watchStatus('viewer')]
  await waitForAdminStatus(/^failing .* since the API server started/)
  await waitForViewerStatus(/^notVerified/)
  expect(await testWebhook('viewer', 'wrong-ca', 'wrong-ca')).toMatchObject({ outcome: 'failed' })
  await waitForViewerStatus(/^failing certificate signed by unknown authority$/)
  expect(await runProblemsCommand()).toMatch(/Ingress changes are blocked.*\n.*signed by unknown authority/)
  await sharedCluster().apply(manifestWithCa(btoa(sharedCluster().webhook.caPem)))
  await Promise.all([waitForAdminStatus(/^notVerified/), waitForViewerStatus(/^notVerified/)])
  await expect.poll(getIngressDryRunError).toBe('')
  expect(await runProblemsCommand()).not.toContain('Ingress changes are blocked')
  for (const user of sessions.keys()) await testWebhook(user, 'wrong-ca', 'wrong-ca')
  await Promise.all([waitForAdminStatus(/^working/), waitForViewerStatus(/^working/)])
})

it.each([
  ['viewer', 'wildcard', /^passed create ConfigMap hooks/],
  ['viewer', 'update', /^passed update ConfigMap hooks\/a/],
  ['viewer', 'delete', /^passed delete ConfigMap hooks\/a/],
  ['viewer', 'deny', /^passed create Deployment .*denied the request/],
  ['viewer', 'unmatched', /^unknown .*Could not build a request/],
  ['viewer', 'custom', /^unknown .*Another step rejected.*size/],
  ['viewer', 'ignored', /^unknown .*failurePolicy Ignore/],
  ['viewer', 'fail-open', /^unknown .*failurePolicy Ignore/],
  ['admin', 'ignored', /^passed/],
  ['admin', 'fail-open', /^failed/],
])('reports the outcome when %s tests the %s webhook', async (user, name, expected) => {
  const { outcome, request, message } = await testWebhook(user, name)
  expect(`${outcome} ${request} ${message}`).toMatch(expected)
})

it('copies an existing custom resource, and sends only dry runs', async () => {
  await sharedCluster().apply(
    '{"apiVersion": "hooks.example.com/v1", "kind": "Probe", "metadata": {"name": "a", "namespace": "hooks"}, "size": 1}',
  )
  expect(await testWebhook('viewer', 'custom')).toMatchObject({ outcome: 'passed' })
  for (const name of ['custom', 'update', 'delete']) {
    const calls = await sharedCluster().webhook.requests(`/allow/${name}`)
    expect([...new Set(calls.map(({ review }) => review.request.dryRun))]).toEqual([true])
  }
})

interface SingleWebhook {
  call(signal: AbortSignal): Promise<unknown>
  /** Starts from the API server's totals, as a newly opened context does. */
  readHealth(): Promise<WebhookHealth | undefined>
}

async function addWebhook(name: string, fields: object): Promise<SingleWebhook> {
  const webhooks = [webhook(name, 'CREATE', 'configmaps', fields)]
  const kind = 'ValidatingWebhookConfiguration'
  await sharedCluster().apply(
    JSON.stringify({ apiVersion: `${resource.group}/v1`, kind, metadata: { name }, webhooks }),
  )
  const { engine, context, stop } = await startWriteHarness(sharedCluster().kubeconfig)
  onTestFinished(async () => {
    await stop()
    await kubectl(`delete ${kind} ${name}`)
  })
  return {
    call: async signal => {
      const response = await engine.contexts.get(context).session.request({
        method: 'POST',
        path: '/api/v1/namespaces/hooks/configmaps',
        query: { dryRun: 'All' },
        contentType: 'application/json',
        body: JSON.stringify({ metadata: { name, labels: { [name]: 'a' } } }),
        purpose: 'call a webhook',
        signal,
      })
      return response.text()
    },
    readHealth: async () => {
      const view = await waitForSettled(
        notify => engine.handlers['admission.findings']({ context }, notify),
        ({ pendingCount }) => pendingCount === 0,
        new AbortController().signal,
      )
      return view.webhooks.find(({ id }) => id.includes(name))
    },
  }
}

it.each(['Fail', 'Ignore'])(
  'reports a hanging webhook whose clients disconnect, with %s',
  async failurePolicy => {
    const clientConfig = sharedCluster().webhook.clientConfig('/slow-25s')
    const { call, readHealth } = await addWebhook(`hanging-${failurePolicy.toLowerCase()}`, {
      clientConfig,
      failurePolicy,
      timeoutSeconds: 30,
    })
    const abandonCall = (): Promise<void> => expect(call(AbortSignal.timeout(1000))).rejects.toThrow()
    await vi.waitFor(async () => {
      await Promise.all([abandonCall(), abandonCall()])
      expect(await readHealth()).toMatchObject({ status: 'failing' })
    }, 60_000)
  },
)

it('reports calls that failed before the endpoints recovered as failed earlier', async ({ signal }) => {
  await sharedCluster().webhook.createService('hooks', 'recovered', '/')
  const setReady = (isReady: boolean): Promise<unknown> =>
    kubectl(
      `patch endpointslice recovered-webhook -n hooks --type=json -p [{"op":"replace","path":"/endpoints/0/conditions/ready","value":${isReady}}]`,
    )
  await setReady(false)
  const clientConfig = {
    service: { namespace: 'hooks', name: 'recovered' },
    caBundle: btoa(sharedCluster().webhook.caPem),
  }
  const { call, readHealth } = await addWebhook('recovered', { clientConfig, failurePolicy: 'Ignore' })
  await vi.waitFor(async () => {
    await call(signal)
    expect((await kubectl('get --raw /metrics')).stdout).toMatch(/fail_open_count\{name="recovered.* [2-9]/)
  }, 60_000)
  // The times in managedFields are whole seconds.
  await setTimeout(1000)
  await setReady(true)
  expect(await readHealth()).toMatchObject({ status: 'failedEarlier', needsTest: true })
})

it('is incomplete after an edit to a working webhook, until a test shows its status', async () => {
  const cluster = sharedCluster()
  const clientConfig = cluster.webhook.clientConfig('/deny')
  const apply = (fields: object) =>
    cluster.apply(
      JSON.stringify({
        apiVersion: `${resource.group}/v1`,
        kind: 'ValidatingWebhookConfiguration',
        metadata: { name: 'edited' },
        webhooks: [webhook('edited', 'CREATE', 'serviceaccounts', { objectSelector: {}, ...fields })],
      }),
    )
  const getGaps = async (command = 'problems') =>
    (await runCli([command, '--kubeconfig', cluster.kubeconfig], { home: cluster.dir })).stderr
  await apply({ clientConfig })
  onTestFinished(async () => void (await kubectl('delete validatingwebhookconfiguration edited')))
  await expect
    .poll(async () => (await kubectl('create serviceaccount a -n hooks --dry-run=server')).stderr)
    .toContain('denied the request')
  expect(await getGaps()).not.toContain('edited.example.com')

  await apply({ clientConfig: { ...clientConfig, caBundle: wrongCa } })
  expect(await getGaps()).toMatch(/^incomplete: Webhook edited\.example\.com.*--test-webhooks/m)
  expect(await getGaps('findings')).toMatch(/^incomplete: .*edited\.example\.com/m)
  await expect.poll(runProblemsCommand).toContain('edited.example.com')
})
