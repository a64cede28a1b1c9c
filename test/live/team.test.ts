/** The CLI and the engine for a developer with `edit` in two namespaces. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { type Cluster, startCluster, startProxy } from '../cluster/harness/index.ts'
import { installTeam } from '../support/team.ts'
import { warmCli } from '../support/warmCli.ts'
import { startGatehouse } from './runningApp.ts'

const runCli = warmCli()
let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster()
  await installTeam(cluster)
})
afterAll(() => cluster?.stop())

function gatehouse(command: string, input = ''): ReturnType<typeof runCli> {
  const args = [...command.split(' '), '--kubeconfig', cluster.userKubeconfig('team')]
  return runCli(args, { home: cluster.dir, input })
}

async function kubectl(command: string): Promise<string> {
  const { code, stdout, stderr } = await cluster.kubectl(command.split(' '))
  expect(code, stderr).toBe(0)
  return stdout
}

/** The manifest of a Deployment without server-set fields, after replacing some of its text. */
async function editDeployment(namespace: string, name: string, from = '', to = ''): Promise<string> {
  const { apiVersion, kind, spec } = JSON.parse(
    await kubectl(`get deployment ${name} -n ${namespace} -o json`),
  )
  const metadata = { name, namespace, labels: { edited: 'yes' } }
  return JSON.stringify({ apiVersion, kind, metadata, spec }).replace(from, to)
}

it('remembers the namespaces of problems, and folds the missing permissions into one line', async () => {
  expect(await gatehouse('problems')).toMatchObject({
    code: 3,
    stdout: expect.stringMatching(/^No namespace was checked/),
    stderr: expect.stringContaining('Pass -n with a namespace'),
  })
  const { code, stdout, stderr } = await gatehouse('problems -n payments')
  expect([code, stdout]).toEqual([1, expect.stringContaining('Deployment payments/invoices')])
  expect(stderr).toMatch(
    /^incomplete: Some reads are forbidden\. Ask .* nodes.* validatingadmissionpolicies.*\n$/,
  )
  expect(stderr).not.toMatch(/pods|secrets|deployments/)
  expect(await gatehouse('problems')).toMatchObject({
    stdout: expect.stringContaining('Deployment payments/invoices'),
    stderr: expect.stringContaining('Checked Pods in payments.'),
  })
  expect((await gatehouse('problems')).stderr).not.toMatch(/secrets|is forbidden: User/)
})

it('reports a namespace whose Pods fail to load, although those of another namespace load', async () => {
  await using proxy = await startProxy(cluster)
  const run = (namespace: string) =>
    runCli(['problems', '-n', namespace, '--kubeconfig', proxy.userKubeconfig('team')], { home: cluster.dir })
  await run('shop')
  // The request that checks for access, with a limit of 1, still succeeds.
  const path = String.raw`/namespaces/payments/pods\?.*(watch|limit=\d\d)`
  await proxy.addFault({ action: 'status', status: 500, match: { path } })
  const { stderr } = await run('payments')
  expect(stderr).toContain('incomplete: Pod: Internal Server Error')
})

it('completes the plan of a change only if unreadable objects cannot affect it', async () => {
  const plan = async (manifest: string): Promise<unknown> =>
    (await gatehouse('plan --force-conflicts -f -', manifest)).code
  expect(await plan(await editDeployment('shop', 'storefront'))).toBe(0)
  expect(await plan(await editDeployment('shop', 'storefront', ':1.0', ':1.1'))).toBe(3)
  // An unreadable policy denies these Pods, and could read this Secret or ConfigMap.
  expect(await plan('{apiVersion: v1, kind: Secret, metadata: {name: new, namespace: shop}}')).toBe(3)
  expect(await plan(await editDeployment('shop', 'storefront', ':1.0', ':latest'))).toBe(1)
  expect(await plan('{apiVersion: v1, kind: ConfigMap, metadata: {name: new, namespace: shop}}')).toBe(3)
})

it('sends the Pod of a dry run as the user, stores nothing, and explains its denial', async () => {
  const listPods = (): Promise<string> => kubectl('get pods -n shop -o name')
  const before = await listPods()
  const tracePod = async (tag: string) => {
    const manifest = await editDeployment('shop', 'storefront', ':1.0', tag)
    return JSON.parse((await gatehouse('trace --operation update --dry-run -o json -f -', manifest)).stdout)
      .pods
  }
  const allowed = await tracePod(':1.1')
  expect(allowed.podDryRun).toMatchObject({ sender: 'team', status: null })
  expect(allowed.verdict).toMatch(/^(unknown|incomplete)$/)
  const denied = await tracePod(':latest')
  expect(denied).toMatchObject({ verdict: 'denied', podDryRun: { sender: 'team', status: { code: 422 } } })
  const manifest = await editDeployment('shop', 'storefront', ':1.0', ':latest')
  const traceAsText = async (flags: string) =>
    (await gatehouse(`trace --operation update ${flags}`, manifest)).stdout
  expect(await traceAsText('-f -')).toContain('Pass --dry-run')
  expect(await traceAsText('--dry-run -f -')).not.toContain('Pass --dry-run')
  expect(await listPods()).toBe(before)
  const { stdout, stderr } = await gatehouse('why', denied.status.message)
  expect(stdout).toMatch(
    /^ValidatingAdmissionPolicy pinned-images, binding .*\n {2}Images must not use the latest tag\.\n/,
  )
  expect(stderr).toContain('permission to list validatingadmissionpolicies')
  expect((await gatehouse('why -n shop', denied.status.message)).stdout).toMatch(
    /Request: pods \S+ in namespace shop, context \S/,
  )
})

it('reads the labels of a Namespace with get', async () => {
  const { stdout } = await gatehouse(
    'trace --operation update -o json -f -',
    await editDeployment('payments', 'invoices'),
  )
  expect(JSON.parse(stdout).pods.steps).toContainEqual(
    expect.objectContaining({ kind: 'PodSecurity', outcome: 'denied' }),
  )
})

it('suggests only namespaces in which the user can list Pods', async () => {
  await kubectl('create namespace team')
  await kubectl('create rolebinding own -n team --clusterrole=view --user=team')
  await kubectl(
    'create clusterrole named --verb=get --resource=namespaces --resource-name=shop --resource-name=other-team',
  )
  await kubectl('create clusterrolebinding named --clusterrole=named --user=team')
  const app = await startGatehouse({ kubeconfig: cluster.userKubeconfig('team') })
  onTestFinished(() => app.stop())
  const { id: context } = await app.openContext()
  const stream = app.client.open('resources.namespaces', { context, candidates: ['payments', 'kube-system'] })
  expect((await stream.until(({ error }) => error !== undefined)).names).toEqual(['payments', 'shop', 'team'])
  stream.close()
})
