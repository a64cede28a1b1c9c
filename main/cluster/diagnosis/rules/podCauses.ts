/** Explains why a Pod is not running or ready. A symptom's `detail` is a container, image or reason. */

import {
  type ClusterModel,
  type GraphResource,
  type Link,
  linkByName,
  pvcKind,
  type Symptom,
} from '#main/cluster/model/index.ts'
import { kinds } from '#shared/kinds/index.ts'
import {
  createExplanation,
  type Explanation,
  explainMissing,
  minuteMs,
  type RuleContext,
  toUnlinkedObject,
} from './causes.ts'

/** How long a Pod can take to start or become ready before that is reported. */
const startGraceMs = 2 * minuteMs

export function explainPod(pod: GraphResource, symptom: Symptom, context: RuleContext): Explanation | null {
  const { type, detail: subject, message: detail, since } = symptom
  const workload = workloadOf(pod, context)
  const workloadLabel = `${workload.kind.kind} ${workload.name}`
  const explainAs = (code: 'start' | 'pod', title: string) =>
    createExplanation(code, workload, { title, detail, since })
  switch (type) {
    case 'unscheduled':
      return explainPvcFailure(pod, symptom, context) ?? explainUnscheduled(workload, symptom)
    case 'image':
      return createExplanation('image', workload, {
        title: `Cannot pull image ${subject}`,
        detail,
        since,
        key: subject,
      })
    case 'outOfMemory':
      return createExplanation('memory', workload, {
        title: `Container ${subject} of ${workloadLabel} runs out of memory`,
        detail:
          'The container was OOMKilled. Compare its memory use with its limit and with the free memory of its node.',
        since,
      })
    case 'crash':
      return explainCrash(pod, workload, symptom, context)
    case 'configuration':
    case 'cannotStart':
      return (
        explainMissingConfig(pod, symptom, context) ??
        explainAs('start', `Container ${subject} of ${workloadLabel} cannot start`)
      )
    case 'rejected':
      return explainAs('pod', `Pods of ${workloadLabel} failed: ${subject}`)
    case 'starting':
      return explainNodeFailure(pod, context) ?? explainSlowStart(pod, workload, symptom, context)
    default:
      return explainNodeFailure(pod, context) ?? explainNotReady(pod, workload, symptom, context)
  }
}

/** The topmost owner that has a Pod template, which is where users fix a Pod. */
export function workloadOf(resource: GraphResource, { model }: RuleContext): GraphResource {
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

function explainPvcFailure(
  pod: GraphResource,
  { message, since }: Symptom,
  { model, explain }: RuleContext,
): Explanation | null {
  for (const link of pod.links) {
    if (link.kind !== pvcKind) continue
    if (model.isMissing(link)) return explainMissing(pod, link, since)
    const [pvc] = model.find(link).resources
    if (pvc === undefined || pvc.health.state === 'healthy') continue
    const cause = explain(pvc)
    if (cause !== null) return cause
    if (/unbound immediate|persistent volumes to bind/.test(message))
      return createExplanation('volume', pvc, {
        title: `PVC ${pvc.name} is not bound`,
        detail: message,
        since,
      })
  }
  return null
}

export function explainUnscheduled(
  workload: GraphResource,
  { message, since }: Pick<Symptom, 'message' | 'since'>,
): Explanation {
  // The scheduler appends why preemption does not help, which repeats the reasons.
  const [detail = ''] = message.split(/\.? (?:no new claims to deallocate, )?preemption:/)
  const resourceNames = [...detail.matchAll(/Insufficient ([\w./-]*\w)/g)].map(([, name]) => name)
  const insufficient = [...new Set(resourceNames)].sort().join(', ')
  if (insufficient !== '')
    return createExplanation('scheduling', workload, {
      title: `No node has enough ${insufficient}`,
      detail,
      since,
      key: insufficient,
    })
  const workloadLabel = `${workload.kind.kind} ${workload.name}`
  const titles: readonly (readonly [RegExp, string])[] = [
    [/Too many pods/, 'No node has room for more Pods'],
    [/node affinity\/selector/, `No node matches the node selector or affinity of ${workloadLabel}`],
    [/pod (anti-)?affinity|topology spread/, `No node satisfies the Pod placement rules of ${workloadLabel}`],
    [/untolerated taint/, `${workloadLabel} does not tolerate the taints of any node`],
  ]
  const title =
    titles.find(([pattern]) => pattern.test(detail))?.[1] ?? `Pods of ${workloadLabel} cannot be scheduled`
  return createExplanation('scheduling', workload, { title, detail, since })
}

function explainCrash(
  pod: GraphResource,
  workload: GraphResource,
  symptom: Symptom,
  { model, now }: RuleContext,
): Explanation {
  const { detail, message, since, exitCode, isFinished } = symptom
  const container = `Container ${detail} of ${workload.kind.kind} ${workload.name}`
  const probeWarning = model.findWarning(pod, 'Unhealthy')
  if (
    probeWarning !== null &&
    /^(Liveness|Startup) probe/.test(probeWarning.message) &&
    now - probeWarning.since < 10 * minuteMs
  )
    return createExplanation('probe', workload, {
      title: `${container} is restarted by a failing probe`,
      detail: probeWarning.message,
      since,
    })
  const advice =
    exitCode === undefined ? 'Check its logs.' : `It exited with code ${exitCode}. Check its logs.`
  const title = isFinished ? `${container} failed` : `${container} keeps crashing`
  return createExplanation('crash', workload, { title, detail: `${advice}\n${message}`.trim(), since })
}

/** Finds a missing ConfigMap, Secret or key from the kubelet's message, since Secrets may be unreadable. */
function explainMissingConfig(
  pod: GraphResource,
  { message, since }: Symptom,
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
  const missingLink = pod.links.find(link => !link.isOptional && model.isMissing(link))
  return missingLink === undefined ? null : explainMissing(pod, missingLink, since)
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
  const warning = model.findWarning(pod, 'FailedMount', 'FailedAttachVolume', 'FailedCreatePodSandBox')
  const waitedMs = now - since
  // Most Pods start within seconds, so their references are not looked up before that.
  if (warning === null && waitedMs < 10_000) return null
  const cause = explainMissingConfig(pod, { ...symptom, message: warning?.message ?? '' }, context)
  if (cause !== null || waitedMs < (warning === null ? 5 * minuteMs : startGraceMs)) return cause
  const workloadLabel = `${workload.kind.kind} ${workload.name}`
  if (warning === null)
    return createExplanation('start', workload, {
      title:
        workload === pod ? `${workloadLabel} has not started` : `Pods of ${workloadLabel} have not started`,
      detail: symptom.message,
      since,
      state: 'progressing',
    })
  const title =
    warning.detail === 'FailedCreatePodSandBox'
      ? `Cannot create the Pod sandbox for ${workloadLabel}`
      : `Cannot mount a volume of ${workloadLabel}`
  return createExplanation('start', workload, { title, detail: warning.message, since })
}

function explainNotReady(
  pod: GraphResource,
  workload: GraphResource,
  { detail, message, since }: Symptom,
  { model, now }: RuleContext,
): Explanation | null {
  if (now - since < startGraceMs) return null
  const workloadLabel = `${workload.kind.kind} ${workload.name}`
  const title =
    detail === ''
      ? `Pods of ${workloadLabel} are not ready`
      : `Container ${detail} of ${workloadLabel} is not ready`
  const warning = model.findWarning(pod, 'Unhealthy')
  return createExplanation('probe', workload, { title, detail: warning?.message ?? message, since })
}
