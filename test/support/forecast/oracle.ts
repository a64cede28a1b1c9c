/** Makes a change and asks the control plane what broke. It uses none of Gatehouse's rules or clients. */
import assert from 'node:assert/strict'
import { at, type KubeObject } from '#shared/kube/index.ts'
import { pathOf, rejectionOf, retry } from '../platform/api.ts'
import { type Change, type Harm, isSameObject, referenceTo, type Symptom } from './case.ts'
import { backendNames } from './fixture.ts'
import { probeEviction, probeRequests, withFailedAdmission } from './probes.ts'
import { replacePods } from './replace.ts'
import { settle, UnsettledError } from './settle.ts'
import { isReady, networkSymptoms, podsOf, rolloutSymptom, unfinishedRollouts } from './status.ts'
import { apply, evict, findManifest, listObjects, mergePatch, type Tenant } from './tenant.ts'

/** The oracle's own rollouts leave a Deployment with at most three. */
const maxReplicaSets = 10

export async function findSymptoms(tenant: Tenant): Promise<readonly Symptom[]> {
  const rollouts = await Promise.all(unfinishedRollouts(tenant).map(item => rolloutSymptom(tenant, item)))
  return [...rollouts, ...networkSymptoms(tenant), ...(await probeRequests(tenant))]
}

async function drain(tenant: Tenant, node: KubeObject): Promise<void> {
  await mergePatch(tenant.api, node, { spec: { unschedulable: true } })
  const pods = listObjects(tenant, 'Pod').filter(
    pod =>
      at(pod, 'spec', 'nodeName') === node.metadata.name &&
      pod.metadata.ownerReferences?.[0]?.kind !== 'DaemonSet',
  )
  // A real drain evicts in any order. Taking the webhook first is the worst case, and is reproducible.
  const webhookPods = pods.filter(pod => pod.metadata.name.startsWith(backendNames.webhook))
  for (const group of [webhookPods, pods.filter(pod => !webhookPods.includes(pod))]) {
    await settle(tenant)
    await Promise.all(group.map(pod => retry(() => evict(tenant.api, pod))))
  }
}

async function makeChange(tenant: Tenant, { operation, target, manifests }: Change): Promise<void> {
  for (const manifest of manifests) await apply(tenant.api, manifest)
  if (operation === 'drain') await drain(tenant, findManifest(tenant, 'Node', target.name))
  if (operation !== 'delete') return
  await tenant.api.send('DELETE', pathOf(findManifest(tenant, target.kind, target.name)))
  if (target.kind !== 'Namespace') return
  // Only the content is checked, because an unavailable APIService of another copy keeps the Namespace itself.
  await retry(
    async () => {
      const [namespace] = await tenant.api.list(
        `/api/v1/namespaces?fieldSelector=metadata.name=${target.name}`,
      )
      // The controller sets conditions after it has deleted each kind once.
      assert(!namespace || at(namespace, 'status', 'conditions'), `${target.name} is not empty.`)
    },
    90_000,
    500,
  )
}

async function isTerminating({ api }: Tenant, target: KubeObject): Promise<boolean> {
  const response = api.send('GET', pathOf(target))
  return !(await rejectionOf(response)) && (await response).metadata.deletionTimestamp !== undefined
}

/** Acts as the operator, which removes its finalizer only while it has a ready Pod. */
async function runOperator(tenant: Tenant): Promise<void> {
  const database = findManifest(tenant, 'Database')
  const isRunning = podsOf(tenant, findManifest(tenant, 'Deployment', backendNames.operator)).some(isReady)
  if (isRunning && (await isTerminating(tenant, database)))
    await rejectionOf(mergePatch(tenant.api, database, { metadata: { finalizers: null } }))
}

async function checkDeletion(tenant: Tenant, target: KubeObject): Promise<readonly Symptom[]> {
  await runOperator(tenant)
  // A CRD waits only for its instances, but its finalizer polls them every five seconds.
  const blocker = target.kind === 'CustomResourceDefinition' ? findManifest(tenant, 'Database') : target
  if (target.kind === 'Namespace' || !(await isTerminating(tenant, blocker))) return []
  return [{ type: 'deletion', object: referenceTo(target), evidence: 'A finalizer blocks the deletion.' }]
}

/** A symptom counts only if it is still there after the copy has settled again. */
async function confirm(
  tenant: Tenant,
  find: (tenant: Tenant) => Promise<readonly Symptom[]>,
): Promise<readonly Symptom[]> {
  if ((await find(tenant)).length === 0) return []
  await settle(tenant)
  return find(tenant)
}

async function observeNow(tenant: Tenant, { operation, target }: Change): Promise<readonly Symptom[]> {
  await settle(tenant)
  const symptoms = await confirm(tenant, findSymptoms)
  if (operation !== 'delete') return symptoms
  return [...symptoms, ...(await checkDeletion(tenant, findManifest(tenant, target.kind, target.name)))]
}

/** Replaces every workload, because choosing the affected ones would be a forecast. */
async function observeLater(tenant: Tenant): Promise<readonly Symptom[]> {
  const symptoms = [...(await confirm(tenant, probeEviction))]
  const stuck = unfinishedRollouts(tenant).map(item => item.metadata.uid)
  for (const manifest of tenant.manifests.filter(({ apiVersion }) => /^(apps|batch)\//.test(apiVersion))) {
    const workload = tenant.cache.get(manifest)
    if (workload && !stuck.includes(workload.metadata.uid))
      symptoms.push(...(await replacePods(tenant, workload)))
  }
  symptoms.push(...(await confirm(tenant, findSymptoms)))
  const database = findManifest(tenant, 'Database')
  await rejectionOf(tenant.api.send('DELETE', pathOf(database)))
  return [...symptoms, ...(await checkDeletion(tenant, database))]
}

function findGrowth(tenant: Tenant): readonly Symptom[] {
  const owners = listObjects(tenant, 'ReplicaSet').map(item => item.metadata.name.replace(/-\w+$/, ''))
  return listObjects(tenant, 'Deployment')
    .filter(item => owners.filter(name => name === item.metadata.name).length > maxReplicaSets)
    .map(item => ({
      type: 'growth',
      object: referenceTo(item),
      evidence: 'The controller keeps creating ReplicaSets.',
    }))
}

/** Throws if the oracle finds harm in a copy that nothing changed, because its other results are then unreliable. */
export async function checkControl(tenant: Tenant): Promise<void> {
  await settle(tenant)
  assert.deepEqual(await observeLater(tenant), [])
}

/** Returns null if the copy does not settle and no harm was seen. The copy cannot be used for another change. */
export function observeChange(tenant: Tenant, change: Change): Promise<readonly Harm[] | null> {
  return observe(tenant, change, () => makeChange(tenant, change))
}

/** Like `observeChange`, for any write that follows the change, such as a fix. */
export async function observe(
  tenant: Tenant,
  change: Change,
  write: () => Promise<void>,
): Promise<readonly Harm[] | null> {
  const harms: Harm[] = []
  const add = (when: Harm['when'], symptoms: readonly Symptom[]): void => {
    for (const symptom of symptoms.flatMap(item => withFailedAdmission(tenant, item)))
      if (!harms.some(harm => harm.type === symptom.type && isSameObject(harm.object, symptom.object)))
        harms.push({ when, ...symptom })
  }
  try {
    await write()
    add('now', await observeNow(tenant, change))
    add('later', await observeLater(tenant))
    return harms
  } catch (error) {
    if (!(error instanceof UnsettledError)) throw error
    add('now', findGrowth(tenant))
    return harms.length > 0 ? harms : null
  }
}
