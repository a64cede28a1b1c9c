import { nameOf } from '#main/features/writes/plan/place.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import { mapAtOnce } from '#shared/async/index.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { at, listAt, parseLabelSelector, textAt } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { requireOperation } from '../kinds.ts'
import { listIfReadable } from '../listing.ts'
import { cordonRequest, isCordoned } from '../nodes.ts'
import { evictionOf, lonely } from '../pods.ts'
import { consequence, type PlannedOperation, titleOf } from '../requests.ts'
import { refsOf } from '../rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from '../targets.ts'
import { allowedBy, type Budgets, budgetsOf, type Judgement, judge, ruleOf } from './budgets.ts'
import { drainExecutor } from './execute.ts'
import { isOfNode, nodeOf, type StayReason, whyStays } from './sorting.ts'

type Drain = Extract<Operation, { readonly type: 'drain' }>

interface Sorted {
  readonly pod: Target
  readonly stays: StayReason | null
  readonly judgement: Judgement
}

/** Plans a drain: cordons the nodes, then evicts their Pods subject to PDBs. */
export async function planDrain(setup: Setup, targets: Targets, drain: Drain): Promise<PlannedOperation> {
  requireOperation(setup, 'drain', 'Only Nodes can be drained.')
  if (drain.grace === 0)
    throw refusal(
      'NoGrace',
      'The grace period for a drain must be at least 1 second. With 0, containers might keep running.',
    )
  const selector = parseLabelSelector(drain.podSelector)
  if (!selector.ok) throw refusal('Invalid', `Invalid Pod selector: ${selector.problem.message}.`)
  if (targets.missing[0] !== undefined && targets.found.length === 0)
    throw refusal('NoNode', targets.missing[0].error.message)
  const sorted = await sortPods(setup, targets.found, drain)
  const budgets = await budgetsOf(
    setup,
    sorted.map(({ pod }) => pod),
  )
  const judged = sorted.map(one => ({ ...one, judgement: judge(one.pod, budgets) }))
  const going = judged.filter(({ stays, judgement }) => stays === null && judgement.type !== 'never')
  const cordons = targets.found.filter(node => !isCordoned(node))
  if (going.length + cordons.length === 0) throw nothingToDo(judged)
  // Pods that cannot be evicted also get a step, so that the run does not succeed while they remain.
  const leaving = [...going, ...judged.filter(one => !isOfNode(one.stays) && !going.includes(one))]
  const requests: readonly PlannedRequest[] = [
    ...cordons.map(node => cordonRequest(node, true)),
    ...leaving.map(one => ({
      ...evictionOf(one.pod, drain.grace),
      after: cordons.flatMap((node, index) => (node.ref.name === nodeOf(one.pod) ? [index] : [])),
      // Skip the dry run if a PDB may reject it now. The plan already warns about the wait.
      dryRun:
        one.judgement.type === 'waits' || budgets.unreadable !== null
          ? ('none' as const)
          : ('query' as const),
      ...obstacleOf(one),
    })),
  ]
  return {
    title: titleOf('Drain', setup, refsOf(targets)),
    requests,
    consequences: [
      ...goingText(going, cordons),
      ...stayTexts(judged),
      ...budgetTexts(judged, budgets),
      ...lonely(going.map(({ pod }) => pod)),
      ...lostData(going),
      ...targets.missing.map(({ ref, error }) =>
        consequence('warning', `${nameOf('Node', ref)} is skipped: ${error.message}`),
      ),
    ],
    execute: drainExecutor(setup, {
      nodes: targets.found,
      cordons: cordons.length,
      pods: leaving.map(({ pod }) => pod),
      leavingNow: async (node, signal) =>
        (await sortPods({ ...setup, signal }, [node], drain))
          .filter(({ stays }) => !isOfNode(stays))
          .map(({ pod }) => pod),
      grace: drain.grace,
      timeout: drain.timeout,
    }),
  }
}

function obstacleOf({ stays, judgement }: Sorted): Pick<PlannedRequest, 'problem'> {
  if (stays !== null)
    return { problem: refusal('Stays', `The Pod will not be evicted. ${skipReasons[stays][1]}`).body }
  return judgement.type === 'never'
    ? { problem: refusal('NeverMet', `${judgement.text} Then drain the node again.`).body }
    : {}
}

