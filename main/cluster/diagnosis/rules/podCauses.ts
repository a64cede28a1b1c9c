/** Explains why a Pod is not running or ready. */

import {
  type ClusterModel,
  createLink,
  type GraphResource,
  type Link,
  linkByName,
  type Symptom,
} from '#main/cluster/model/index.ts'
import { describeKnownError } from '#shared/admission/trace/knownErrors.ts'
import { kinds, referencesOf } from '#shared/kinds/index.ts'
import {
  combine,
  createExplanation,
  type Explanation,
  explainMissing,
  type RuleContext,
  toUnlinkedObject,
  withReasons,
} from './causes.ts'
import { describeRejectionLoop } from './churnCauses.ts'
import { explainContainer, readyGraceMs, startGraceMs } from './containerCauses.ts'
import { describeAgentCrash, describePluginError } from './nodePlugins.ts'
import { explainPodErrors } from './reportedErrors.ts'
import { explainAbsentScheduler, explainHiddenMismatch, explainPlacement } from './schedulingCauses.ts'
import { explainMultiAttach, explainPodClaims } from './volumeCauses.ts'

export function explainPod(pod: GraphResource, context: RuleContext): Explanation | null {
  const { symptom } = pod
  const workload = workloadOf(pod, context)
  if (symptom === null) return explainContainers(pod, workload, context)
  const { type, detail: reason, message: detail, since } = symptom
  switch (type) {
    case 'noScheduler':
      return explainAbsentScheduler(pod, workload, context)
    case 'unscheduled': {
      const claims = explainPodClaims(pod, symptom, context)
      return combine([
        claims ??
          explainPodErrors(pod, workload, context, detail) ??
          explainPlacement(pod, workload, symptom, context),
        claims && explainHiddenMismatch(pod, workload, symptom, context),
        explainMissingLinks(pod, since, context.model),
      ])
    }
    case 'rejected': {
      const title = `Pods of ${workload.kind.kind} ${workload.name} failed: ${reason}`
      // An eviction or a deadline also kills the containers.
      return (
        (reason === 'Failed' ? explainContainers(pod, workload, context) : null) ??
        withReasons(
          createExplanation('pod', workload, { title, detail, since }),
          describeKnownError(detail),
          describeRejectionLoop(pod, context),
        )
      )
    }
    default: {
      // The container statuses on a failed node are out of date.
      const cause = explainNodeFailure(pod, context) ?? explainContainers(pod, workload, context)
      if (cause?.cause.code === 'crash') return withReasons(cause, describeAgentCrash(pod, context.model))
      if (cause !== null || pod.containerFaults.some(fault => fault.type !== 'restarted')) return cause
      return type === 'starting'
        ? explainSlowStart(pod, workload, symptom, context)
        : explainNotReady(pod, workload, symptom, context)
    }
  }
}

function explainContainers(
  pod: GraphResource,
  workload: GraphResource,
  context: RuleContext,
): Explanation | null {
  const since = pod.symptom?.since ?? 0
  // A proxy is often not ready only because the container beside it is down.
  const hasStopped = pod.containerFaults.some(({ type }) => /^(image|cannotStart|exited)$/.test(type))
  const faults = pod.containerFaults
    .filter(({ type }) => !hasStopped || type !== 'notReady')
    .sort((a, b) => Number(a.type === 'restarted') - Number(b.type === 'restarted'))
  const results: Explanation[] = []
  for (const fault of faults) {
    const result =
      (fault.type === 'cannotStart'
        ? explainMissingConfig(pod, { message: fault.message, since }, context)
        : null) ?? explainContainer({ pod, workload, fault }, context)
    if (result === null) continue
    const { id, title } = result.cause
    const isIdTaken = results.some(({ cause }) => cause.id === id && cause.title !== title)
    results.push(isIdTaken ? { ...result, cause: { ...result.cause, id: `${id}|${fault.name}` } } : result)
  }
  return combine(results)
}

/** The topmost owner that has a Pod template, which is where users fix a Pod. */
export function workloadOf(resource: GraphResource, { model }: RuleContext): GraphResource {
  if (resource.pod !== null && resource.owners[0]?.kind === resource.kind) return resource
  model.rootOf(resource) // Asks for the owners.
  const isWorkload = (candidate: GraphResource): boolean =>
    candidate !== resource &&
    (candidate.podLabels === null || model.graph.ownerOf(candidate)?.podLabels === null)
  return model.graph.rootOf(resource, isWorkload) ?? resource
}

export function explainNodeFailure(pod: GraphResource, { model, explain }: RuleContext): Explanation | null {
  const link = pod.links.find(({ relation }) => relation === 'runs on')
  const node = link && model.find(link).resources[0]
  return node?.health.reason.startsWith('NotReady') ? explain(node) : null
}

