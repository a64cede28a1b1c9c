import type { KubeObject } from '#shared/kube/index.ts'
import type { SampleBuilder } from './builder.ts'
import { dayMs, makeObject, minuteMs, toTimestamp } from './objects.ts'
import { type ContainerOptions, makePod, makePodSpec, podName } from './pods.ts'
import { appLabels, makeContainer, type WorkloadOptions } from './workloads.ts'

export interface CronJobOptions extends Omit<WorkloadOptions, 'replicas'> {
  readonly schedule: string
  /** Milliseconds since each recent Job started, newest first. */
  readonly runAges: readonly number[]
  readonly durationMs: number
}

/** Adds a CronJob with its recent completed Jobs and their Pods. */
export function addCronJob(builder: SampleBuilder, options: CronJobOptions): void {
  const { namespace, name, ageMs, schedule, runAges, durationMs } = options
  const container = makeContainer({ ...options, replicas: 1 })
  const podTemplate = {
    metadata: { labels: appLabels(options) },
    spec: makePodSpec(container, { restartPolicy: 'OnFailure', ...options.spec }),
  }
  const created = builder.ago(ageMs)
  const spec = {
    schedule,
    timeZone: 'Etc/UTC',
    concurrencyPolicy: 'Forbid',
    suspend: false,
    jobTemplate: { spec: { backoffLimit: 3, template: podTemplate } },
    successfulJobsHistoryLimit: 3,
    failedJobsHistoryLimit: 1,
  }
  const lastRunAt = builder.ago(runAges[0] ?? dayMs)
  const status =
    runAges.length === 0
      ? {}
      : { lastScheduleTime: toTimestamp(lastRunAt), lastSuccessfulTime: toTimestamp(lastRunAt + durationMs) }
  const labels = appLabels(options)
  const cronJob = makeObject('CronJob', namespace, name, created, { labels, generation: 2, spec, status })
  builder.apply(cronJob, { controller: 'kube-controller-manager', statusTime: lastRunAt + durationMs })
  for (const runAge of runAges) addJob(builder, cronJob, options, builder.ago(runAge), podTemplate, container)
}

function addJob(
  builder: SampleBuilder,
  cronJob: KubeObject,
  options: CronJobOptions,
  startedAt: number,
  template: { readonly spec: Record<string, unknown> },
  container: ContainerOptions,
): void {
  const { namespace, durationMs } = options
  const name = `${options.name}-${Math.floor(startedAt / minuteMs)}`
  const jobStub = makeObject('Job', namespace, name, startedAt, { owner: cronJob })
  const labels = {
    ...appLabels(options),
    'batch.kubernetes.io/controller-uid': jobStub.metadata.uid ?? '',
    'batch.kubernetes.io/job-name': name,
    'job-name': name,
  }
  const manager = 'kube-controller-manager'
  const endedAt = toTimestamp(startedAt + durationMs)
  const condition = (type: string): object => ({
    type,
    status: 'True',
    lastProbeTime: endedAt,
    lastTransitionTime: endedAt,
    reason: 'CompletionsReached',
    message: 'Reached expected number of succeeded pods',
  })
  const job = makeObject('Job', namespace, name, startedAt, {
    owner: cronJob,
    labels,
    annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': toTimestamp(startedAt) },
    generation: 1,
    spec: {
      parallelism: 1,
      completions: 1,
      backoffLimit: 3,
      selector: { matchLabels: { 'batch.kubernetes.io/controller-uid': jobStub.metadata.uid } },
      template: { metadata: { labels }, spec: template.spec },
      completionMode: 'NonIndexed',
      suspend: false,
    },
    status: {
      conditions: [condition('SuccessCriteriaMet'), condition('Complete')],
      startTime: toTimestamp(startedAt),
      completionTime: endedAt,
      succeeded: 1,
      terminating: 0,
      ready: 0,
      uncountedTerminatedPods: {},
    },
  })
  builder.apply(job, { manager, controller: manager, statusTime: startedAt + durationMs })
  const pod = {
    name: podName(job, 0),
    createdAt: startedAt,
    owner: job,
    labels,
    spec: template.spec,
    container,
  }
  builder.add(makePod(builder, { ...pod, state: { type: 'completed', durationMs } }))
}
