import { createExplanation, type Explanation } from '#main/cluster/diagnosis/index.ts'
import type { GraphResource } from '#main/cluster/model/index.ts'
import { linkByName } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { webhookKind } from '#shared/admission/model/webhooks.ts'
import type { Steps } from '#shared/async/index.ts'
import type { OutageForecast, OutageTarget } from '#shared/ipc/index.ts'
import { kinds } from '#shared/kinds/index.ts'
import { fieldsOf, listAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { isEvictedByTaint } from '#shared/scheduling/index.ts'
import { ClusterSide } from './clusterSide.ts'
import { findNewFailures, findSettledOutcomes, withDeadlock } from './compare.ts'
import { ForecastContext, type ForecastInput, notPredicted } from './context.ts'
import { type Outcome, toBreaks } from './outcomes.ts'
import { findBackendPods, linkToBackend, listWebhooks } from './recovery.ts'
import { findPodsOnNode, toDeletion } from './removals.ts'
import { explainStoppedPods, settle } from './settle.ts'
import { unreachableTaintKey } from './strategies.ts'
import { findTrafficLosses } from './traffic.ts'
import { findController, isServingPod, listOwnedPods, outlineOf } from './workloads.ts'

/** What an outage does to the cluster directly. */
interface Disruption {
  readonly pods: readonly GraphResource[]
  readonly changes: readonly ObjectChange[]
  readonly stranded: ReadonlyMap<string, Explanation>
  /** What fails without a Pod to show it, such as a webhook outside the cluster. */
  readonly outcomes?: readonly Outcome[]
}

const noDisruption: Disruption = { pods: [], changes: [], stranded: new Map() }
const evictionTaint = { key: unreachableTaintKey, effect: 'NoExecute' }

/** Stops the Pods of a webhook or node, and predicts what fails and whether it comes back. */
export function* forecastOutage(
  input: ForecastInput,
  target: OutageTarget,
): Steps<Omit<OutageForecast, 'complete'>> {
  const context = new ForecastContext(input)
  const before = new ClusterSide(context)
  const {
    pods,
    changes,
    stranded,
    outcomes = [],
  } = target.type === 'node' ? disruptNode(before, target.name) : disruptWebhook(before, target)
  const settlement = yield* settle(before, [...changes, ...pods.map(toDeletion)], {
    side: 'before',
    readsSecrets: true,
    stranded,
  })
  const { during, after, services, rollouts } = settlement
  const oldFailures = yield* before.findFailures()
  const stopped = rollouts
    .filter(
      ({ workload }) =>
        !workload.pods.some(isServingPod) &&
        listOwnedPods(before.model, workload.resource).some(isServingPod),
    )
    .map(
      ({ workload: { resource } }): Outcome => ({
        type: 'other',
        resource,
        status: 'No ready Pod',
        explain: () => explainStoppedPods(resource),
      }),
    )
  const unmanaged = pods
    .filter(({ pod }) => !pod?.hasController && !pod?.isMirror)
    .map(
      (resource): Outcome => ({
        type: 'other',
        resource,
        status: 'Not replaced',
        explain: () =>
          createExplanation('unmanaged', resource, { title: `No controller replaces Pod ${resource.name}` }),
      }),
    )
  const atFirst = yield* toBreaks(
    during,
    'now',
    [...outcomes, ...stopped, ...findTrafficLosses(before, during, services)],
    findNewFailures(oldFailures, yield* during.findFailures()),
  )
  const lasting = yield* toBreaks(
    after,
    'now',
    [...findSettledOutcomes(settlement), ...unmanaged],
    findNewFailures(oldFailures, yield* after.findFailures()),
  )
  return {
    podCount: pods.length,
    during: atFirst,
    lasting: lasting.map(problem => withDeadlock(problem, settlement)),
    recovery: lasting.length > 0 ? 'stuck' : 'recovers',
    notes: context.notes,
    notPredicted,
    gaps: [...context.gaps],
  }
}

function disruptWebhook(
  cluster: ClusterSide,
  { phase, configuration, name }: Extract<OutageTarget, { type: 'webhook' }>,
): Disruption {
  const { gaps } = cluster.context
  const webhook = listWebhooks(cluster).find(
    item => item.phase === phase && item.configuration === configuration && item.name === name,
  )
  const backend = webhook && linkToBackend(cluster, webhook)
  const pods = backend === undefined ? [] : findBackendPods(cluster, [backend])
  if (webhook === undefined) gaps.add(`Could not find webhook ${name}.`)
  if (webhook === undefined || pods.length > 0) return { ...noDisruption, pods }
  gaps.add(
    `Webhook ${name} is already down or runs outside the cluster, so its recovery cannot be predicted.`,
  )
  const resource = cluster.find(
    linkByName(
      cluster.model,
      { group: 'admissionregistration.k8s.io', kind: webhookKind(phase) },
      '',
      configuration,
    ),
  )
  if (resource === undefined) return noDisruption
  const explanation = createExplanation('webhook', resource, {
    title:
      webhook.failurePolicy.value === 'Fail'
        ? `Requests that match webhook ${name} would be blocked`
        : `Webhook ${name} would be bypassed`,
    detail: `No ready Pod in this cluster serves the webhook. Its rules match ${formatNameList([...new Set(webhook.rules.flatMap(({ resources }) => resources))]) || 'nothing'}.`,
  })
  return {
    ...noDisruption,
    outcomes: [{ type: 'other', resource, status: 'Fails every call', explain: () => explanation }],
  }
}

function disruptNode(cluster: ClusterSide, name: string): Disruption {
  const { context } = cluster
  const node = cluster.objects(kinds.node, '').get(name)
  const pods = findPodsOnNode(cluster, name)
  context.loadNamespaces(pods.map(({ namespace }) => namespace))
  if (node === undefined) {
    context.gaps.add(`Could not find node ${name}.`)
    return noDisruption
  }
  if (pods.some(({ pod, labels }) => pod?.isMirror && labels.tier === 'control-plane'))
    context.gaps.add(
      `Node ${name} runs part of the control plane. Pods are replaced only if the control plane and etcd survive without it.`,
    )
  const taints = [
    ...listAt(node, 'spec', 'taints'),
    evictionTaint,
    { ...evictionTaint, effect: 'NoSchedule' },
  ]
  // Without allocatable resources, not even a Pod that tolerates every taint starts there.
  const after = { ...node, spec: { ...fieldsOf(node.spec), taints }, status: { allocatable: {} } }
  return {
    pods,
    changes: [{ before: node, after }],
    stranded: new Map(pods.flatMap(pod => findStranded(cluster, pod))),
  }
}

function findStranded(cluster: ClusterSide, pod: GraphResource): readonly (readonly [string, Explanation])[] {
  const workload = findController(cluster, pod)
  if (workload === undefined || workload.kind.kind === 'DaemonSet') return []
  const isStateful = workload.kind.kind === 'StatefulSet'
  if (!isStateful && isEvictedByTaint(outlineOf(pod), evictionTaint)) return []
  const explanation = createExplanation('stranded', workload, {
    title: `Pod ${pod.name} is not replaced while its node is unreachable`,
    detail: isStateful
      ? 'A StatefulSet waits until the old Pod is known to have stopped. Once the machine is off, delete the Node or add the taint node.kubernetes.io/out-of-service.'
      : 'The Pod tolerates an unreachable node without a time limit. Set tolerationSeconds.',
  })
  return [[workload.id, explanation]]
}
