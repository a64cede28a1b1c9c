import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { runCli } from '../support/cli.ts'
import { minimalCrd } from '../support/minimalCrd.ts'
import { hasHelm, runHelm } from '../support/realistic/index.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let app: RunningApp
let context: string
let home: string

async function kubectl(command: string, ...objects: readonly object[]): Promise<string> {
  const input = objects.map(object => JSON.stringify(object)).join('\n')
  const { code, stdout, stderr } = await sharedCluster().kubectl(command.split(' '), { input })
  expect(code, stderr).toBe(0)
  return stdout
}

const applyCommand = 'apply --server-side --force-conflicts --validate=false -f -'

async function applyCrd(crd: object): Promise<void> {
  await kubectl(applyCommand, crd)
  await kubectl('wait --for=condition=Established -f -', crd)
}

async function findInSnapshot(name: string, query: string): Promise<readonly string[]> {
  const file = join(home, `${name}.json`)
  await writeFile(file, await kubectl(`get ${query} --show-managed-fields -o json`))
  const { stdout } = await runCli(['findings', '--snapshot', file, '-o', 'json'], { home })
  return JSON.parse(stdout).findings.map(({ id }: { id: string }) => id)
}

beforeAll(async () => {
  const { kubeconfig } = sharedCluster()
  home = dirname(kubeconfig)
  app = await startGatehouse({ kubeconfig })
  context = (await app.openContext()).id
})
afterAll(() => app?.stop())

it.concurrent('counts objects without reading a deprecated storage version', async () => {
  const group = 'counted.example.com'
  const crd = JSON.stringify(minimalCrd(group, ['a'], ['v1', 'v1beta1']))
  await applyCrd(JSON.parse(crd.replace('"storage":true', '$&,"deprecated":true')))
  await kubectl(
    applyCommand,
    ...[...'abc'].map(name => ({ apiVersion: `${group}/v1`, kind: 'Widget', metadata: { name } })),
  )
  const scan = app.client.open('apis.scan', { context, withCounts: true })
  await scan.until(({ usage }) => usage.some(({ name, count }) => name.endsWith(group) && count === 3))
  const list = app.client.open('apis.list', { context })
  await list.until(({ entries }) =>
    entries.some(({ type, ref }) => type === 'APIService' && ref.name === 'v1.apps'),
  )
  expect(await kubectl('get --raw /metrics')).not.toContain(`requested_deprecated_apis{group="${group}"`)
})

it.concurrent('reports what a removed version leaves behind', async () => {
  const group = 'stale.example.com'
  const name = `widgets.${group}`
  const rule = { apiGroups: [group], apiVersions: ['v1beta1'], resources: ['widgets'], operations: ['*'] }
  const policy = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name },
    spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'has(object.spec)' }] },
  }
  await applyCrd(minimalCrd(group, ['a'], ['v1beta1', 'v1']))
  await kubectl(applyCommand, policy, {
    apiVersion: `${group}/v1beta1`,
    kind: 'Widget',
    metadata: { name: 'a' },
    spec: { a: 'b' },
  })
  const background = app.client.open('admission.findings', { context })
  const waitForOnly = (expected: string) =>
    background.until(
      ({ findings }) =>
        findings
          .filter(({ objects }) =>
            objects.some(({ kind, ref }) => kind === 'CustomResourceDefinition' && ref.name === name),
          )
          .map(({ id }) => id)
          .join() === expected,
    )
  const setStored = (...storedVersions: string[]) =>
    kubectl(
      `patch crd ${name} --subresource=status --type=merge -p ${JSON.stringify({ status: { storedVersions } })}`,
    )
  await setStored('v1beta1', 'v1')
  await waitForOnly('crd-stored-versions-stale')
  await setStored('v1')
  await applyCrd(minimalCrd(group, ['a']))
  await waitForOnly('rules-version-missing')
  const scan = app.client.open('apis.scan', { context, withCounts: false })
  const waitForStale = (versions: string) =>
    scan.until(({ usage }) => usage.find(item => item.name === name)?.staleVersions.join() === versions)
  await waitForStale('v1beta1')
  expect(await findInSnapshot(group, `crd/${name} ${name}/a validatingadmissionpolicy/${name}`)).toEqual(
    expect.arrayContaining(['crd-managed-fields-stale', 'rules-version-missing']),
  )
  await kubectl(`patch ${name} a --type=merge -p {"metadata":{"managedFields":[{}]}}`)
  await waitForStale('')
  await kubectl('delete -f -', policy)
})

it.skipIf(!hasHelm).concurrent('reports a CRD that helm upgrade skipped, until it is applied', async () => {
  const group = 'chart.example.com'
  const name = `widgets.${group}`
  const chart = join(home, 'widgets-chart')
  await mkdir(join(chart, 'crds'), { recursive: true })
  const deploy = async (version: string, fields: readonly string[]): Promise<void> => {
    await writeFile(join(chart, 'Chart.yaml'), JSON.stringify({ apiVersion: 'v2', name: 'widgets', version }))
    await writeFile(join(chart, 'crds/widgets.yaml'), JSON.stringify(minimalCrd(group, fields)))
    await runHelm(sharedCluster(), ['upgrade', '--install', 'widgets', chart, '-n', 'default'])
  }
  const scan = app.client.open('apis.scan', { context, withCounts: false })
  const waitFor = (state: string) => scan.until(({ chartCrds }) => chartCrds[0]?.installed === state)
  await deploy('1.0.0', ['a'])
  await waitFor('same')
  await deploy('2.0.0', ['b'])
  const { chartCrds } = await waitFor('older')
  expect(await findInSnapshot(group, 'crds,secrets -n default')).toContain('crd-outdated')
  for (const { storage } of chartCrds) {
    const input = await app.client.call('helm.crd', { context, storage, name })
    await sharedCluster().kubectl(applyCommand.split(' '), { input })
  }
  await waitFor('same')
  await runHelm(sharedCluster(), ['rollback', 'widgets', '-n', 'default'])
  expect((await waitFor('newer')).findings.map(({ id }) => id)).not.toContain('crd-outdated')
})
