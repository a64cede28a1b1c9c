/** Reproduces public incidents. Each must yield one problem with the same root cause as the resource map. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { ClusterProblem, ClusterProblems } from '#shared/ipc/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { hasHelm, runHelm } from '../support/realistic/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { mapOptions, type RunningApp, startGatehouse } from './runningApp.ts'

const runCli = warmCli()
const pollOptions = { timeout: 90_000, interval: 300 }
const casesDir = join(import.meta.dirname, '../cases')
let cluster: Cluster
let app: RunningApp
let context: string
let problemStream: { readonly value: ClusterProblems | null | undefined }

beforeAll(async () => {
  cluster = await startCluster()
  app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  context = (await app.openContext()).id
  problemStream = app.client.open('graph.problems', { context, isBackground: true })
})
afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
})

/** Retries until the output contains `until`. Without `until`, retries until the command succeeds. */
function kubectl(command: string, { input = '', until = '' } = {}): Promise<string> {
  return vi.waitFor(async () => {
    const { code, stdout, stderr } = await cluster.kubectl(command.split(' '), { input })
    if (until === '') expect(code, stderr).toBe(0)
    else expect(stdout + stderr).toContain(until)
    return stdout
  }, pollOptions)
}

async function apply(file: string, edit = (text: string) => text): Promise<void> {
  const { url = '', caBundle = '' } = cluster.webhook.clientConfig('/')
  const text = await readFile(join(casesDir, file), 'utf8')
  await kubectl('apply --validate=false -f -', {
    input: edit(text.replaceAll('@URL@/', url).replaceAll('@CA@', caBundle)),
  })
}

const dryRunPodUntil = (namespace: string, until: string) =>
  kubectl(`run app --image=app:1 --dry-run=server --request-timeout=3s -n ${namespace}`, { until })
const objectsNamed = (...list: string[]) => list.map(name => ({ name }))

/** Waits for exactly one matching problem, and checks that each affected object's map shows the same cause. */
function expectProblem(affected: RegExp, expected: object): Promise<ClusterProblem> {
  return vi.waitFor(async () => {
    const matching = (problemStream.value?.problems ?? []).filter(problem =>
      problem.affected.some(({ kind, namespace, name }) => affected.test(`${kind} ${namespace}/${name}`)),
    )
    expect(matching).toMatchObject([expected])
    const { id, title, code, responsibleObject } = matching[0]!
    for (const ref of matching[0]!.affected.flatMap(object => object.ref ?? [])) {
      const map = app.client.open('graph.map', {
        context,
        scope: { type: 'object', ref, commonKindsOnly: true },
        options: mapOptions,
      })
      const { groups } = await map
        .until(({ complete }) => complete, pollOptions.timeout)
        .finally(() => map.close())
      expect(groups[0]?.nodes.find(node => node.isFocused)?.cause).toMatchObject({
        id,
        title,
        code,
        responsibleObject,
      })
    }
    return matching[0]!
  }, pollOptions)
}

