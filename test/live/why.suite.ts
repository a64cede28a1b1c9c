/**
 * Reproduces public incidents to check that `gatehouse why` finds the cause of an error, and that
 * `gatehouse trace` agrees with the API server.
 */
import { cp, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import type { HelmResources, HelmRevision } from '#shared/ipc/index.ts'
import { runHelm } from '../support/realistic/index.ts'
import { isSoak } from '../support/soak.ts'
import { warmCli } from '../support/warmCli.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

const runCli = warmCli()
const pollOptions = { timeout: 40_000, interval: 200 }
const casesFolder = join(import.meta.dirname, '../cases')
let app: RunningApp
let context: string

beforeAll(async () => {
  app = await startGatehouse({ kubeconfig: sharedCluster().kubeconfig })
  context = (await app.openContext()).id
})
afterAll(() => app?.stop())

const getHomeDir = (): string => join(dirname(sharedCluster().kubeconfig), 'why')
const kubectl = (command: string, input = '') => sharedCluster().kubectl(command.split(' '), { input })
const apply = async (text: string): Promise<void> =>
  expect(await kubectl('apply -f -', text)).toMatchObject({ code: 0 })
const waitForError = (command: string, expected: string, input = ''): Promise<string> =>
  vi.waitFor(async () => {
    const { stderr } = await kubectl(command, input)
    expect(stderr).toContain(expected)
    return stderr
  }, pollOptions)

async function readIncident(file: string): Promise<string> {
  const { url = '', caBundle = '' } = sharedCluster().webhook.clientConfig('/')
  const text = await readFile(join(casesFolder, 'incidents', file), 'utf8')
  return text.replaceAll('@URL@/', url).replaceAll('@CA@', caBundle)
}

async function runJsonCommand(command: string, input: string) {
  const args = [...command.split(' '), '-o=json', `--kubeconfig=${sharedCluster().kubeconfig}`]
  const { code, stdout, stderr } = await runCli(args, { home: getHomeDir(), input })
  expect(stdout, stderr).not.toBe('')
  return { code, ...JSON.parse(stdout) }
}

async function expectCauses(error: string, kind: string, ...names: readonly string[]): Promise<void> {
  expect(await runJsonCommand('why', error), error).toMatchObject({
    code: 0,
    incomplete: [],
    causes: names.map(name => ({ object: { kind, name } })),
  })
}

it('reports the webhooks that made a valid Pod invalid', async () => {
  const patch = [{ op: 'add', path: '/spec/containers/-', value: { name: 'proxy', image: 'proxy:1' } }]
  await sharedCluster().webhook.setResponse('/add', { allowed: true, patch })
  await apply(await readIncident('two-injectors.yaml'))
  const pod = await readIncident('pod.yaml')
  await waitForError('create -n mesh --dry-run=server -f -', 'Duplicate value', pod)
  const deployment = (await kubectl('create deployment web --image=app:1 --dry-run=client -o=json')).stdout
  for (const manifest of [pod, deployment]) {
    const trace = await runJsonCommand('trace -n mesh --dry-run -f -', manifest)
    const steps: readonly TraceStep[] = (trace.pods ?? trace).steps
    const deniedIndex = steps.findIndex(({ outcome }) => outcome === 'denied')
    expect(steps[deniedIndex]?.reason).toContain('sidecar.example.test or namespace.sidecar.example.test')
    expect(
      steps.slice(0, deniedIndex).filter(step => step.webhook && step.outcome === 'passed'),
    ).toHaveLength(2)
  }
})

it.each([
  ['empty input', '', 2, 'No error was given'],
  ['oversized input', 'x'.repeat(70_000), 2, 'longer than'],
  ['other text', 'pod/a created', 3, 'not recognized'],
  ['a missing webhook', 'admission webhook "gone" denied the request', 3, 'was not found'],
])('reports no cause for %s', async (_, input, code, message) => {
  const result = await runCli(['why', `--kubeconfig=${sharedCluster().kubeconfig}`], {
    home: getHomeDir(),
    input,
  })
  expect(result).toMatchObject({ code, stderr: expect.stringContaining(message) })
})

it('finds the slow webhooks for a timeout', async () => {
  await apply(await readIncident('slow-webhooks.yaml'))
  const error = (await readIncident('pasted-errors.txt')).trim().split('\n').at(-1) ?? ''
  await expectCauses(error, 'MutatingWebhookConfiguration', 'slow-1', 'slow-2')
})

// The API server responds after 34 seconds.
it.runIf(isSoak)('keeps the trace when a dry run times out', { timeout: 120_000 }, async () => {
  const trace = await runJsonCommand('trace -n slowtest --dry-run -f -', await readIncident('pod.yaml'))
  expect(trace).toMatchObject({ code: 1, status: { code: 504 } })
  expect(trace.steps.at(-1).reason).toMatch(/slow1\.example\.test.*slow2\.example\.test/)
})

it('finds the CRD for a storedVersions error', async () => {
  for (const file of ['crd-1.yaml', 'crd-2.yaml']) await apply(await readIncident(file))
  const error = await waitForError('apply -f -', 'storedVersions', await readIncident('crd-3.yaml'))
  await expectCauses(error, 'CustomResourceDefinition', 'gadgets.example.test')
})

describe('a Helm release', () => {
  const release = { namespace: 'rel', name: 'probe' }
  const chart = join(casesFolder, 'engines/helm/chart')
  /** Runs `helm upgrade`. Resolves to its error output, or to an empty string on success. */
  const upgrade = (path = chart): Promise<string> =>
    runHelm(sharedCluster(), [
      'upgrade',
      '-i',
      'probe',
      path,
      '-n=rel',
      '--create-namespace',
      '--no-hooks',
    ]).then(
      () => '',
      (error: { readonly stderr: string }) => error.stderr,
    )
  const releaseSecretRef = (revision: number) => ({
    resource: { group: '', version: 'v1', resource: 'secrets' },
    namespace: 'rel',
    name: `sh.helm.release.v1.probe.v${revision}`,
  })
  async function fetchLatestRevision(): Promise<HelmRevision | undefined> {
    const stream = app.client.open('helm.history', { context, ...release })
    const { revisions } = await stream.until(value => value.revisions[0]?.isLoaded === true)
    stream.close()
    return revisions[0]
  }
  /** Rewrites revision 2 to simulate an interrupted upgrade or a release with outdated APIs. */
  async function rewriteRevision(status: string, ageMinutes: number, manifest = ''): Promise<void> {
    const secret = JSON.parse((await kubectl(`get secret -n rel ${releaseSecretRef(2).name} -o=json`)).stdout)
    const storedRelease = JSON.parse(gunzipSync(Buffer.from(atob(secret.data.release), 'base64')).toString())
    const info = { ...storedRelease.info, status, last_deployed: new Date(Date.now() - ageMinutes * 60_000) }
    secret.data.release = btoa(
      gzipSync(JSON.stringify({ ...storedRelease, info, manifest })).toString('base64'),
    )
    secret.metadata.labels.status = status
    expect((await kubectl('replace -f -', JSON.stringify(secret))).stderr).toBe('')
  }

  it('reports drift only after its NetworkPolicies are modified', async () => {
    expect(await upgrade()).toBe('')
    const stream = app.client.open('helm.resources', { context, storage: releaseSecretRef(1), reveal: false })
    const driftedNames = ({ resources }: HelmResources) =>
      resources.filter(({ drift }) => drift.state !== 'inSync').map(({ name }) => name)
    const first = await stream.until(
      value => !value.isLoading && value.resources.every(({ drift }) => drift.state !== 'loading'),
    )
    expect(driftedNames(first)).toEqual([])
    await kubectl(
      'patch -n rel netpol same-namespace --type=merge -p={"spec":{"ingress":[{"from":[{"namespaceSelector":{}}]}]}}',
    )
    await kubectl('patch -n rel netpol deny-all --type=merge -p={"spec":{"ingress":[{}]}}')
    expect(driftedNames(await stream.until(value => driftedNames(value).length === 2))).toEqual([
      'same-namespace',
      'deny-all',
    ])
    stream.close()
  })

  it('shows an object with resource-policy keep as kept', async () => {
    const emptyChart = join(getHomeDir(), 'chart')
    await cp(chart, emptyChart, { recursive: true })
    await writeFile(join(emptyChart, 'templates/all.yaml'), '')
    expect(await upgrade(emptyChart)).toBe('')
    const { changes } = await app.client.call('helm.diff', {
      context,
      before: releaseSecretRef(1),
      after: releaseSecretRef(2),
      reveal: false,
    })
    expect(changes.filter(({ change }) => change === 'kept')).toMatchObject([
      { title: 'PersistentVolumeClaim data' },
    ])
    expect(await kubectl('get pvc data -n rel -o=jsonpath={.metadata.deletionTimestamp}')).toMatchObject({
      code: 0,
      stdout: '',
    })
  })

  it('blocks upgrades while it is pending, and is reported as failed after ten minutes', async () => {
    await rewriteRevision('pending-upgrade', 1)
    await expect.poll(fetchLatestRevision, pollOptions).toMatchObject({
      failure: null,
      upgradeBlocker: expect.stringMatching(
        /helm --kube-context \S+ --kubeconfig \S+ rollback probe 1 -n rel$/,
      ),
    })
    await expectCauses(await upgrade(), 'HelmRelease', 'probe')
    await rewriteRevision('pending-upgrade', 13)
    await expect.poll(fetchLatestRevision, pollOptions).toMatchObject({ failure: { code: 'releasePending' } })
  })

  it('blocks upgrades while its manifest uses a removed API', async () => {
    await rewriteRevision(
      'deployed',
      1,
      'apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: {name: old}\n',
    )
    await expect
      .poll(fetchLatestRevision, pollOptions)
      .toMatchObject({ upgradeBlocker: expect.stringContaining('policy/v1beta1 PodDisruptionBudget') })
    await expectCauses(await upgrade(), 'HelmRelease', 'probe')
  })

  it('is identified from the error message of a failed upgrade', async () => {
    await rewriteRevision('deployed', 1)
    await writeFile(
      join(getHomeDir(), 'chart/templates/all.yaml'),
      'apiVersion: v1\nkind: Service\nmetadata: {name: no-ports}\n',
    )
    await expectCauses(await upgrade(join(getHomeDir(), 'chart')), 'HelmRelease', 'probe')
    await expect
      .poll(fetchLatestRevision, pollOptions)
      .toMatchObject({ failure: { code: 'releaseFailed' }, upgradeBlocker: '' })
  })
})

describe('a conversion webhook without a Service', () => {
  let poolYaml: string
  let error: string
  beforeAll(async () => {
    await apply(await readIncident('conversion-1.yaml'))
    await vi.waitFor(async () => apply(await readIncident('pool.yaml')), pollOptions)
    await apply(await readIncident('conversion-2.yaml'))
    poolYaml = (await readIncident('pool.yaml')).replace('name: a', 'name: b')
    error = await waitForError('create --dry-run=server -f -', 'conversion webhook', poolYaml)
  })

  it('is identified from the error message, with the missing Service as the root cause', async () => {
    expect(await runJsonCommand('why', error)).toMatchObject({
      code: 0,
      causes: [
        {
          object: { apiVersion: 'apiextensions.k8s.io/v1', name: 'pools.example.test' },
          problems: [{ cause: { kind: 'Service', name: 'converter' } }],
        },
      ],
    })
  })

  it('denies only a request that needs conversion', async () => {
    const predicted = await runJsonCommand('trace -f -', poolYaml)
    expect(predicted.verdict).toBe('denied')
    expect(error).toContain(predicted.status.message)
    expect((await runJsonCommand('trace --dry-run -f -', poolYaml)).check).toMatchObject({
      code: 500,
      differences: [],
    })
    const storageVersionYaml = poolYaml.replace('v1beta1', 'v1')
    expect((await runJsonCommand('trace -f -', storageVersionYaml)).verdict).toBe('allowed')
    expect((await kubectl('create --dry-run=server -f -', storageVersionYaml)).code).toBe(0)
  })

  it('makes the kind unreadable, and is not reported as throttling', async () => {
    const ref = {
      resource: { group: 'example.test', version: 'v1', resource: 'pools' },
      namespace: 'pools',
      name: 'a',
    }
    const options = {
      groupBy: 'application' as const,
      expanded: [],
      collapsed: [],
      find: '',
      problemsOnly: false,
      group: '',
    }
    const stream = app.client.open('graph.map', {
      context,
      scope: { type: 'object', ref, isFlat: true },
      options,
    })
    const map = await stream.until(
      ({ complete, unreadable }) =>
        complete && unreadable.some(entry => entry.error.message.includes('service "converter" not found')),
    )
    stream.close()
    expect(map.staleSince).toBeNull()
    const [session] = await app.client.open('contexts.sessions', {}).until(() => true)
    expect(session?.degradation ?? null).toBeNull()
  })
})

it('finds the APIService for a discovery error', async () => {
  const name = 'v1.down.example.test'
  const service = { namespace: 'default', name: 'down' }
  const spec = {
    group: 'down.example.test',
    version: 'v1',
    groupPriorityMinimum: 1,
    versionPriority: 1,
    service,
  }
  await apply(
    JSON.stringify({ apiVersion: 'apiregistration.k8s.io/v1', kind: 'APIService', metadata: { name }, spec }),
  )
  const error = 'unable to retrieve the complete list of server APIs: down.example.test/v1: stale'
  await expectCauses(error, 'APIService', name)
  // The namespace controller takes about 25 seconds to report the real error.
  if (!isSoak) return
  await kubectl('delete namespace slowtest --wait=false')
  const query =
    'get namespace slowtest -o=jsonpath={.status.conditions[?(@.reason=="DiscoveryFailed")].message}'
  await expectCauses(
    await vi.waitUntil(async () => (await kubectl(query)).stdout, pollOptions),
    'APIService',
    name,
  )
})