async function sortPods(
  setup: Setup,
  nodes: readonly Target[],
  drain: Drain,
): Promise<readonly Omit<Sorted, 'judgement'>[]> {
  const lists = await mapAtOnce(nodes, 4, async ({ ref }) => {
    const list = await listIfReadable(
      setup,
      { group: '', kind: 'Pod' },
      { fieldSelector: `spec.nodeName=${ref.name}`, labelSelector: drain.podSelector },
    )
    if (list.unreadable !== null)
      throw refusal(
        'Unreadable',
        `Cannot drain node ${ref.name} because its Pods cannot be listed. ${list.unreadable}`,
      )
    return list.found
  })
  return lists.flat().map(pod => ({ pod, stays: whyStays(pod, drain) }))
}

function nothingToDo(judged: readonly Sorted[]) {
  const stuck = judged.find(({ stays }) => !isOfNode(stays))
  const problem = stuck && obstacleOf(stuck).problem
  if (stuck === undefined || problem === undefined)
    return refusal(
      'NothingToDo',
      'Nothing to drain: the nodes are already cordoned and have no Pods to evict.',
    )
  return refusal(
    problem.reason ?? '',
    `No Pods can be evicted. ${nameOf('Pod', stuck.pod.ref)}: ${problem.message}`,
  )
}

function goingText(going: readonly Sorted[], cordons: readonly Target[]): readonly Consequence[] {
  const pods = going.map(({ pod }) => pod)
  const cordon =
    cordons.length === 0
      ? ''
      : ` ${cordons.map(({ ref }) => ref.name).join(', ')} will be cordoned first and stay cordoned.`
  const finished = pods.filter(({ object }) =>
    ['Succeeded', 'Failed'].includes(textAt(object, 'status', 'phase')),
  ).length
  const more =
    finished === 0
      ? ''
      : ` This includes ${counted(finished, 'terminated Pod')}. Evicting a terminated Pod also deletes its logs.`
  return [consequence('warning', `${counted(pods.length, 'Pod')} will be evicted.${more}${cordon}`, pods)]
}

const skipReasons: Readonly<Record<StayReason, readonly [Consequence['severity'], string]>> = {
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

function stayTexts(judged: readonly Sorted[]): readonly Consequence[] {
  return Object.entries(skipReasons).flatMap(([reason, [severity, explanation]]) => {
    const pods = judged.filter(({ stays }) => stays === reason).map(({ pod }) => pod)
    const text = `${counted(pods.length, 'Pod')} will not be evicted. ${explanation}`
    return pods.length === 0 ? [] : [consequence(severity, text, pods)]
  })
}

/** Describes the Pods blocked by PDBs, grouped by reason. */
function budgetTexts(judged: readonly Sorted[], { unreadable }: Budgets): readonly Consequence[] {
  const moving = judged.filter(({ stays }) => stays === null)
  const byText = new Map<string, { readonly judgement: Judgement; readonly pods: Target[] }>()
  for (const { pod, judgement } of moving) {
    if (judgement.type === 'free') continue
    const found = byText.get(judgement.text) ?? { judgement, pods: [] }
    found.pods.push(pod)
    byText.set(judgement.text, found)
  }
  return [
    ...[...byText].map(([text, { judgement, pods }]) => {
      const isNever = judgement.type === 'never'
      const head = `${counted(pods.length, 'Pod')} ${isNever ? 'cannot be evicted' : 'must wait for eviction'}.`
      return consequence(isNever ? 'danger' : 'warning', `${head} ${text}`, pods)
    }),
    ...paced(moving),
    ...(unreadable === null
      ? []
      : [
          consequence(
            'warning',
            `Could not list PodDisruptionBudgets. The API server still enforces them. ${unreadable}`,
          ),
        ]),
  ]
}

/** Describes PDBs that allow only some of their Pods to be evicted at a time. */
function paced(moving: readonly Sorted[]): readonly Consequence[] {
  const pods = new Map<Target, Target[]>()
  for (const { pod, judgement } of moving)
    if (judgement.type === 'free' && judgement.budget !== null)
      pods.set(judgement.budget, [...(pods.get(judgement.budget) ?? []), pod])
  return [...pods]
    .filter(([budget, held]) => held.length > allowedBy(budget))
    .map(([budget, held]) =>
      consequence(
        'info',
        `PodDisruptionBudget ${budget.ref.name} (${ruleOf(budget)}) allows evicting ${allowedBy(budget)} of ${held.length} Pods at a time. The rest wait until replacements are ready.`,
        held,
      ),
    )
}

function lostData(going: readonly Sorted[]): readonly Consequence[] {
  const pods = going
    .map(({ pod }) => pod)
    .filter(({ object }) =>
      listAt(object, 'spec', 'volumes').some(volume => at(volume, 'emptyDir') !== undefined),
    )
  if (pods.length === 0) return []
  return [consequence('danger', `The emptyDir data of ${counted(pods.length, 'Pod')} will be lost.`, pods)]
}
