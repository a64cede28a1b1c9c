/** Replays public outages whose diagnosis depends on how the API server and its controllers behave. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { retry } from '../support/platform/api.ts'
import { patchResponse } from '../support/platform/backends.ts'
import { type Platform, startWithBackends } from '../support/platform/index.ts'
import { deployment } from '../support/platform/objects.ts'
import { warmCli } from '../support/warmCli.ts'
import { startGatehouse } from './runningApp.ts'

const runCli = warmCli()
let platform: Platform

const read = (file: string): string =>
  readFileSync(join(import.meta.dirname, '../cases/outages', file), 'utf8').replaceAll(
    '@CA@',
    btoa(platform.backends.tls.cert),
  )
const eventually = <Result>(attempt: () => Promise<Result>) => retry(attempt, 60_000)

/** Repeats the command until it succeeds, or until its output contains `expected`. */
const kubectl = (command: string, input = '', expected = ''): Promise<string> =>
  eventually(async () => {
    const { code, stdout, stderr } = await platform.cluster.kubectl(command.split(' '), { input })
    if (expected === '') expect(code, stderr).toBe(0)
    expect(stdout + stderr).toContain(expected)
    return stdout + stderr
  })
const apply = (...files: string[]) => kubectl('apply -f -', files.map(read).join('\n---\n'))
const remove = (...files: string[]) => kubectl('delete -f -', files.map(read).join('\n---\n'))

const expectOutput = (command: string, pattern: RegExp, input = ''): Promise<void> =>
  eventually(async () => {
    const { kubeconfig, dir } = platform.cluster
    const { stdout, stderr } = await runCli([...command.split(' '), `--kubeconfig=${kubeconfig}`], {
      home: join(dir, 'home'),
      input,
    })
    expect(stdout, stderr).toMatch(pattern)
  })

async function watchProblems() {
  const app = await startGatehouse({ kubeconfig: platform.cluster.kubeconfig })
  onTestFinished(() => app.stop())
  const context = (await app.openContext()).id
  const stream = app.client.open('graph.problems', { context, isBackground: false })
  await stream.until(({ complete }) => complete)
  const find = async (code: string) =>
    (await stream.until(({ problems }) => problems.some(item => item.code === code))).problems.find(
      item => item.code === code,
    )
  return { app, context, find }
}

beforeAll(async () => {
  platform = await startWithBackends({ nodes: 1 }, ['hook.hooks.svc'], async started => started)
  const { webhooks } = platform.backends
  webhooks.set('/init', () =>
    patchResponse([{ op: 'add', path: '/spec/containers/-', value: { name: 'mesh-init', image: 'mesh:1' } }]),
  )
  webhooks.set('/pin', () =>
    patchResponse([{ op: 'replace', path: '/spec/template/spec/containers/0/image', value: 'web:pinned' }]),
  )
  await apply('base.yaml', 'operator.yaml', 'tenant.yaml')
  // A deletion is reported after 15 seconds, which pass during the first tests.
  await kubectl(
    'delete --wait=false -n lb-system deployment/balancer-operator namespace/retired crd/balancers.lb.example.test',
  )
  await kubectl('delete --wait=false -n tenant helmrelease/blog')
  await kubectl('wait deployment --all -A --for=condition=Available')
})
afterAll(() => platform?.stop())

it('names the injector of a container that a quota or validation rejects', async () => {
  await apply('injector.yaml', 'quota.yaml')
  await kubectl('run probe -n shop --image=a --dry-run=server', '', 'mesh-init')
  await kubectl('set image -n shop deployment/web app=example.test/web:2')
  const error = await kubectl('get replicasets -n shop -o=jsonpath={..message}', '', 'mesh-init')
  const chain = /MutatingWebhookConfiguration mesh-injector → ResourceQuota shop\/compute/
  await expectOutput('why', chain, error)
  await expectOutput('tree deployment/web -n shop', /no container mesh-init, which webhook mesh-injector/)
  const manifest = JSON.stringify(
    deployment('shop/new', { resources: { limits: { cpu: '1', memory: '1Mi' } } }),
  )
  await expectOutput('trace --dry-run -f -', /mesh-injector.example.test may have added/, manifest)
  const invalid = await kubectl('run mesh-init -n shop --image=a --dry-run=server', '', 'Duplicate value')
  await expectOutput('why -n shop', /Webhook mesh-injector/, invalid)
  await expectOutput('why -n hooks', /^Validation rejected spec.containers\[1\].name/, invalid)
  await remove('injector.yaml', 'quota.yaml')
  await kubectl('rollout undo -n shop deployment/web')
})

