/** Replaces the Pods of one workload, and reports what fails. */
import assert from 'node:assert/strict'
import { at, type KubeObject } from '#shared/kube/index.ts'
import { pathOf, rejectionOf, retry } from '../platform/api.ts'
import { object } from '../platform/objects.ts'
import type { Symptom } from './case.ts'
import { backendNames } from './fixture.ts'
import { probe } from './probes.ts'
import { settle } from './settle.ts'
import { isReady, isRolledOut, isRolloutManual, networkSymptoms, podsOf, rolloutSymptom } from './status.ts'
import { mergePatch, type Tenant } from './tenant.ts'

async function expectRollout(
  tenant: Tenant,
  workload: KubeObject,
  isDone: () => boolean,
): Promise<readonly Symptom[]> {
  // The next workload may need this one's Service.
  await settle(
    tenant,
    () => isDone() && !networkSymptoms(tenant).some(item => item.object.name === workload.metadata.name),
  )
  return isDone() ? [] : [await rolloutSymptom(tenant, workload)]
}

async function runJob(tenant: Tenant, cronJob: KubeObject): Promise<readonly Symptom[]> {
  const spec = at(cronJob, 'spec', 'jobTemplate', 'spec')
  if (at(cronJob, 'spec', 'suspend') || at(spec, 'suspend')) return []
  const job = object('batch/v1', 'Job', `${cronJob.metadata.namespace}/${cronJob.metadata.name}-manual`, {
    spec,
  })
  const rejected = await probe('write', cronJob, tenant.api.create(job))
  if (rejected.length > 0) return rejected
  // The canary does not pass through the Job controller.
  await retry(async () =>
    assert(at(await tenant.api.send('GET', pathOf(job)), 'status', 'startTime'), 'The Job did not start.'),
  )
  const symptoms = await expectRollout(tenant, cronJob, () => podsOf(tenant, job).some(isReady))
  await tenant.api.send('DELETE', `${pathOf(job)}?propagationPolicy=Background`)
  await settle(tenant, () => podsOf(tenant, job).length === 0)
  return symptoms
}

async function restart(tenant: Tenant, workload: KubeObject): Promise<readonly Symptom[]> {
  const template = {
    metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() } },
  }
  const rejected = await probe('write', workload, mergePatch(tenant.api, workload, { spec: { template } }))
  if (rejected.length > 0) return rejected
  return expectRollout(tenant, workload, () => {
    const current = tenant.cache.get(workload) ?? workload
    return current.metadata.generation !== workload.metadata.generation && isRolledOut(tenant, current)
  })
}

async function deletePods(tenant: Tenant, workload: KubeObject): Promise<readonly Symptom[]> {
  const pods = podsOf(tenant, workload)
  await Promise.all(pods.map(pod => rejectionOf(tenant.api.send('DELETE', pathOf(pod)))))
  return expectRollout(
    tenant,
    workload,
    () =>
      pods.every(pod => tenant.cache.get(pod)?.metadata.uid !== pod.metadata.uid) &&
      isRolledOut(tenant, tenant.cache.get(workload) ?? workload),
  )
}

export async function replacePods(tenant: Tenant, workload: KubeObject): Promise<readonly Symptom[]> {
  if (workload.kind === 'CronJob') return runJob(tenant, workload)
  const symptoms = await restart(tenant, workload)
  // A rolling update hides that a webhook has come to depend on itself.
  const needsDeletion =
    workload.metadata.name === backendNames.webhook ? !tenant.isSelfDependent : isRolloutManual(workload)
  return symptoms.length === 0 && needsDeletion ? deletePods(tenant, workload) : symptoms
}