describe.concurrent('incidents', { timeout: 180_000 }, () => {
  it('reports the webhooks that make Pod creation time out', async () => {
    await apply('incidents/slow-webhooks.yaml')
    // Matches both "Timeout" and "timeout".
    await dryRunPodUntil('slowtest', 'imeout')
    await kubectl('create deploy web -n slowtest --image=app:1')
    await expectProblem(/^Deployment slowtest/, {
      chain: objectsNamed('slow-1', 'slow-2'),
      blocksRequests: true,
    })
  })

  it('reports the policy that denies the removal of a finalizer', async () => {
    await apply('incidents/job.yaml')
    await kubectl('get pods -n batch', { until: 'Running' })
    await apply('incidents/job-policy.yaml')
    await dryRunPodUntil('batch', 'require-team')
    await kubectl('delete job export -n batch')
    await expectProblem(/^Pod batch/, {
      code: 'policy',
      responsibleObject: { name: 'require-team' },
      detail: expect.stringContaining('Add a team label.'),
    })
  })

  it('reports an unreachable UPDATE webhook as the cause of a stuck PVC deletion', async () => {
    await apply('incidents/namespace-webhook.yaml', text =>
      text
        .replaceAll('retired', 'claims')
        .replace('delete.', 'update.')
        .replace('configmaps', 'persistentvolumeclaims')
        .replace('DELETE', 'UPDATE'),
    )
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
    await kubectl('create -n claims -f -', {
      input: JSON.stringify({
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'data' },
        spec,
      }),
    })
    await kubectl('label pvc data a=b -n claims --dry-run=server', { until: 'failed calling' })
    await kubectl('delete pvc data -n claims --wait=false')
    await expectProblem(/^PersistentVolumeClaim claims/, {
      chain: objectsNamed('claims-operator', 'operator'),
    })
  })

  it('reports an unreachable DELETE webhook as the cause of a stuck namespace deletion', async () => {
    await apply('incidents/namespace-webhook.yaml')
    await kubectl('delete cm settings -n retired --dry-run=server', { until: 'failed calling' })
    await kubectl('delete ns retired --wait=false')
    await expectProblem(/^Namespace \/retired/, {
      title: 'ConfigMap deletions are blocked in retired',
      chain: objectsNamed('retired-operator', 'operator', 'retired'),
      evidence: expect.arrayContaining([
        expect.objectContaining({ text: expect.stringContaining('Failed to delete all resource types') }),
      ]),
    })
  })

  it.each([
    ['mutating-policy.yaml', 'maptest', objectsNamed('add-proxy')],
    ['two-injectors.yaml', 'mesh', objectsNamed('injector', 'injector-old')],
  ])('reports the mutations that make Pods invalid: %s', async (file, namespace, chain) => {
    const patch = [{ op: 'add', path: '/spec/containers/-', value: { name: 'proxy', image: 'proxy:1' } }]
    await cluster.webhook.setResponse('/add', { allowed: true, patch })
    await apply(`incidents/${file}`)
    await dryRunPodUntil(namespace, 'Duplicate value')
    await kubectl(`create deploy web -n ${namespace} --image=example.test/app:1`)
    await expectProblem(new RegExp(`^Deployment ${namespace}`), {
      chain,
      detail: expect.stringContaining('Duplicate value'),
    })
  })

  it.skipIf(!hasHelm)(
    'reports the policy that failed a Helm upgrade in both the problem list and the map',
    async () => {
      const chart = join(casesDir, 'window/failed-release')
      await apply('window/policy-parameter.yaml')
      await kubectl('create deploy big --image=a --replicas=5 --dry-run=server', {
        until: 'failed expression',
      })
      await runHelm(cluster, ['install', 'web', chart])
      await expect(runHelm(cluster, ['upgrade', 'web', chart, '--set', 'replicas=5'])).rejects.toThrow(
        'replica-limit',
      )
      const { id } = await expectProblem(/^HelmRelease default/, {
        code: 'releaseFailed',
        responsibleObject: { name: 'replica-limit' },
        blocksRequests: false,
      })
      const scope = { type: 'namespace', namespace: 'default' } as const
      const map = app.client.open('graph.map', {
        context,
        scope,
        options: { ...mapOptions, find: 'web' },
      })
      const { groups } = await map.until(({ complete }) => complete, pollOptions.timeout)
      expect(groups).toMatchObject([{ title: 'web', state: 'degraded' }])
      expect(groups[0]?.nodes.find(({ kind }) => kind === 'HelmRelease')?.cause?.id).toBe(id)
      map.close()
    },
  )
})

async function runCliJson(command: string) {
  const { code, stdout } = await runCli(
    [...command.split(' '), '-o=json', '--kubeconfig', cluster.kubeconfig],
    { home: cluster.dir },
  )
  return { code, ...JSON.parse(stdout) }
}

it('shows all dependents of a built-in object in `gatehouse tree`', async () => {
  const uid = await kubectl('get node node-1 -o jsonpath={.metadata.uid}')
  await apply('incidents/owned.yaml', text => text.replace('@UID@', uid))
  const { nodes } = await runCliJson('tree node/node-1')
  expect(nodes.map(({ object }: { object: { name: string } }) => object.name)).toContain('node-notes')
})

it('filters `gatehouse problems` by namespace', async () => {
  // Delete these webhooks first: the CLI cannot tell when they failed and would report an incomplete result.
  await kubectl('delete mutatingwebhookconfigurations slow-1 slow-2')
  expect(await runCliJson('problems -n retired')).toMatchObject({
    code: 1,
    version: 1,
    incomplete: [],
    problems: [
      {
        cause: { apiVersion: 'v1', kind: 'Service', namespace: 'retired', name: 'operator' },
        blocksRequests: true,
      },
    ],
  })
  expect(await runCliJson('problems -n kube-public')).toMatchObject({ code: 0, problems: [] })
})

// Runs last, because a broken conversion also stalls garbage collection and namespace deletion.
it('reports the CRD and the Service of a missing conversion webhook', { timeout: 120_000 }, async () => {
  for (const file of ['conversion-1', 'pool', 'conversion-2']) await apply(`incidents/${file}.yaml`)
  await apply('window/crd-conversion-missing.yaml')
  await expectProblem(/\/pools\./, {
    code: 'conversion',
    chain: objectsNamed('pools.example.test', 'converter'),
  })
  await expectProblem(/\/widgets\./, {
    blocksRequests: true,
    chain: objectsNamed('widgets.example.com', 'absent'),
  })
})