it('reports a stale parameter cache, and field managers that overwrite each other', async () => {
  const create = 'create deployment new -n shop --image=a --dry-run=server'
  await apply('parameter.yaml')
  await kubectl(`${create} --replicas=9`, '', 'too many replicas')
  await expectOutput(
    'plan --delete validatingadmissionpolicybinding/replica-limit',
    /stops watching this kind/,
  )
  await remove('parameter.yaml')
  await kubectl(`${create} --replicas=9`)
  await apply('parameter.yaml')
  const cacheDelay = sleep(5000)
  const error = await kubectl(create, '', 'no params found')
  const text = JSON.stringify(deployment('shop/new'))
  await expectOutput('why', /ConfigMap default\/limits, which exists.*stale.*restart/, error)
  await expectOutput('trace --dry-run -f -', /cache is stale/, text)
  const { app, context, find } = await watchProblems()
  for (let index = 1; index <= 10; index++)
    await platform.api.send(
      'PATCH',
      `/apis/apps/v1/namespaces/hooks/deployments/hook?fieldManager=tool-${index % 2}`,
      [{ op: 'add', path: '/spec/revisionHistoryLimit', value: index }],
    )
  expect((await find('churn'))?.detail).toMatch(
    /tool-0.*tool-1 overwrite each other’s spec.revisionHistoryLimit/,
  )
  await cacheDelay
  const resource = { group: 'apps', version: 'v1', resource: 'deployments' }
  await app.client.call('admission.dryRun', {
    context,
    query: {
      resource,
      namespace: 'shop',
      name: 'new',
      operation: 'CREATE',
      subresource: '',
      object: { type: 'text', text },
      user: null,
      assumeWebhooks: 'allow',
    },
  })
  expect(await find('staleParameter')).toMatchObject({
    blocksRequests: true,
    namespaces: expect.arrayContaining(['shop']),
  })
  await remove('parameter.yaml')
})

it('leads from a terminating CRD or namespace to the finalizer and its operator', async () => {
  const manifest = '{"apiVersion":"lb.example.test/v1","kind":"Balancer","metadata":{"name":"new"}}'
  const error = await kubectl('create -f -', manifest, 'is terminating')
  await expectOutput('trace -f -', new RegExp(error.slice(error.indexOf('balancers.')).trim()), manifest)
  const cause =
    /Balancer edge waits for finalizer lb.example.test\/cleanup.*operator of Balancer may be gone/s
  await expectOutput('why', cause, error)
  await expectOutput('tree crd/balancers.lb.example.test', cause)
  await expectOutput('why', cause, read('errors.txt').split('\n')[6])
  await expectOutput('tree helmrelease/blog -n tenant', /ServiceAccount tenant\/deployer cannot list secrets/)
})

it('names the webhook that makes a Deployment create ReplicaSets endlessly', async () => {
  await kubectl('apply -f -', read('pin-digest.yaml').replace('[pods]', '[podtemplates]'))
  await kubectl('label namespace shop verify=on')
  await kubectl('create deployment new -n shop --image=a --dry-run=server -o=yaml', '', 'web:pinned')
  await kubectl('scale -n shop deployment/web --replicas=3')
  await expectOutput(
    'why',
    /web keeps creating ReplicaSets {2}\[churn\]\n.*webhook pin-digest/,
    read('errors.txt').split('\n')[1],
  )
  await kubectl('scale -n shop deployment/web --replicas=0')
  await kubectl('rollout pause -n shop deployment/web')
  await apply('out-of-sync.yaml')
  await expectOutput(
    'tree application/shop -n argocd',
    /stays OutOfSync.*Deployment web.*webhook pin-digest/s,
  )
})

it('blames the network policy that cuts off an APIService or webhook', async () => {
  // The cluster has no network plugin, so its proxy rejects the connections.
  platform.backends.setPodCheck(() => Promise.resolve(false))
  await apply('metrics.yaml', 'metrics-policy.yaml')
  await kubectl(
    'apply -f -',
    read('injector.yaml')
      .replaceAll('mesh-injector', 'isolated')
      .replace('name: hook, namespace: hooks', 'name: metrics, namespace: monitoring'),
  )
  await kubectl('run probe -n shop --image=a --dry-run=server', '', '502')
  await expectOutput(
    'problems --test-webhooks',
    /Cause: (?=.*APIService)(?=.*isolated).* → NetworkPolicy monitoring\/metrics-ingress/,
  )
})
