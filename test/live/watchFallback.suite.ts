/** Tests watches against a real API server behind proxies that buffer, filter or delay responses. */
import { spawn } from 'node:child_process'
import { beforeAll, describe, it, type TestContext } from 'vitest'
import type { TableFrame, WatchFallback } from '#shared/ipc/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { builtCli, isolatedEnv } from '../support/cli.ts'
import { bufferBody, dropBookmarks, passThrough, type Relay, startGateway } from '../support/gateways.ts'
import { findTool } from '../support/tools.ts'
import { mapOptions, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const timeoutMs = 60_000
let cluster: Cluster

beforeAll(() => {
  cluster = sharedCluster()
})

const apply = (object: object): Promise<void> => cluster.apply(JSON.stringify(object))
const applyConfigMap = (namespace: string, name: string, value = ''): Promise<void> =>
  apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { namespace, name }, data: { value } })

function modeOf({ sources: [source] }: TableFrame): string | undefined {
  return source?.status.phase === 'live' ? (source.status.fallback ?? 'streaming') : source?.status.phase
}

async function setUpProxy(namespace: string, relay: Relay | 'nginx', test: TestContext): Promise<string> {
  if (relay === 'nginx' && findTool('nginx') === undefined) test.skip()
  await apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } })
  await applyConfigMap(namespace, 'first')
  const proxy = await startGateway(cluster, relay)
  test.onTestFinished(proxy.stop)
  return proxy.kubeconfig
}

async function openList(namespace: string, kubeconfig: string, test: TestContext) {
  const app = await startGatehouse({ kubeconfig })
  test.onTestFinished(app.stop)
  const { id: context } = await app.openContext()
  const seenModes = new Set<string | undefined>()
  const query = {
    ...tableViewParams(context, configMaps, { namespaces: [namespace] }),
    fieldSelector: 'metadata.name!=kube-root-ca.crt',
  }
  const list = app.client.open('tables.view', query, frame => seenModes.add(modeOf(frame)))
  const waitForList = (mode: WatchFallback | 'streaming', total: number) =>
    list.until(frame => modeOf(frame) === mode && frame.total === total, timeoutMs)
  return { client: app.client, context, modes: seenModes, waitForList }
}

function watchInCli(namespace: string, kubeconfig: string, test: TestContext): () => string {
  const args = [builtCli, 'get', 'cm', '-w', '-n', namespace, '--kubeconfig', kubeconfig]
  const child = spawn(process.execPath, args, { env: isolatedEnv(cluster.dir) })
  test.onTestFinished(() => void child.kill())
  const chunks: Buffer[] = []
  for (const stream of [child.stdout, child.stderr]) stream.on('data', chunk => chunks.push(chunk))
  return () => chunks.join('')
}

function admissionObjects(name: string): readonly object[] {
  const common = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name } }
  const rule = {
    apiGroups: ['example.com'],
    apiVersions: ['v1'],
    operations: ['CREATE'],
    resources: ['none'],
  }
  const spec = { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'true' }] }
  const webhook = {
    name: 'unused.example.com',
    clientConfig: { service: { namespace: 'default', name } },
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    rules: [rule],
  }
  return [
    { ...common, kind: 'ValidatingAdmissionPolicy', spec },
    { ...common, kind: 'ValidatingWebhookConfiguration', webhooks: [webhook] },
  ]
}

