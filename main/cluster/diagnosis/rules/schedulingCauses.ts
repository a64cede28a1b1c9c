/** Explains why a Pod has no node. Source of the messages: kubernetes, pkg/scheduler/framework/plugins. */

import { byId, type GraphResource, nodeKind, type Symptom } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import {
  allocatableOf,
  cordonTaint,
  describeLabelMismatch,
  listUntoleratedTaints,
  matchesNodeAffinity,
  requestOf,
} from '#shared/scheduling/index.ts'
import { createExplanation, type Explanation, minuteMs, type RuleContext } from './causes.ts'

type Report = Pick<Symptom, 'message' | 'since'>

/** The failed node that the Pod waits for, or the result of comparing the Pod with the nodes. */
interface Comparison {
  readonly failedNode?: GraphResource
  readonly matchesNoNode?: boolean
  readonly title?: string
  readonly reason?: string
}

interface TaintedNode {
  readonly resource: GraphResource
  /** Only those that the Pod does not tolerate. */
  readonly taints: readonly string[]
}

/** The node controller sets these from a node's conditions. */
const conditionTaintPattern =
  /^node\.kubernetes\.io\/(not-ready|unreachable|network-unavailable|\w+-pressure):/
const controlPlaneTaintPattern = /^node-role\.kubernetes\.io\/(control-plane|master)\b/
/** Replicas share one comparison. */
const comparisons = new WeakMap<RuleContext, Map<string, Comparison>>()

/** The scheduler appends why preemption does not help, which repeats the reasons. */
function stripPreemption(message: string): string {
  return message.split(/\.? (?:no new claims to deallocate, )?preemption:/)[0] ?? ''
}

function listInsufficient(message: string): readonly string[] {
  return [...new Set(stripPreemption(message).match(/(?<=Insufficient )[\w./-]*\w/g))].sort()
}

