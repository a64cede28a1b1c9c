import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import {
  getSkipReason,
  isDaemonSetOrMirror,
  nodeOf,
  type SkipReason,
} from '#shared/apiserver/eviction/filters.ts'
import {
  type EvictionVerdict,
  evaluateEviction,
  formatPdbRule,
  getDisruptionsAllowed,
} from '#shared/apiserver/eviction/pdb.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { kinds } from '#shared/kinds/index.ts'
import { at, listAt, parseLabelSelector, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { listByGroupKind } from '../listing.ts'
import { cordonRequest, isCordoned } from '../nodes.ts'
import { createEvictionRequest, unmanagedPodWarnings } from '../pods.ts'
import { consequenceIfAny, createConsequence, formatTitle, type Planner } from '../requests.ts'
import {
  assertOperationSupported,
  type OperationContext,
  operationError,
  refsOf,
  type Target,
} from '../targets.ts'
import { createDrainExecutor } from './execute.ts'
import { loadPdbs } from './loadPdbs.ts'

type DrainOperation = Extract<Operation, { readonly type: 'drain' }>

interface ClassifiedPod {
  readonly pod: Target
  readonly skipReason: SkipReason | null
  readonly verdict: EvictionVerdict
}

/** Plans a drain: cordons the nodes, then evicts their Pods subject to PDBs. */
export const planDrain: Planner<'drain'> = async (ctx, targets, drain) => {
  assertOperationSupported(ctx, 'drain', 'Only Nodes can be drained.')
  if (drain.grace === 0)
    throw operationError(
      'InvalidGracePeriod',
      'The grace period for a drain must be at least 1 second. With 0, containers might keep running.',
    )
  const selector = parseLabelSelector(drain.podSelector)
  if (!selector.ok) throw operationError('Invalid', `Invalid Pod selector: ${selector.problem.message}.`)
  if (targets.missing[0] !== undefined && targets.items.length === 0)
    throw operationError('NoNode', targets.missing[0].error.message)
  const classified = await classifyPods(ctx, targets.items, drain)
  const pods = classified.map(({ pod }) => pod)
  const pdbs = await loadPdbs(ctx, pods)
  const evaluated = classified.map(entry => ({ ...entry, verdict: evaluateEviction(entry.pod, pdbs) }))
  const evictable = evaluated.filter(
    ({ skipReason, verdict }) => skipReason === null && verdict.type !== 'unsatisfiable',
  )
  const toCordon = targets.items.filter(node => !isCordoned(node))
  if (evictable.length + toCordon.length === 0) throw nothingToDrainError(evaluated)
  // Pods that cannot be evicted also get a request, so that the drain does not succeed while they remain.
  const toEvict = [
    ...evictable,
    ...evaluated.filter(entry => !isDaemonSetOrMirror(entry.skipReason) && !evictable.includes(entry)),
  ]
  const requests: readonly PlannedRequest[] = [
    ...toCordon.map(node => cordonRequest(node, true)),
    ...toEvict.map(entry => ({
      ...createEvictionRequest(entry.pod, drain.grace),
      dependsOn: toCordon.flatMap((node, index) => (node.ref.name === nodeOf(entry.pod) ? [index] : [])),
      // Skip the dry run if a PDB may reject it now. The plan already warns about the wait.
      dryRun:
        entry.verdict.type === 'delayed' || pdbs.listError !== null ? ('none' as const) : ('query' as const),
      ...getBlocker(entry),
    })),
  ]
  return {
    title: formatTitle('Drain', ctx.info, refsOf(targets)),
    action: 'drain',
    requests,
    consequences: [
      ...describeEvictions(evictable, toCordon),
      ...describeSkipped(evaluated),
      ...describePdbBlocks(evaluated),
      ...unmanagedPodWarnings(evictable.map(({ pod }) => pod)),
      ...describeDataLoss(evictable),
      ...targets.missing.map(({ ref, error }) =>
        createConsequence('warning', `${formatObjectName('Node', ref)} is skipped: ${error.message}`),
      ),
    ],
    execute: createDrainExecutor(ctx, {
      nodes: targets.items,
      cordonCount: toCordon.length,
      pods: toEvict.map(({ pod }) => pod),
      listPodsToEvict: async (node, signal) =>
        (await classifyPods({ ...ctx, signal }, [node], drain))
          .filter(({ skipReason }) => !isDaemonSetOrMirror(skipReason))
          .map(({ pod }) => pod),
      graceSeconds: drain.grace,
      timeoutSeconds: drain.timeout,
    }),
  }
}

function getBlocker({ skipReason, verdict }: ClassifiedPod): Pick<PlannedRequest, 'knownError'> {
  if (skipReason !== null)
    return {
      knownError: operationError(
        'ExcludedFromDrain',
        `The Pod will not be evicted. ${skipNotices[skipReason][1]}`,
      ).body,
    }
  if (verdict.type !== 'unsatisfiable') return {}
  return { knownError: operationError('PdbUnsatisfiable', `${verdict.text} Then drain the node again.`).body }
}

async function classifyPods(
  ctx: OperationContext,
  nodes: readonly Target[],
  drain: DrainOperation,
): Promise<readonly Omit<ClassifiedPod, 'verdict'>[]> {
  const lists = await mapConcurrent(nodes, 4, async ({ ref }) => {
    const options = { fieldSelector: `spec.nodeName=${ref.name}`, labelSelector: drain.podSelector }
    const list = await listByGroupKind(ctx, kinds.pod, options)
    if (list.listError !== null)
      throw operationError(
        'Unreadable',
        `Cannot drain node ${ref.name} because its Pods cannot be listed. ${list.listError}`,
      )
    return list.items
  })
  return lists.flat().map(pod => ({ pod, skipReason: getSkipReason(pod, drain) }))
}

function nothingToDrainError(evaluated: readonly ClassifiedPod[]) {
  const stuck = evaluated.find(({ skipReason }) => !isDaemonSetOrMirror(skipReason))
  const problem = stuck && getBlocker(stuck).knownError
  if (stuck === undefined || problem === undefined)
    return operationError(
      'NothingToDo',
      'Nothing to drain: the nodes are already cordoned and have no Pods to evict.',
    )
  return operationError(
    problem.reason ?? '',
    `No Pods can be evicted. ${formatObjectName('Pod', stuck.pod.ref)}: ${problem.message}`,
  )
}

function describeEvictions(
  evictable: readonly ClassifiedPod[],
  toCordon: readonly Target[],
): readonly Consequence[] {
  const pods = evictable.map(({ pod }) => pod)
  const cordonNote =
    toCordon.length === 0
      ? ''
      : ` ${toCordon.map(({ ref }) => ref.name).join(', ')} will be cordoned first and stay cordoned.`
  const finishedCount = pods.filter(({ object }) =>
    ['Succeeded', 'Failed'].includes(textAt(object, 'status', 'phase')),
  ).length
  const finishedNote =
    finishedCount === 0
      ? ''
      : ` This includes ${pluralize(finishedCount, 'terminated Pod')}. Evicting a terminated Pod also deletes its logs.`
  const text = `${pluralize(pods.length, 'Pod')} will be evicted.${finishedNote}${cordonNote}`
  return [createConsequence('warning', text, pods)]
}

const skipNotices: Readonly<Record<SkipReason, readonly [Consequence['severity'], string]>> = {
  daemonSet: ['info', 'DaemonSet Pods are skipped because they would be recreated on the same node.'],
  mirror: ['info', 'Static Pods are skipped because the kubelet manages them directly.'],
  unmanaged: [
    'danger',
    'Pods without a controller are skipped because they would not be recreated. Enable “Evict Pods without a controller” to include them.',
  ],
  emptyDir: [
    'danger',
    'Pods with emptyDir volumes are skipped because their data would be lost. Enable “Delete emptyDir data” to include them.',
  ],
}

function describeSkipped(evaluated: readonly ClassifiedPod[]): readonly Consequence[] {
  return Object.entries(skipNotices).flatMap(([reason, [severity, explanation]]) => {
    const pods = evaluated.filter(({ skipReason }) => skipReason === reason).map(({ pod }) => pod)
    const text = `${pluralize(pods.length, 'Pod')} will not be evicted. ${explanation}`
    return pods.length === 0 ? [] : [createConsequence(severity, text, pods)]
  })
}

/** Describes the Pods that PDBs block or delay, grouped by reason. */
function describePdbBlocks(evaluated: readonly ClassifiedPod[]): readonly Consequence[] {
  const candidates = evaluated.filter(({ skipReason }) => skipReason === null)
  const affected = candidates.flatMap(({ pod, verdict }) =>
    verdict.type === 'allowed' ? [] : { pod, ...verdict },
  )
  return [
    ...[...Map.groupBy(affected, ({ text }) => text)].map(([text, group]) => {
      const pods = group.map(({ pod }) => pod)
      const isUnsatisfiable = group[0]?.type === 'unsatisfiable'
      const summary = `${pluralize(pods.length, 'Pod')} ${isUnsatisfiable ? 'cannot be evicted' : 'must wait for eviction'}.`
      return createConsequence(isUnsatisfiable ? 'danger' : 'warning', `${summary} ${text}`, pods)
    }),
    ...describePdbLimits(candidates),
  ]
}

/** Describes PDBs that allow only some of their Pods to be evicted at a time. */
function describePdbLimits(candidates: readonly ClassifiedPod[]): readonly Consequence[] {
  const podsByPdb = new Map<Target, Target[]>()
  for (const { pod, verdict } of candidates)
    if (verdict.type === 'allowed' && verdict.pdb !== null)
      podsByPdb.set(verdict.pdb, [...(podsByPdb.get(verdict.pdb) ?? []), pod])
  return [...podsByPdb]
    .filter(([pdb, coveredPods]) => coveredPods.length > getDisruptionsAllowed(pdb))
    .map(([pdb, coveredPods]) =>
      createConsequence(
        'info',
        `PodDisruptionBudget ${pdb.ref.name} (${formatPdbRule(pdb)}) allows evicting ${getDisruptionsAllowed(pdb)} of ${coveredPods.length} Pods at a time. The rest wait until replacements are ready.`,
        coveredPods,
      ),
    )
}

function describeDataLoss(evictable: readonly ClassifiedPod[]): readonly Consequence[] {
  const pods = evictable
    .map(({ pod }) => pod)
    .filter(({ object }) =>
      listAt(object, 'spec', 'volumes').some(volume => at(volume, 'emptyDir') !== undefined),
    )
  const text = `The emptyDir data of ${pluralize(pods.length, 'Pod')} will be lost.`
  return consequenceIfAny(pods, 'danger', text)
}
