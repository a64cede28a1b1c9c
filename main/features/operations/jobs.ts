import type { V1ObjectMeta } from '@kubernetes/client-node'
import { resourcePath } from '#main/cluster/api/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import { kindInfo } from '#shared/kinds/index.ts'
import {
  at,
  dnsSubdomainErrors,
  hasCondition,
  isMapping,
  listAt,
  numberAt,
  stringMapAt,
  toRef,
} from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import {
  consequenceIfAny,
  createConsequence,
  type Planner,
  patchRequest,
  planForTargets,
  postRequest,
} from './requests.ts'
import {
  assertOperationSupported,
  kindKey,
  type OperationContext,
  operationError,
  refsOf,
  type Target,
} from './targets.ts'

/** Suspends or resumes CronJobs, Jobs and custom resources that have `spec.suspend`. */
export const planSuspend: Planner<'suspend' | 'unsuspend'> = async (ctx, targets, { type }) => {
  const suspend = type === 'suspend'
  const verb = suspend ? 'suspend' : 'resume'
  const plan = planForTargets(ctx, targets, verb, (target, name) => {
    const currentSuspend = at(target.object, 'spec', 'suspend')
    if (!canSuspend(ctx, currentSuspend))
      throw operationError('WrongKind', `${name} cannot be suspended because it has no spec.suspend field.`)
    if ((currentSuspend === true) === suspend)
      throw operationError('NothingToDo', `${name} is ${suspend ? 'already suspended' : 'not suspended'}.`)
    if (target.kind === 'Job' && ['Complete', 'Failed'].some(type => hasCondition(target.object, type)))
      throw operationError('Finished', `${name} has already finished.`)
    return patchRequest(target, `${verb} ${name}`, 'merge', { spec: { suspend } })
  })
  return { ...plan, consequences: suspendConsequences(ctx, targets.items, suspend) }
}

function canSuspend({ info }: OperationContext, currentSuspend: unknown): boolean {
  const isKnownKind =
    kindInfo(info).operations?.includes('suspend') || info.group.endsWith('.toolkit.fluxcd.io')
  return isKnownKind || typeof currentSuspend === 'boolean'
}

function suspendConsequences({ info }: OperationContext, targets: readonly Target[], suspend: boolean) {
  if (kindKey(info) === 'batch/CronJob') {
    if (suspend) return [createConsequence('info', 'No new Jobs will start. Running Jobs continue.')]
    const text =
      'If the CronJob missed a scheduled run while suspended, a Job starts immediately, unless startingDeadlineSeconds has passed.'
    return [createConsequence('warning', text)]
  }
  if (kindKey(info) !== 'batch/Job' || !suspend) return []
  const countActivePods = ({ object }: Target): number => numberAt(object, 'status', 'active') ?? 0
  const active = targets.filter(job => countActivePods(job) > 0)
  const podCount = active.reduce((sum, job) => sum + countActivePods(job), 0)
  const text = `${pluralize(podCount, 'running Pod')} will be deleted. Unfinished work restarts when the Job is resumed.`
  return consequenceIfAny(active, 'danger', text)
}

/** Source: kubectl 1.36, pkg/cmd/create/create_job.go. */
const manualAnnotation = { 'cronjob.kubernetes.io/instantiate': 'manual' }

/** Creates a Job from a CronJob, like `kubectl create job --from`. */
export const planTrigger: Planner<'trigger'> = async (ctx, targets, { jobName }) => {
  assertOperationSupported(ctx, 'trigger', 'Only CronJobs can be run manually.')
  if (jobName !== '' && refsOf(targets).length > 1)
    throw operationError('MultipleTargets', 'Leave the Job name empty when running multiple CronJobs.')
  const jobInfo = ctx.api.findKind('batch', 'Job')
  if (jobInfo === null) throw operationError('NoJobs', 'The API server does not serve Jobs.')
  if (jobName !== '') checkJobName(jobName)
  const plan = planForTargets(ctx, targets, 'run', target => {
    const name = jobName || generateJobName(target.ref.name, ctx.clock.now())
    return createJobRequest(target, toRef(jobInfo, target.ref.namespace, name))
  })
  const withActiveJobs = targets.items.filter(({ object }) => listAt(object, 'status', 'active').length > 0)
  return {
    ...plan,
    consequences: [
      ...consequenceIfAny(
        withActiveJobs,
        'warning',
        `${pluralize(withActiveJobs.length, 'CronJob')} already ${withActiveJobs.length === 1 ? 'has' : 'have'} a running Job. A manual Job ignores concurrencyPolicy and runs in parallel.`,
      ),
      createConsequence(
        'info',
        'The CronJob owns the new Job. The Job counts toward successfulJobsHistoryLimit or failedJobsHistoryLimit.',
      ),
    ],
  }
}

/** The name is also used as a Pod label value, which is limited to 63 characters. */
function checkJobName(name: string): void {
  const errors = [...dnsSubdomainErrors(name), ...(name.length > 63 ? ['must be no more than 63 bytes'] : [])]
  if (errors.length > 0)
    throw operationError('Invalid', `${JSON.stringify(name)} is not a valid Job name: ${errors.join('; ')}.`)
}

function createJobRequest({ ref, object }: Target, job: NonNullable<PlannedRequest['ref']>): PlannedRequest {
  const template = at(object, 'spec', 'jobTemplate')
  return postRequest(
    {
      ref: job,
      kind: 'Job',
      title: `create ${formatObjectName('Job', job)} from ${formatObjectName('CronJob', ref)}`,
      path: resourcePath(job.resource, { namespace: job.namespace }),
    },
    {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: {
        name: job.name,
        namespace: job.namespace,
        labels: stringMapAt(template, 'metadata', 'labels') ?? {},
        annotations: { ...stringMapAt(template, 'metadata', 'annotations'), ...manualAnnotation },
        // Omit blockOwnerDeletion, which requires permission to update the CronJob's finalizers.
        ownerReferences: [
          {
            apiVersion: object.apiVersion,
            kind: 'CronJob',
            name: ref.name,
            uid: object.metadata.uid ?? '',
            controller: true,
          },
        ],
      } satisfies V1ObjectMeta,
      spec: isMapping(at(template, 'spec')) ? at(template, 'spec') : {},
    },
  )
}

/** Truncates the CronJob name so that the result fits in a 63-character label value. */
export function generateJobName(cronJob: string, now: number): string {
  const suffix = Math.floor(now / 1000).toString(36)
  return `${cronJob.slice(0, 63 - '-manual-'.length - suffix.length).replace(/[-.]+$/, '')}-manual-${suffix}`
}
