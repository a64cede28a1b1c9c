import { at, fieldsOf, findCondition, type KubeObject } from '#shared/kube/index.ts'
import { hasCondition, toInteger, toText } from '../tables/index.ts'
import {
  type ControllerClient,
  getSpecNumber,
  isTerminating,
  maxPodsPerWorkload,
  resourceTypes,
} from './controllerClient.ts'
import { isReady, listActivePods, podFromTemplate } from './replicas.ts'

/** Creates Pods until the Job is complete, unless it is suspended. Simulated Pods always succeed. */
export function reconcileJob(cluster: ControllerClient, job: KubeObject): void {
  if (isTerminating(job) || hasCondition(job, 'Complete') || hasCondition(job, 'Failed')) return
  const succeeded = cluster
    .listControlled(resourceTypes.pods, job)
    .filter(pod => at(pod, 'status', 'phase') === 'Succeeded').length
  const completions = getSpecNumber(job, 'completions', 1)
  const isSuspended = at(job, 'spec', 'suspend') === true
  const active = listActivePods(cluster, job)
  if (isSuspended) for (const pod of active) cluster.delete(resourceTypes.pods, pod)
  const desired = isSuspended ? 0 : Math.min(getSpecNumber(job, 'parallelism', 1), completions - succeeded)
  for (let index = active.length; index < Math.min(desired, maxPodsPerWorkload); index++) addPod(cluster, job)
  updateStatus(cluster, job, succeeded, succeeded >= completions)
}

function addPod(cluster: ControllerClient, job: KubeObject): void {
  const { name, namespace = '', uid = '' } = job.metadata
  const podName = cluster.generateName(resourceTypes.pods, namespace, `${name}-`, uid)
  cluster.create(resourceTypes.pods, podFromTemplate(job, at(job, 'spec', 'template'), podName))
  cluster.recordEvent(job, 'SuccessfulCreate', `Created pod: ${podName}`, 'job-controller')
}

function updateStatus(
  cluster: ControllerClient,
  original: KubeObject,
  succeeded: number,
  isDone: boolean,
): void {
  const job = cluster.getLatest(resourceTypes.jobs, original)
  if (job === null) return
  const isSuspended = at(job, 'spec', 'suspend') === true
  const active = isSuspended ? [] : listActivePods(cluster, job)
  const startTime = toText(at(job, 'status', 'startTime'))
  cluster.setStatus(resourceTypes.jobs, job, {
    startTime: isSuspended ? undefined : startTime === '' ? cluster.timestamp : startTime,
    active: active.length || undefined,
    ready: active.filter(isReady).length,
    succeeded: succeeded || undefined,
    terminating: cluster.listControlled(resourceTypes.pods, job).filter(isTerminating).length,
    uncountedTerminatedPods: fieldsOf(at(job, 'status', 'uncountedTerminatedPods')),
    completionTime: isDone ? cluster.timestamp : undefined,
    conditions: buildConditions(cluster, job, isSuspended, isDone),
  })
  if (isDone) cluster.recordEvent(job, 'Completed', 'Job completed', 'job-controller')
}

function buildConditions(
  { timestamp }: ControllerClient,
  job: KubeObject,
  isSuspended: boolean,
  isDone: boolean,
) {
  const condition = (type: string, status: string, reason: string, message: string): unknown => {
    const before = findCondition(job, type)
    const isSame = at(before, 'status') === status
    return isSame
      ? before
      : { type, status, lastProbeTime: timestamp, lastTransitionTime: timestamp, reason, message }
  }
  const wasSuspended = findCondition(job, 'Suspended') !== undefined
  const completionMessage = 'Reached expected number of succeeded pods'
  const conditions = [
    ...(isSuspended ? [condition('Suspended', 'True', 'JobSuspended', 'Job suspended')] : []),
    ...(!isSuspended && wasSuspended ? [condition('Suspended', 'False', 'JobResumed', 'Job resumed')] : []),
    ...(isDone
      ? ['SuccessCriteriaMet', 'Complete'].map(type =>
          condition(type, 'True', 'CompletionsReached', completionMessage),
        )
      : []),
  ]
  return conditions.length === 0 ? undefined : conditions
}

/** Lists the CronJob's running Jobs in `status.active`. */
export function reconcileCronJob(cluster: ControllerClient, cronJob: KubeObject): void {
  const resource = { group: 'batch', resource: 'cronjobs' }
  const active = cluster
    .listControlled(resourceTypes.jobs, cronJob)
    .filter(job => toInteger(at(job, 'status', 'active')) > 0)
    .map(({ metadata: { name, namespace, uid } }) => ({
      kind: 'Job',
      apiVersion: 'batch/v1',
      namespace,
      name,
      uid,
    }))
  cluster.setStatus(resource, cronJob, { active: active.length === 0 ? undefined : active })
}
