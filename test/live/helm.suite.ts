/** Compares Gatehouse's Helm release data with the output of the helm CLI on a live cluster. */
import { cp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { HelmResources, HelmRevision, HelmRevisions } from '#shared/ipc/index.ts'
import { readValues } from '#shared/manifest/objects.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { realisticFixture, runHelm, upgradeRelease } from '../support/realistic/index.ts'
import { isSoak, sampled } from '../support/soak.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

type Release = { readonly namespace: string; readonly name: string }

const { checkout, dashboards } = realisticFixture.releases
let cluster: Cluster
let adminApp: RunningApp
let context: string

const isComplete = ({ isLoading, revisions }: HelmRevisions): boolean =>
  !isLoading && revisions.every(({ isLoaded }) => isLoaded)
const driftStates = ({ resources }: HelmResources): Record<string, string> =>
  Object.fromEntries(resources.map(({ kind, drift }) => [kind, drift.state]))
const isDriftLoaded = ({ isLoading, resources }: HelmResources): boolean =>
  !isLoading && resources.every(({ drift }) => drift.state !== 'loading')

async function fetchHistory(
  release: Release,
  app = adminApp,
  contextId = context,
): Promise<readonly HelmRevision[]> {
  const stream = app.client.open('helm.history', { context: contextId, ...release })
  const { revisions } = await stream.until(isComplete)
  stream.close()
  return revisions
}

async function fetchLatest(release: Release, app = adminApp, contextId = context): Promise<HelmRevision> {
  const [latest] = await fetchHistory(release, app, contextId)
  if (latest === undefined) throw new Error(`release ${release.name} has no revisions`)
  return latest
}

async function kubectl(command: string): Promise<string> {
  const { code, stdout, stderr } = await cluster.kubectl(command.split(' '))
  expect(code, stderr).toBe(0)
  return stdout
}

function parseValues(text: string): unknown {
  const result = readValues(text)
  return result.ok ? (result.values[0] ?? null) : result
}

async function expectEqualToHelm(release: Release): Promise<void> {
  const helm = (...args: readonly string[]): Promise<string> =>
    runHelm(
      cluster,
      [...args, release.name, '-n', release.namespace],
      release === dashboards ? 'configmap' : 'secret',
    )
  const history: readonly { readonly updated: string }[] = JSON.parse(await helm('history', '-o=json'))
  let revisions: readonly HelmRevision[] = []
  // A watch that an earlier test opened can lag behind the last write by helm.
  await expect
    .poll(async () => {
      revisions = await fetchHistory(release)
      return revisions
        .toReversed()
        .map(({ revision, updatedAt, status, chart, appVersion, description }) => ({
          ...{ revision, updated: updatedAt, status, chart, description },
          app_version: appVersion,
        }))
    })
    .toEqual(history.map(entry => ({ ...entry, updated: Date.parse(entry.updated) })))
  for (const { revision, storage } of revisions) {
    const get = (...args: readonly string[]): Promise<string> =>
      helm('get', ...args, `--revision=${revision}`)
    const content = await adminApp.client.call('helm.content', { context, storage, reveal: true })
    expect(parseValues(content.values)).toEqual(JSON.parse(await get('values', '-o=json')))
    expect(parseValues(content.computedValues)).toEqual(JSON.parse(await get('values', '--all', '-o=json')))
    expect(`${content.manifest}\n`).toBe(await get('manifest'))
    expect(content.hooks).toBe(await get('hooks'))
    expect(content.notes?.trim()).toBe((await get('notes')).replace(/^NOTES:\n/, '').trim())
  }
}

beforeAll(async () => {
  cluster = sharedCluster()
  adminApp = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  context = (await adminApp.openContext()).id
}, 300_000)
afterAll(async () => {
  await adminApp?.stop()
})

describe('releases installed by helm', () => {
  it.each(sampled(Object.values(realisticFixture.releases), 3))(
    '$name matches helm history and helm get',
    expectEqualToHelm,
  )

  it.each(Object.values(realisticFixture.releases))('$name is healthy and has no drift', async release => {
    const { storage } = await fetchLatest(release)
    const stream = adminApp.client.open('helm.resources', { context, storage, reveal: true })
    const { resources } = await stream.until(isDriftLoaded)
    stream.close()
    expect(resources.filter(({ drift }) => drift.state !== 'inSync')).toEqual([])
    expect(new Set(resources.flatMap(({ health }) => health?.state ?? []))).toEqual(new Set(['healthy']))
  })

  it('merges null, lists and changed types like helm get values --all', async () => {
    const release = { namespace: 'blog', name: 'merge' }
    // These values make the ConfigMap invalid, so the upgrade fails and the release is stored as failed.
    await upgradeRelease(cluster, release, 'webapp', {
      replicas: 0,
      migrations: null,
      unknown: null,
      extra: { nested: null, list: [1, null] },
      resources: { limits: null, requests: { cpu: null, 'ephemeral-storage': null } },
      logLevel: ['a'],
      autoscaling: { enabled: {} },
    }).catch(() => undefined)
    expect((await fetchLatest(release)).status).toBe('failed')
    await expectEqualToHelm(release)
  })

  it('matches helm for a chart with a subchart and global values, after a rollback', async () => {
    const chart = join(cluster.dir, 'umbrella')
    await cp(join(import.meta.dirname, '../support/realistic/charts/webapp'), join(chart, 'charts/webapp'), {
      recursive: true,
    })
    const dependencies = [{ name: 'webapp', version: '1.4.0' }]
    await writeFile(
      join(chart, 'Chart.yaml'),
      JSON.stringify({ apiVersion: 'v2', name: 'umbrella', version: '1.0.0', dependencies }),
    )
    await writeFile(
      join(chart, 'values.yaml'),
      'global: {region: eu}\nunset: null\nwebapp: {replicas: 0, unset: null}',
    )
    const helm = (...args: readonly string[]): Promise<string> => runHelm(cluster, [...args, '-n', 'blog'])
    await helm('install', 'umbrella', chart)
    await helm(
      'upgrade',
      'umbrella',
      chart,
      '--set=global.zone=a,webapp.logLevel=warn,webapp.resources=null,unset=null,webapp.unset=null',
    )
    await helm('rollback', 'umbrella', '1')
    await expectEqualToHelm({ namespace: 'blog', name: 'umbrella' })
  })

  it('sends no values, notes or Secret data before they are revealed', async () => {
    const [after, before] = (await fetchHistory(checkout)).map(({ storage }) => storage)
    if (after === undefined || before === undefined) throw new Error('checkout has too few revisions')
    const read = async (reveal: boolean): Promise<string> =>
      JSON.stringify([
        await adminApp.client.call('helm.content', { context, storage: after, reveal }),
        await adminApp.client.call('helm.diff', { context, before, after, reveal }),
      ])
    const [hidden, revealed] = [await read(false), await read(true)]
    const apiKeys = Object.values(realisticFixture.lastUpgrade).flatMap(({ apiKey }) => [
      apiKey,
      btoa(apiKey),
    ])
    for (const secret of [...apiKeys, 'unchanged-database-password']) {
      expect(hidden).not.toContain(secret)
      expect(revealed).toContain(secret)
    }
    expect(hidden).toContain('API_KEY: (hidden, changed)')
  })
})

describe('changed and unreadable releases', () => {
  it('detects drift and deleted objects as they happen', async () => {
    const { storage } = await fetchLatest(checkout)
    const stream = adminApp.client.open('helm.resources', { context, storage, reveal: false })
    await stream.until(isDriftLoaded)
    await kubectl('scale deployment checkout -n shop --replicas=1')
    await kubectl('delete ingress checkout -n shop')
    await kubectl('annotate configmap checkout -n shop note=added')
    await kubectl('patch secret checkout -n shop -p {"stringData":{"API_KEY":"rotated"}}')
    const value = await stream.until(value => {
      const { Secret, Deployment, Ingress } = driftStates(value)
      return Secret === 'drifted' && Deployment === 'drifted' && Ingress === 'missing'
    })
    stream.close()
    expect(driftStates(value)).toMatchObject({ Ingress: 'missing', ConfigMap: 'inSync', Service: 'inSync' })
    expect(JSON.stringify(value)).not.toContain(btoa('rotated'))
  })

  it('reports unreadable objects as unknown for a user with permissions in one namespace', async () => {
    const rules = [{ apiGroups: [''], resources: ['secrets', 'services'], verbs: ['get', 'list', 'watch'] }]
    await kubectl(`patch role team -n shop -p ${JSON.stringify({ rules })}`)
    const teamApp = await startGatehouse({ kubeconfig: cluster.userKubeconfig('team') })
    try {
      const { id } = await teamApp.openContext()
      const list = await teamApp.client
        .open('helm.releases', { context: id })
        .until(value => isComplete(value) && value.revisions.length > 0)
      expect(list.revisions.map(({ name }) => name).sort()).toEqual(['checkout', 'redis', 'storefront'])
      expect(list.gap?.kind).toBe('denied')
      const { storage } = await fetchLatest(realisticFixture.releases.redis, teamApp, id)
      const value = await teamApp.client
        .open('helm.resources', { context: id, storage, reveal: false })
        .until(isDriftLoaded)
      expect(driftStates(value)).toEqual({ Service: 'inSync', StatefulSet: 'unknown' })
    } finally {
      await teamApp.stop()
    }
  })

  it('reports a corrupt revision and still reads the others', async () => {
    await kubectl(
      'patch secret sh.helm.release.v1.checkout.v2 -n shop -p {"stringData":{"release":"H4sIAAAA"}}',
    )
    const stream = adminApp.client.open('helm.history', { context, ...checkout })
    const { revisions } = await stream.until(
      value => isComplete(value) && value.revisions.some(({ error }) => error !== null),
    )
    stream.close()
    expect(revisions.map(({ chart }) => chart)).toEqual(['webapp-1.4.0', '', 'webapp-1.4.0'])
    expect(revisions[1]?.error?.message).toMatch(/Secret sh.helm.release.v1.checkout.v2: .* not valid gzip/)
  })

  it('reads releases from a snapshot, and reports Secret data that is absent', async () => {
    const list = JSON.parse(await kubectl('get secrets,services -n shop -o json'))
    for (const item of list.items) if (item.metadata.labels?.name === 'storefront') item.data = undefined
    const file = join(cluster.dir, 'snapshot.json')
    await writeFile(file, JSON.stringify(list))
    const { context: id } = await adminApp.client.call('snapshots.add', { paths: [file] })
    await adminApp.client.call('contexts.open', { context: id })
    const { revisions } = await adminApp.client.open('helm.releases', { context: id }).until(isComplete)
    expect(
      Object.fromEntries(revisions.map(({ name, chart, error }) => [name, error?.reason ?? chart])),
    ).toEqual({
      checkout: 'webapp-1.4.0',
      redis: 'cache-0.9.2',
      storefront: 'NoReleaseData',
    })
    const { storage } = await fetchLatest(realisticFixture.releases.redis, adminApp, id)
    const value = await adminApp.client
      .open('helm.resources', { context: id, storage, reveal: false })
      .until(isDriftLoaded)
    expect(driftStates(value)).toEqual({ Service: 'inSync', StatefulSet: 'unknown' })
  })

  it('lists the releases of many namespaces', async () => {
    const { data, type } = JSON.parse(await kubectl('get secret sh.helm.release.v1.redis.v1 -n shop -o json'))
    const releaseSecrets = realisticFixture.namespaces.slice(0, isSoak ? undefined : 16).flatMap(namespace =>
      ['one', 'two'].map(name => {
        const labels = { owner: 'helm', name, status: 'deployed', version: '1' }
        const metadata = { namespace, name: `sh.helm.release.v1.${name}.v1`, labels }
        return JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata, type, data })
      }),
    )
    await cluster.kubectl(['create', '-f', '-'], { input: releaseSecrets.join('\n') })
    const { revisions } = await adminApp.client
      .open('helm.releases', { context })
      .until(value => isComplete(value) && value.revisions.length > releaseSecrets.length)
    expect(revisions.filter(({ chart }) => chart === 'cache-0.9.2')).toHaveLength(releaseSecrets.length + 1)
  })
})