/** Finds a missing ConfigMap, Secret or key from the kubelet's message, since Secrets may be unreadable. */
function explainMissingConfig(
  pod: GraphResource,
  { message, since }: Pick<Symptom, 'message' | 'since'>,
  { model }: RuleContext,
): Explanation | null {
  const linkFor = (kind: string, name: string) => {
    const groupKind = kind.toLowerCase() === 'secret' ? kinds.secret : kinds.configMap
    return linkByName(model, groupKind, pod.namespace, name)
  }
  const [, kind, name = ''] = /\b(secret|configmap)s? "([^"]+)" not found/.exec(message) ?? []
  if (kind !== undefined && model.find(linkFor(kind, name)).resources.length === 0)
    return explainMissing(pod, linkFor(kind, name), since)
  const [, key = '', objectKind, objectName = ''] =
    /couldn't find key (\S+) in (Secret|ConfigMap) \S+\/(\S+)/.exec(message) ?? []
  if (objectKind !== undefined)
    return explainMissingKey(model, linkFor(objectKind, objectName), key, { message, since })
  return explainMissingLinks(pod, since, model) ?? explainMissingItem(pod, { message, since }, model)
}

/** The error for an item of a volume names the key, but not its ConfigMap or Secret. */
function explainMissingItem(
  pod: GraphResource,
  report: Pick<Symptom, 'message' | 'since'>,
  model: ClusterModel,
): Explanation | null {
  const [, type, key] = /references non-existent (config|secret) key: ([\w.-]+)/.exec(report.message) ?? []
  const object = key === undefined ? undefined : model.readObject(pod)
  if (key === undefined || object === undefined) return null
  const [source, ...others] = referencesOf(object).filter(
    ({ relation, kind, keys, isOptional }) =>
      relation === 'mounts' &&
      !isOptional &&
      keys?.includes(key) &&
      kind === (type === 'secret' ? kinds.secret : kinds.configMap),
  )
  if (source === undefined || others.some(({ name }) => name !== source.name)) return null
  return explainMissingKey(model, createLink(model, source), key, report)
}

function explainMissingLinks(pod: GraphResource, since: number, model: ClusterModel): Explanation | null {
  const links = pod.links.filter(link => !link.isOptional && model.isMissing(link))
  return combine(links.map(link => explainMissing(pod, link, since)))
}

export function explainMissingKey(
  model: ClusterModel,
  link: Link,
  key: string,
  { message, since }: Pick<Symptom, 'message' | 'since'>,
): Explanation {
  return createExplanation('key', model.find(link).resources[0] ?? toUnlinkedObject(link), {
    title: `${link.kind.kind} ${link.name} has no key ${key}`,
    detail: message,
    since,
    key: `${link.id}|${key}`,
  })
}

function explainSlowStart(
  pod: GraphResource,
  workload: GraphResource,
  symptom: Symptom,
  context: RuleContext,
): Explanation | null {
  const { since } = symptom
  const { model, now } = context
  const warning = model.findWarning(
    pod,
    'FailedMount',
    'FailedAttachVolume',
    'FailedMapVolume',
    'FailedCreatePodSandBox',
    'NetworkNotReady',
  )
  const waitedMs = now - since
  // Most Pods start within seconds, so their references are not looked up before that.
  if (warning === null && waitedMs < 10_000) return null
  const cause = explainMissingConfig(pod, { ...symptom, message: warning?.message ?? '' }, context)
  if (cause !== null || waitedMs < (warning === null ? startGraceMs : readyGraceMs)) return cause
  const rejection = explainPodErrors(pod, workload, context, warning?.message)
  if (rejection !== null) return rejection
  const workloadLabel = `${workload.kind.kind} ${workload.name}`
  if (warning === null)
    return createExplanation('start', workload, {
      title:
        workload === pod ? `${workloadLabel} has not started` : `Pods of ${workloadLabel} have not started`,
      detail: symptom.message,
      since,
      state: 'progressing',
    })
  const title = /^(FailedCreatePodSandBox|NetworkNotReady)$/.test(warning.detail)
    ? `Cannot create the Pod sandbox for ${workloadLabel}`
    : `Cannot mount a volume of ${workloadLabel}`
  const detail = warning.message.includes('OOM-killed')
    ? `The sandbox was OOM-killed, so the Pod’s memory limit is probably too low.\n${warning.message}`
    : warning.message
  return (
    explainMultiAttach(pod, model) ??
    withReasons(
      createExplanation('start', workload, { title, detail, since }),
      describePluginError(pod, warning.message, context),
    )
  )
}

/** No container is at fault, as with an unmet readiness gate. */
function explainNotReady(
  pod: GraphResource,
  workload: GraphResource,
  { message, since }: Symptom,
  context: RuleContext,
): Explanation | null {
  const title = `Pods of ${workload.kind.kind} ${workload.name} are not ready`
  return context.now - since < readyGraceMs
    ? null
    : (explainPodErrors(pod, workload, context) ??
        createExplanation('probe', workload, { title, detail: message, since }))
}
