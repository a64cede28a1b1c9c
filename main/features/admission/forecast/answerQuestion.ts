import type { AdmissionAnswer } from '#main/cluster/forecast/index.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { findUnknownMutators } from '#shared/admission/trace/possibleDenial.ts'
import type { TraceRunOptions } from '#shared/admission/trace/traceRun.ts'
import { createPodRequest, getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import type { ClusterState, Operation, TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import { type LinkedObject, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  fieldsOf,
  getFieldManagers,
  isEqual,
  type JsonObject,
  type KubeObject,
  matchesLabels,
  objectOf,
  stringMapAt,
  textAt,
} from '#shared/kube/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import { getScopeChangeTime } from '#shared/policy/audit/webhookScope.ts'
import { objectKey } from '../trace/keys.ts'
import { type AssumedTrace, findSameWebhook, traceAssumed } from './assumedTrace.ts'
import { type ClusterSides, describeUnappliedMutations } from './clusterSides.ts'
import { applyInjection } from './injection.ts'
import { listLaterRequests, type PredictedPod } from './laterRequests.ts'
import type { WorkerAnswer, WorkerQuestion } from './messages.ts'
import { createDeployRequest, createOwnerRequest, createRequest } from './requests.ts'
import { type CheckedTrace, getStepObject, getVerdict, type Verdict } from './verdict.ts'
import { createUnknownAnswer, isRolledOut } from './workloads.ts'

interface JobContext {
  readonly sides: ClusterSides
  readonly plan: Overlay
  readonly options: TraceRunOptions
}

interface Context extends JobContext, WorkerQuestion {
  readonly cluster: ClusterState
  /** The workload before the plan, which the sample comes from. */
  readonly stored: KubeObject
}

const operationNouns: Readonly<Partial<Record<Operation, string>>> = {
  UPDATE: ' update',
  DELETE: ' deletion',
}

export function answerQuestion(question: WorkerQuestion, job: JobContext): WorkerAnswer {
  const { type, side, workload } = question
  const change = job.plan.changes.find(
    ({ before }) => before?.kind === workload.kind && objectKey(before) === objectKey(workload),
  )
  const context = { ...job, ...question, cluster: job.sides[side], stored: change?.before ?? workload }
  return type === 'pod' ? answerPod(context) : { answer: answerWrite(context), usesSample: false }
}

function answerWrite(context: Context): AdmissionAnswer {
  const { type, workload, cluster } = context
  const writtenAt = getFieldManagers(workload)[0]?.writtenAt ?? getCreationTime(workload)
  const request =
    type === 'claim' ? createRequest(workload, 'CREATE') : createDeployRequest(workload, cluster.now)
  const trace = traceWorkload(request, writtenAt, context)
  return { ...combineVerdicts([trace], context), pod: null, unknownMutators: [], replicaSetMutator: null }
}

function answerPod(context: Context): WorkerAnswer {
  const { workload, sample } = context
  const ownerRequest = createOwnerRequest(workload)
  const owner = ownerRequest && traceWorkload(ownerRequest, getCreationTime(sample), context)
  const request = createPodRequest(owner?.object ?? objectOf(workload), workload.metadata.namespace ?? '')
  if (request === null)
    return { answer: createUnknownAnswer(workload, 'It has no Pod template.'), usesSample: false }
  const pod = traceNextPod(request, context)
  const traces = owner === null ? [pod] : [owner, pod]
  const verdict = getPodVerdict(owner, pod, context)
  const answer: AdmissionAnswer = {
    ...verdict,
    gaps: [...verdict.gaps, ...describeUnappliedMutations(context.plan)],
    ...(combineVerdicts([pod], context).gaps.length > 0 && { isPodUncertain: true }),
    pod: toNamedPod(pod.object),
    unknownMutators: [
      ...pod.unseen,
      ...findUnknownMutators(pod.trace.steps.filter(({ webhook }) => webhook)),
    ],
    selectorMutator: findSelectorMutator(pod, context),
    replicaSetMutator: owner && workload.kind === 'Deployment' ? findReplicaSetMutator(owner, context) : null,
  }
  return { answer, usesSample: traces.some(({ mutators }) => mutators.length > 0) }
}

function getPodVerdict(
  owner: CheckedTrace | null,
  pod: CheckedTrace,
  context: Context,
): Verdict & Pick<AdmissionAnswer, 'otherDenials'> {
  const { cluster, stored, workload, sample } = context
  const creation = combineVerdicts(owner === null ? [pod] : [owner, pod], context)
  // An existing ReplicaSet replaces its Pods even if a new one is denied.
  const replicaSet = workload.kind === 'Deployment' ? owner : null
  const { denial, deniedBy } = replicaSet === null ? creation : combineVerdicts([pod], context)
  const next = denial === null ? { pod: toNamedPod(pod.object), unseen: pod.unseen } : null
  const getOldPod = (): PredictedPod | null => predictOldPod(context)
  const later = listLaterRequests({ cluster, workload, stored, next, getOldPod }).map(
    ({ name, request, ...doubts }) =>
      [name, { ...traceWorkload(request, getCreationTime(sample), context), ...doubts }] as const,
  )
  const verdicts = [
    ...(replicaSet === null ? [] : [['createReplicaSet', replicaSet] as const]),
    ...later,
  ].map(([name, trace]) => [name, combineVerdicts([trace], context)] as const)
  return {
    denial,
    deniedBy,
    gaps: [...new Set([...creation.gaps, ...verdicts.flatMap(([, { gaps }]) => gaps)])],
    webhooks: creation.webhooks,
    otherDenials: Object.fromEntries(
      verdicts
        .filter(([, verdict]) => verdict.denial !== null)
        .map(([name, verdict]) => [name, { denial: verdict.denial, deniedBy: verdict.deniedBy }]),
    ),
  }
}

function predictOldPod({ sample, stored, sides, options }: Context): PredictedPod | null {
  if (sample !== null) return { pod: sample, unseen: [] }
  const request = createPodRequest(objectOf(stored), stored.metadata.namespace ?? '')
  const trace = request && traceAssumed(request, sides.before, { ...options, isMutationOnly: true })
  return trace && { pod: toNamedPod(trace.object), unseen: trace.mutators.map(({ name }) => name) }
}

function combineVerdicts(traces: readonly CheckedTrace[], { cluster, workload, type }: Context): Verdict {
  const verdicts = traces.map(trace => {
    const label = `${workload.kind} ${objectKey(workload)}`
    const { operation, kind } = trace.request
    const next = type === 'deploy' ? 'update' : `${kind.kind}${operationNouns[operation] ?? ''}`
    const subject = type === 'claim' ? label : `the next ${next} of ${label}`
    return getVerdict({ ...trace, cluster, subject })
  })
  const { denial = null, deniedBy = null } = verdicts.find(verdict => verdict.denial !== null) ?? {}
  const calls = Map.groupBy(
    verdicts.flatMap(({ webhooks }) => webhooks),
    ({ configuration, name }) => `${configuration.kind}/${configuration.name}/${name}`,
  )
  const webhooks = [...calls.values()].flatMap(
    same => same.find(({ isCertain }) => isCertain) ?? same.slice(0, 1),
  )
  return { denial, deniedBy, webhooks, gaps: [...new Set(verdicts.flatMap(({ gaps }) => gaps))] }
}

/** @param admittedAt when the API server last admitted such a request, in milliseconds since the epoch */
function traceWorkload(request: TraceRequest, admittedAt: number, context: Context): CheckedTrace {
  const { cluster, sides, options } = context
  const trace = traceAssumed(request, cluster, options)
  if (trace.mutators.length === 0) return { ...trace, unseen: [] }
  const before = traceAssumed(request, sides.before, { ...options, isMutationOnly: true })
  return { ...trace, unseen: findUnseen(trace.mutators, before, admittedAt, context) }
}

function traceNextPod(request: TraceRequest, context: Context): CheckedTrace {
  const { cluster, sides, options, sample: pod, stored, workload } = context
  const traceWithoutSample = (): CheckedTrace => {
    const trace = traceAssumed(request, cluster, options)
    return { ...trace, unseen: trace.mutators.map(({ name }) => name) }
  }
  const storedRequest = pod && createPodRequest(objectOf(stored), request.namespace)
  if (pod === null || storedRequest === null) return traceWithoutSample()
  const before = traceAssumed(storedRequest, sides.before, { ...options, isMutationOnly: true })
  if (before.mutators.length === 0 || !isEqual(getInjectorSettings(stored), getInjectorSettings(workload)))
    return traceWithoutSample()
  const sample = { pod, baseline: before.object, isCurrent: isRolledOut(stored) }
  let isComplete = true
  let isChanged = false
  const inject = (object: JsonObject): JsonObject => {
    const injection = applyInjection(object, sample)
    isComplete = injection.isComplete
    isChanged = !isEqual(object.spec, injection.pod.spec)
    return injection.pod
  }
  const trace = traceAssumed(request, cluster, { ...options, inject })
  // The sample does not say which webhook made a change, nor what a webhook does with a changed template.
  const losesMutator = before.mutators.some(webhook => !findSameWebhook(trace.mutators, webhook))
  const isInvalid = trace.trace.steps.some(
    ({ phase, outcome, field }) =>
      phase === 'schema' && outcome === 'denied' && !field?.includes('.resources'),
  )
  if (isChanged && (losesMutator || isInvalid)) return traceWithoutSample()
  return {
    ...trace,
    unseen: findUnseen(trace.mutators, before, isComplete ? getCreationTime(pod) : Number.NaN, context),
  }
}

function findUnseen(
  mutators: readonly Webhook[],
  before: AssumedTrace,
  admittedAt: number,
  { sides }: Context,
): readonly string[] {
  const wasCalled = (webhook: Webhook): boolean => {
    const stored = findSameWebhook(before.mutators, webhook)
    return (
      stored !== undefined && admittedAt >= getScopeChangeTime(stored, before.request.namespace, sides.before)
    )
  }
  return mutators.filter(webhook => !wasCalled(webhook)).map(({ name }) => name)
}

/** NaN if unknown. */
function getCreationTime(object: KubeObject | null): number {
  return Date.parse(textAt(object, 'metadata', 'creationTimestamp'))
}

/** Injectors read keys such as `linkerd.io/inject` and `sidecar.istio.io/proxyCPU`. */
function getInjectorSettings(workload: KubeObject): object {
  const { labels, annotations } = fieldsOf(at(getWorkloadTemplate(workload), 'metadata'))
  const entries = Object.entries({ ...fieldsOf(labels), ...fieldsOf(annotations) })
  return Object.fromEntries(
    entries.filter(([key]) => /inject|sidecar|\bproxy/i.test(key) && !key.startsWith('checksum/')),
  )
}

/** A Pod that is denied early has no name yet. */
function toNamedPod(object: JsonObject): KubeObject {
  const metadata = fieldsOf(object.metadata)
  const name = textAt(metadata, 'name') || `${metadata.generateName}xxxxx`
  return { ...object, apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name } }
}

function findTemplateChange({ trace: { steps, objects } }: AssumedTrace): TraceStep | undefined {
  return steps.find(
    ({ phase, change }) =>
      phase.startsWith('mutating') &&
      change &&
      !isEqual(getWorkloadTemplate(objects[change.before]), getWorkloadTemplate(objects[change.after])),
  )
}

function findSelectorMutator(
  { trace: { steps, objects }, object, request }: AssumedTrace,
  { cluster, workload }: Context,
): LinkedObject | null {
  const selector = selectorAt(workload, 'spec', 'selector') ?? []
  const isSelected = (pod: unknown): boolean =>
    matchesLabels(selector, stringMapAt(pod, 'metadata', 'labels') ?? {})
  if (isSelected(object)) return null
  const step = steps.find(
    ({ change }) => change && isSelected(objects[change.before]) && !isSelected(objects[change.after]),
  )
  return step === undefined ? null : getStepObject(step, cluster, request.namespace)
}

function findReplicaSetMutator(
  owner: CheckedTrace,
  { cluster, workload, options }: Context,
): AdmissionAnswer['replicaSetMutator'] {
  const change = findTemplateChange(owner)
  const step =
    change ??
    owner.trace.steps.find(
      ({ webhook = '', outcome }) => outcome === 'passed' && owner.unseen.includes(webhook),
    )
  const object = step && getStepObject(step, cluster, owner.request.namespace)
  if (!object) return null
  if (change === undefined) return { object, isCertain: false }
  // If the Deployment gets the same change, the templates differ only until its next update.
  const mutationOptions = { ...options, isMutationOnly: true }
  const { spec } = traceAssumed(createDeployRequest(workload, cluster.now), cluster, mutationOptions).object
  const next = createOwnerRequest({ ...workload, spec }) ?? owner.request
  return { object, isCertain: findTemplateChange(traceAssumed(next, cluster, mutationOptions)) !== undefined }
}
