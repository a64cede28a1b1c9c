import type { V1ObjectMeta } from '@kubernetes/client-node'
import { resourcePath } from '#main/cluster/api/index.ts'
import { nameOf } from '#main/features/writes/plan/place.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import { kindInfo } from '#shared/kinds/index.ts'
import { at, isMapping, listAt, numberAt, subdomainFaults, textAt, textsAt } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { kindKey, requireOperation } from './kinds.ts'
import { consequence, forEachTarget, type PlannedOperation, patchOf, postOf, titleOf } from './requests.ts'
import { refsOf } from './rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

/** Suspends or resumes CronJobs, Jobs and custom resources that have `spec.suspend`. */
export async function planSuspend(
  setup: Setup,
  targets: Targets,
  suspends: boolean,
): Promise<PlannedOperation> {
  const requests = forEachTarget(setup, targets, suspends ? 'suspend' : 'resume', target => {
    const name = nameOf(target.kind, target.ref)
    const present = at(target.object, 'spec', 'suspend')
    if (!canSuspend(setup, present))
      throw refusal('WrongKind', `${name} cannot be suspended because it has no spec.suspend field.`)
    if ((present === true) === suspends)
      throw refusal('NothingToDo', `${name} is ${suspends ? 'already suspended' : 'not suspended'}.`)
    if (target.kind === 'Job' && isFinished(target))
      throw refusal('Finished', `${name} has already finished.`)
    return patchOf(target, `${suspends ? 'suspend' : 'resume'} ${name}`, 'merge', {
      spec: { suspend: suspends },
    })
  })
  return {
    title: titleOf(suspends ? 'Suspend' : 'Resume', setup, refsOf(targets)),
    requests,
    consequences: suspendConsequences(setup, targets.found, suspends),
  }
}

function canSuspend({ info }: Setup, present: unknown): boolean {
  const known = kindInfo(info).operations?.includes('suspend') || info.group.endsWith('.toolkit.fluxcd.io')
  return known || typeof present === 'boolean'
}

function isFinished({ object }: Target): boolean {
  return listAt(object, 'status', 'conditions').some(
    condition =>
      ['Complete', 'Failed'].includes(textAt(condition, 'type')) && textAt(condition, 'status') === 'True',
  )
}

function suspendConsequences({ info }: Setup, targets: readonly Target[], suspends: boolean) {
  switch (kindKey(info)) {
    case 'batch/Job': {
      const active = targets.filter(({ object }) => (numberAt(object, 'status', 'active') ?? 0) > 0)
      if (!suspends || active.length === 0) return []
      const pods = active.reduce((sum, { object }) => sum + (numberAt(object, 'status', 'active') ?? 0), 0)
      return [
        consequence(
          'danger',
          `${counted(pods, 'running Pod')} will be deleted. Unfinished work restarts when the Job is resumed.`,
          active,
        ),
      ]
    }
    case 'batch/CronJob':
      return suspends
        ? [consequence('info', 'No new Jobs will start. Running Jobs continue.')]
        : [
            consequence(
              'warning',
              'If the CronJob missed a scheduled run while suspended, a Job starts immediately, unless startingDeadlineSeconds has passed.',
            ),
          ]
    default:
      return []
  }
}

/** Source: kubectl 1.36, pkg/cmd/create/create_job.go. */
const manually = { 'cronjob.kubernetes.io/instantiate': 'manual' }

/** Creates a Job from a CronJob, like `kubectl create job --from`. */
export async function planTrigger(
  setup: Setup,
  targets: Targets,
  jobName: string,
): Promise<PlannedOperation> {
  requireOperation(setup, 'trigger', 'Only CronJobs can be run manually.')
  if (jobName !== '' && refsOf(targets).length > 1)
    throw refusal('ManyTargets', 'Leave the Job name empty when running multiple CronJobs.')
  const jobs = setup.api.findKind('batch', 'Job')
  if (jobs === null) throw refusal('NoJobs', 'The API server does not serve Jobs.')
  if (jobName !== '') checkJobName(jobName)
  const requests = forEachTarget(setup, targets, 'run', target => {
    const name = jobName || jobNameFor(target.ref.name, setup.clock.now())
    return jobOf(target, { resource: jobs, namespace: target.ref.namespace, name })
  })
  const busy = targets.found.filter(({ object }) => listAt(object, 'status', 'active').length > 0)
  return {
    title: titleOf('Run', setup, refsOf(targets)),
    requests,
    consequences: [
      ...(busy.length === 0
        ? []
        : [
            consequence(
              'warning',
              `${counted(busy.length, 'CronJob')} already ${busy.length === 1 ? 'has' : 'have'} a running Job. A manual Job ignores concurrencyPolicy and runs in parallel.`,
              busy,
            ),
          ]),
      consequence(
        'info',
        'The CronJob owns the new Job. The Job counts toward successfulJobsHistoryLimit or failedJobsHistoryLimit.',
      ),
    ],
  }
}

/** The name is also used as a Pod label value, which is limited to 63 characters. */
function checkJobName(name: string): void {
  const faults = [...subdomainFaults(name), ...(name.length > 63 ? ['must be no more than 63 bytes'] : [])]
  if (faults.length > 0)
    throw refusal('Invalid', `${JSON.stringify(name)} is not a valid Job name: ${faults.join('; ')}.`)
}

function jobOf({ ref, object }: Target, job: NonNullable<PlannedRequest['ref']>): PlannedRequest {
  const template = at(object, 'spec', 'jobTemplate')
  const { group, version, resource } = job.resource
  const own = { ...job, resource: { group, version, resource } }
  return postOf(
    {
      ref: own,
      kind: 'Job',
      title: `create ${nameOf('Job', job)} from ${nameOf('CronJob', ref)}`,
      path: resourcePath(job.resource, { namespace: job.namespace }),
    },
    {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: {
        name: job.name,
        namespace: job.namespace,
        labels: textsAt(template, 'metadata', 'labels') ?? {},
        annotations: { ...textsAt(template, 'metadata', 'annotations'), ...manually },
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
export function jobNameFor(cronJob: string, now: number): string {
  const end = Math.floor(now / 1000).toString(36)
  return `${cronJob.slice(0, 63 - '-manual-'.length - end.length).replace(/[-.]+$/, '')}-manual-${end}`
}