/** Explains the scheduler's message alone. */
export function explainUnscheduled(workload: GraphResource, { message, since }: Report): Explanation {
  const detail = stripPreemption(message)
  const key = listInsufficient(message).join(', ')
  if (key !== '')
    return createExplanation('scheduling', workload, {
      title: `No node has enough ${key}`,
      detail,
      since,
      key,
    })
  const label = `${workload.kind.kind} ${workload.name}`
  // Each node reports the first filter that it fails, so a later filter describes the nodes that came closest.
  const titles: readonly (readonly [RegExp, string])[] = [
    [/pods? (anti-)?affinity|topology spread/, `No node satisfies the Pod placement rules of ${label}`],
    [
      /volume node affinity|PersistentVolume's node affinity|volume zone|max volume count/,
      `No eligible node can attach the volumes of ${label}`,
    ],
    [/Too many pods/, 'No node has room for more Pods'],
    [/free ports/, `No node has the host ports of ${label} free`],
    [
      /node affinity\/selector|match node selector/,
      `No node matches the node selector or affinity of ${label}`,
    ],
    [/untolerated taint|didn't tolerate/, `${label} does not tolerate the taints of any node`],
  ]
  const title =
    titles.find(([pattern]) => pattern.test(detail))?.[1] ?? `Pods of ${label} cannot be scheduled`
  return createExplanation('scheduling', workload, { title, detail, since })
}

/** Adds what the scheduler's message omits, if the nodes can be read. */
export function explainPlacement(
  pod: GraphResource,
  workload: GraphResource,
  report: Report,
  context: RuleContext,
): Explanation {
  const { cause } = explainUnscheduled(workload, report)
  const { failedNode, title = cause.title, reason = '' } = getComparison(pod, workload, report, context)
  return (
    (failedNode && context.explain(failedNode)) ?? {
      cause: { ...cause, title, detail: `${reason}\n${cause.detail}`.trim() },
    }
  )
}

/** The scheduler stops at an unbound PVC, before it compares the Pod with any node. */
export function explainHiddenMismatch(
  pod: GraphResource,
  workload: GraphResource,
  report: Report,
  context: RuleContext,
): Explanation | null {
  const { matchesNoNode, title = '', reason } = getComparison(pod, workload, report, context)
  return matchesNoNode
    ? createExplanation('scheduling', workload, { title, detail: reason, since: report.since })
    : null
}

function getComparison(
  { excerpt }: GraphResource,
  workload: GraphResource,
  { message }: Report,
  context: RuleContext,
): Comparison {
  if (excerpt === null) return {}
  return getOrCreate(
    getOrCreate(comparisons, context, () => new Map<string, Comparison>()),
    JSON.stringify([workload.id, message, excerpt.spec]),
    () => compareWithNodes(excerpt, `${workload.kind.kind} ${workload.name}`, message, context),
  )
}

function compareWithNodes(
  pod: KubeObject,
  label: string,
  message: string,
  { model }: RuleContext,
): Comparison {
  const nodeCount = Number(/^0\/(\d+) nodes/.exec(message)?.[1] ?? 0)
  if (nodeCount === 0) return {}
  const { resources, availability } = model.list(nodeKind, '')
  if (availability !== 'known' || resources.length < nodeCount) return {}
  const nodes = resources
    .toSorted(byId)
    .flatMap(resource => (resource.excerpt ? { resource, node: resource.excerpt } : []))
  const matching = nodes
    .filter(({ node }) => matchesNodeAffinity(pod, node))
    .map(item => ({ ...item, taints: listUntoleratedTaints(pod, item.node) }))
  if (matching.length === 0)
    return {
      matchesNoNode: true,
      title: `No node matches the node selector or affinity of ${label}`,
      reason: describeLabelMismatch(
        pod,
        nodes.map(({ node }) => node),
      ),
    }
  const eligible = matching.filter(({ taints }) => taints.length === 0).map(({ node }) => node)
  if (eligible.length > 0)
    return {
      reason: listInsufficient(message)
        .map(name => describeShortage(pod, label, name, eligible))
        .join(' '),
    }
  const failed = matching.find(
    ({ resource, taints }) =>
      resource.health.state === 'degraded' && taints.every(taint => conditionTaintPattern.test(taint)),
  )
  if (failed !== undefined) return { failedNode: failed.resource }
  return describeTaints(label, matching, matching.length < nodes.length)
}

function describeTaints(label: string, nodes: readonly TaintedNode[], isSubset: boolean): Comparison {
  const namesOf = (items: readonly TaintedNode[]): string =>
    formatNameList(items.map(({ resource }) => resource.name))
  const workers = nodes.filter(({ taints }) => !taints.some(taint => controlPlaneTaintPattern.test(taint)))
  const { cordoned = [], tainted = [] } = Object.groupBy(
    workers.length > 0 ? workers : nodes,
    ({ taints }) => (taints.every(taint => taint.startsWith(`${cordonTaint.key}:`)) ? 'cordoned' : 'tainted'),
  )
  const cordonReason =
    isSubset && cordoned.length === nodes.length
      ? `The node selector or affinity allows only ${namesOf(cordoned)}, where scheduling is disabled.`
      : `Scheduling is disabled on ${namesOf(cordoned)}.`
  if (tainted.length === 0)
    return { title: `Every node that can run ${label} is cordoned`, reason: cordonReason }
  const taints = formatNameList([...new Set(tainted.flatMap(item => item.taints))])
  const reason = `The Pod has no toleration for ${taints} on ${namesOf(tainted)}.`
  if (cordoned.length > 0)
    return {
      title: `Every node that can run ${label} is tainted or cordoned`,
      reason: `${reason} ${cordonReason}`,
    }
  return {
    title: `${label} does not tolerate the taints of any ${isSubset ? 'selected node' : 'node'}`,
    reason,
  }
}

function describeShortage(
  pod: KubeObject,
  label: string,
  name: string,
  nodes: readonly KubeObject[],
): string {
  const request = requestOf(pod, name)
  const largest = Math.max(...nodes.map(node => allocatableOf(node, name)))
  if (request === 0) return ''
  const [needed, available] = [request, largest].map(value => formatQuantity(name, value))
  return request > largest
    ? `${label} requests ${needed} ${name}, and the largest eligible node has ${available}.`
    : `${label} requests ${needed} ${name}, and other Pods leave less than that on every eligible node. The largest has ${available} in total.`
}

function formatQuantity(name: string, thousandths: number): string {
  if (!/^(memory|ephemeral-storage|hugepages-.*)$/.test(name)) return String(thousandths / 1000)
  const mebibytes = thousandths / 1000 / 2 ** 20
  return mebibytes < 1024 ? `${Math.round(mebibytes)}Mi` : `${Number((mebibytes / 1024).toFixed(2))}Gi`
}

/** A running scheduler binds a Pod or sets its PodScheduled condition within seconds. */
export function explainAbsentScheduler(
  pod: GraphResource,
  workload: GraphResource,
  { now }: RuleContext,
): Explanation | null {
  if (now - pod.created < 2 * minuteMs) return null
  const name = textAt(pod.excerpt, 'spec', 'schedulerName') || 'default-scheduler'
  return createExplanation('scheduling', workload, {
    title: `Scheduler ${name} is not scheduling Pods`,
    detail: `No scheduler has handled Pod ${pod.name}, whose schedulerName is ${name}. That scheduler is probably not running.`,
    since: pod.created,
    key: `scheduler|${name}`,
  })
}
