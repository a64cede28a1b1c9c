/** The real controllers decide which of their requests a policy denies. The forecast must know beforehand. */

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { at, type KubeObject } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { binding, policy, rule } from '../support/admission/traceCluster.ts'
import { withField } from '../support/forecast/edits.ts'
import { forecastWithPlan } from '../support/forecast/forecaster.ts'
import { apply } from '../support/forecast/tenant.ts'
import { Api, collectionPath, pathOf, rejectionOf } from '../support/platform/api.ts'
import { container, deployment, object } from '../support/platform/objects.ts'

let cluster: Cluster
let api: Api

beforeAll(async () => {
  cluster = await startCluster()
  api = new Api(cluster)
})
afterAll(async () => {
  api?.close()
  await cluster?.stop()
})

const web = (namespace: string, replicas: number) =>
  withField(deployment(`${namespace}/web`), ['spec', 'replicas'], replicas)
const job = (namespace: string) =>
  object('batch/v1', 'Job', `${namespace}/once`, {
    spec: {
      template: { spec: { restartPolicy: 'Never', containers: [{ ...container, command: ['true'] }] } },
    },
  })

async function listBreaks(manifest: KubeObject) {
  const path = join(cluster.dir, `${manifest.metadata.namespace}.json`)
  await writeFile(path, JSON.stringify(manifest))
  const { breaks, incomplete } = await forecastWithPlan(['--kubeconfig', cluster.kubeconfig, '-f', path])
  return [...breaks.map(({ title }) => title), ...incomplete]
}

/** Denies these requests of the control plane. Returns once the API server has loaded the policy. */
async function deny(namespace: string, operation: string, resource: string) {
  const create = async (name: string, fields: object, expression: string) => {
    const matchResources = {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
    }
    const resourceRules = [rule({ apiGroups: ['*'], ...fields })]
    await api.create(policy(name, { matchConstraints: { resourceRules }, validations: [{ expression }] }))
    await api.create(binding(name, { matchResources }))
  }
  const expression = '!request.userInfo.username.startsWith("system:")'
  await create(namespace, { operations: [operation], resources: [resource] }, expression)
  await create(`${namespace}-loaded`, { operations: ['CREATE'], resources: ['secrets'] }, 'false')
  const probe = object('v1', 'Secret', `${namespace}/probe`)
  await expect
    .poll(() => rejectionOf(api.send('POST', `${collectionPath(probe)}?dryRun=All`, probe)))
    .toContain('denied')
}

async function hasDenied(policyName: string) {
  const { stdout } = await cluster.kubectl(['get', '--raw', '/metrics'])
  return stdout
    .split('\n')
    .some(line => line.includes(`enforcement_action="deny"`) && line.includes(`policy="${policyName}"`))
}

it.each([
  ['job-controller', 'UPDATE', 'pods', job, 'Job once in NAMESPACE could not complete'],
  [
    'replicaset-controller',
    'DELETE',
    'pods',
    (namespace: string) => web(namespace, 1),
    'Deployment web in NAMESPACE could not scale down',
  ],
  [
    'deployment-controller',
    'UPDATE',
    'replicasets',
    (namespace: string) => web(namespace, 3),
    'Deployment web in NAMESPACE could not start new Pods',
  ],
  [
    'daemon-set-controller',
    'CREATE',
    'controllerrevisions',
    (namespace: string) => ({ ...deployment(`${namespace}/agent`), kind: 'DaemonSet' }),
    'DaemonSet agent in NAMESPACE could not start new Pods',
  ],
  [
    'kube-scheduler',
    'CREATE',
    'pods/binding',
    (namespace: string) => web(namespace, 3),
    'Deployment web in NAMESPACE could not start new Pods',
  ],
])('predicts that %s may not %s %s', async (namespace, operation, resource, toManifest, title) => {
  const manifest = toManifest(namespace)
  await api.create(object('v1', 'Namespace', namespace))
  await apply(api, web(namespace, 2))
  const readStatus = async (item: KubeObject) => at(await api.send('GET', pathOf(item)), 'status')
  await expect.poll(() => readStatus(web(namespace, 2))).toMatchObject({ readyReplicas: 2 })
  expect(await listBreaks(manifest)).toEqual([])

  await deny(namespace, operation, resource)
  expect(await listBreaks(manifest)).toEqual([title.replace('NAMESPACE', namespace)])
  expect(await hasDenied(namespace)).toBe(false)

  await apply(api, manifest)
  await expect.poll(() => hasDenied(namespace)).toBe(true)
  expect(await readStatus(web(namespace, 2))).toMatchObject({ readyReplicas: 2 })
  expect(await readStatus(manifest)).not.toHaveProperty('succeeded')
})