describe.concurrent('watch fallback', { timeout: 2 * timeoutMs }, () => {
  it.for<[string, Relay | 'nginx', WatchFallback, string]>([
    ['nginx', 'nginx', 'polling', 'Falling back to polling'],
    ['buffered', bufferBody, 'polling', 'Falling back to polling'],
    ['no-bookmarks', dropBookmarks, 'listWatch', 'Falling back to list and watch'],
  ])(
    'keeps views and the CLI current behind the %s proxy',
    async ([namespace, relay, mode, notice], test) => {
      const { expect } = test
      const kubeconfig = await setUpProxy(namespace, relay, test)
      const getOutput = watchInCli(namespace, kubeconfig, test)
      const { client, context, modes: seenModes, waitForList } = await openList(namespace, kubeconfig, test)
      const ref = { resource: configMaps, namespace, name: 'first' }
      const object = client.open('objects.watch', { context, ref })
      const map = client.open('graph.map', { context, scope: { type: 'object', ref }, options: mapOptions })
      const request = {
        operation: 'UPDATE',
        ...ref,
        subresource: '',
        object: { type: 'stored' },
        user: null,
        assumeWebhooks: 'allow',
      } as const
      const views = [
        client.open('admission.policies', { context }),
        client.open('admission.webhooks', { context }),
        client.open('admission.trace', { context, query: request }),
      ]
      await waitForList(mode, 1)
      await expect.poll(getOutput, { timeout: timeoutMs }).toContain(notice)
      await client.open('resources.namespaces', { context }).until(({ names }) => names.includes(namespace))
      const { groups } = await map.until(({ complete }) => complete, timeoutMs)
      expect(groups[0]?.nodes).toMatchObject([{ type: 'object', title: 'first' }])
      // The object view and the CLI have separate watches. Wait until both have the initial version.
      await object.until(({ revisions }) => revisions.length === 1, timeoutMs)
      await expect.poll(getOutput, { timeout: timeoutMs }).toMatch(/^first /m)

      await applyConfigMap(namespace, 'second')
      await applyConfigMap(namespace, 'first', 'changed')
      for (const admissionObject of admissionObjects(`added-${namespace}`)) await apply(admissionObject)
      await waitForList(mode, 2)
      await expect.poll(getOutput, { timeout: timeoutMs }).toContain('second')
      for (const view of views)
        await expect
          .poll(() => JSON.stringify(view.value), { timeout: timeoutMs })
          .toContain(`added-${namespace}`)
      const { status } = await object.until(({ revisions }) => revisions.length === 2, timeoutMs)
      expect(status).toEqual(mode === 'polling' ? { phase: 'live', isPolling: true } : { phase: 'live' })
      await cluster.kubectl(['delete', 'cm', 'second', '-n', namespace])
      await expect.poll(getOutput, { timeout: timeoutMs }).toMatch(/second.*\(deleted\)/)
      expect(getOutput().match(/^first /gm)).toHaveLength(2)
      expect(seenModes).not.toContain('streaming')
      expect(seenModes.has('listWatch')).toBe(mode === 'listWatch')
    },
  )

  it('waits for a list that takes 12 seconds', async test => {
    const kubeconfig = await setUpProxy(
      'slow-pages',
      (upstream, response, url) => {
        const isList = url.pathname.endsWith('/configmaps') && !url.searchParams.has('watch')
        if (url.searchParams.has('sendInitialEvents')) response.writeHead(422).end(() => upstream.destroy())
        else setTimeout(() => passThrough(upstream, response, url), isList ? 12_000 : 0)
      },
      test,
    )
    const getOutput = watchInCli('slow-pages', kubeconfig, test)
    await test.expect.poll(getOutput, { timeout: timeoutMs }).toContain('first')
    test.expect(getOutput()).not.toMatch(/error|failed/)
  })

  it('returns from polling to watching if watch responses are delayed but not buffered', async test => {
    const kubeconfig = await setUpProxy(
      'slow',
      (upstream, response, url) => {
        setTimeout(() => passThrough(upstream, response, url), url.searchParams.has('watch') ? 2500 : 0)
      },
      test,
    )
    const { waitForList } = await openList('slow', kubeconfig, test)
    await waitForList('listWatch', 1)
    await applyConfigMap('slow', 'second')
    test.expect((await waitForList('listWatch', 2)).total).toBe(2)
  })

  it('switches to polling when a reconnect goes through a buffering proxy', async test => {
    let relay = passThrough
    const disconnectors: (() => void)[] = []
    const kubeconfig = await setUpProxy(
      'reconnect',
      (upstream, response, url) => {
        if (url.searchParams.has('watch')) disconnectors.push(() => response.destroy())
        relay(upstream, response, url)
      },
      test,
    )
    const { modes: seenModes, waitForList } = await openList('reconnect', kubeconfig, test)
    await test.expect
      .poll(() => seenModes.has('streaming') || seenModes.has('listWatch'), { timeout: timeoutMs })
      .toBe(true)
    relay = bufferBody
    for (const disconnect of disconnectors) disconnect()
    await applyConfigMap('reconnect', 'second')
    await waitForList('polling', 2)
  })
})
