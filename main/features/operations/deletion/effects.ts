import { mapAtOnce } from '#shared/async/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { at, listAt, pluralOf, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { budgetsOf, judge } from '../drain/budgets.ts'
import { podsReading } from '../keys.ts'
import { kindKey } from '../kinds.ts'
import { type Listing, listIfReadable, listKind } from '../listing.ts'
import { concerning, consequence } from '../requests.ts'
import type { Setup, Target } from '../targets.ts'

export interface Effects {
  readonly said: readonly Consequence[]
  /** Objects deleted without an owner reference to a target. Their finalizers also block the deletion. */
  readonly taken: readonly Target[]
}

type Effect = (setup: Setup, targets: readonly Target[]) => Promise<Effects | readonly Consequence[]>

const effectsByKind: ReadonlyMap<string, Effect> = new Map<string, Effect>([
  ['/Namespace', namespaceContents],
  ['/PersistentVolumeClaim', claimsLost],
  ['/PersistentVolume', volumesLost],
  ['/Node', podsOfNodes],
  ['/Pod', pastBudgets],
  ['/ConfigMap', podsUsing],
  ['/Secret', podsUsing],
  ['/Service', balancers],
  ['/ServiceAccount', accountPods],
  ['apps/StatefulSet', claimsLeft],
  ['apiextensions.k8s.io/CustomResourceDefinition', customObjects],
  ['apiregistration.k8s.io/APIService', groupsLost],
  [
    'policy/PodDisruptionBudget',
    says('warning', 'Pods that match this PodDisruptionBudget will no longer be protected from eviction.'),
  ],
  ...['ValidatingWebhookConfiguration', 'ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding'].map(
    kind =>
      [
        `admissionregistration.k8s.io/${kind}`,
        says(
          'danger',
          'This admission configuration will no longer deny requests. Objects admitted after the deletion stay in the cluster, even if you restore the configuration.',
        ),
      ] as const,
  ),
  ...['MutatingWebhookConfiguration', 'MutatingAdmissionPolicy', 'MutatingAdmissionPolicyBinding'].map(
    kind =>
      [
        `admissionregistration.k8s.io/${kind}`,
        says('warning', 'Requests will no longer be mutated by this configuration.'),
      ] as const,
  ),
])

/** Returns the side effects of a deletion, other than garbage collection of dependents. */
export async function effectsOf(setup: Setup, targets: readonly Target[]): Promise<Effects> {
  const effects = (await effectsByKind.get(kindKey(setup.info))?.(setup, targets)) ?? []
  return 'said' in effects ? effects : { said: effects, taken: [] }
}

/** Kinds whose deletion also removes other objects or data. */
const grave: ReadonlySet<string> = new Set([
  '/Namespace',
  '/Node',
  '/PersistentVolume',
  '/PersistentVolumeClaim',
  'apiextensions.k8s.io/CustomResourceDefinition',
  'apiregistration.k8s.io/APIService',
])

export function isGrave({ kind, ref }: Pick<Target, 'kind' | 'ref'>): boolean {
  return grave.has(`${ref.resource.group}/${kind}`)
}

/**
 * Returns the side effects of deleting high-impact dependents, such as a PVC's data or a namespace's
 * contents.
 */
export async function effectsOfDependents(
  setup: Setup,
  going: readonly Target[],
): Promise<readonly Consequence[]> {
  const byKind = [...Map.groupBy(going.filter(isGrave), ({ kind }) => kind)]
  const said = await mapAtOnce(byKind, 1, async ([kind, some]) => {
    const info = some[0] && setup.api.find(some[0].ref.resource)
    if (!info) return []
    // Fetch the full objects, because the dependent scan reads only metadata.
    const [namespace = '', ...others] = new Set(some.map(({ ref }) => ref.namespace))
    const { found } = await listKind(setup, info, others.length === 0 ? { namespace } : {})
    const uids = new Set(some.map(({ object }) => object.metadata.uid))
    const whole = found.filter(({ object }) => uids.has(object.metadata.uid))
    return [
      ...(await effectsOf({ ...setup, info }, whole)).said,
      ...(whole.length < some.length
        ? [
            consequence(
              'danger',
              'Could not read these objects, so the effect of deleting them is unknown.',
              some,
            ),
          ]
        : []),
    ].map(each => ({ ...each, text: `Dependent ${kind}: ${each.text}` }))
  })
  return said.flat()
}

/** Warns if a list failed, so that the failure is not mistaken for an empty result. */
function unlessRead(lists: readonly Listing[], text: string): readonly Consequence[] {
  const why = lists.find(({ unreadable }) => unreadable !== null)?.unreadable
  return why ? [consequence('danger', `${text} Could not list the affected objects: ${why}`)] : []
}

function says(severity: Consequence['severity'], text: string): Effect {
  return async (_setup, targets) => (targets.length === 0 ? [] : [consequence(severity, text, targets)])
}

/** Limits how many objects of each kind are checked for finalizers. All objects are still counted. */
const mostOfKind = 500
const mostNamespaces = 20

/** Counts the objects in each namespace by kind. */
async function namespaceContents(setup: Setup, targets: readonly Target[]): Promise<Effects> {
  const infos = setup.api.discovery
    .get()
    .resources.filter(
      info =>
        info.preferred &&
        info.namespaced &&
        info.resource !== 'events' &&
        info.verbs.includes('list') &&
        info.verbs.includes('delete'),
    )
  const read = await mapAtOnce(targets.slice(0, mostNamespaces), 1, async ({ ref: { name } }) => {
    const counts = await mapAtOnce(infos, 6, async info => ({
      info,
      ...(await listKind(setup, info, { namespace: name, isMetadata: true, most: mostOfKind })),
    }))
    return {
      said: [contentText(name, counts), ...(await claimsIn(setup, name))],
      taken: counts.flatMap(({ found }) => found),
    }
  })
  const unseen = concerning(
    targets.slice(mostNamespaces),
    'danger',
    'All objects in these namespaces will also be deleted. Gatehouse did not count these objects.',
  )
  return { said: [...read.flatMap(({ said }) => said), ...unseen], taken: read.flatMap(({ taken }) => taken) }
}

function contentText(
  namespace: string,
  counts: readonly (Listing & { readonly info: ResourceInfo })[],
): Consequence {
  const there = counts.filter(({ total }) => total > 0).sort((a, b) => b.total - a.total)
  const unread = counts.filter(({ unreadable }) => unreadable !== null).map(({ info }) => info.resource)
  const words = there.map(({ info, total }) => counted(total, info.kind, pluralOf(info))).join(', ')
  const text =
    words === '' && unread.length === 0
      ? `Namespace ${namespace} is empty.`
      : `All objects in namespace ${namespace} will be deleted${words && `: ${words}`}.`
  const gap =
    unread.length === 0
      ? ''
      : ` These resources could not be listed but will also be deleted: ${unread.join(', ')}.`
  const objects = there.flatMap(({ found }) => found)
  const total = there.reduce((sum, each) => sum + each.total, 0)
  return consequence(words === '' && gap === '' ? 'info' : 'danger', text + gap, objects, total)
}

async function claimsIn(setup: Setup, namespace: string): Promise<readonly Consequence[]> {
  const claims = await listIfReadable(setup, { group: '', kind: 'PersistentVolumeClaim' }, { namespace })
  return [
    ...(await lostData(setup, claims.found)),
    ...unlessRead([claims], "Data in the namespace's PVCs may be lost."),
  ]
}

/** Data loss depends on the reclaim policy of each PVC's volume. */
async function lostData(setup: Setup, claims: readonly Target[]): Promise<readonly Consequence[]> {
  const info = setup.api.findKind('', 'PersistentVolume')
  const bound = claims.filter(({ object }) => textAt(object, 'spec', 'volumeName') !== '')
  if (info === null || bound.length === 0) return []
  const { found, unreadable } = await listKind(setup, info)
  const policyOf = ({ object }: Target): string => {
    const name = textAt(object, 'spec', 'volumeName')
    const volume = found.find(({ ref }) => ref.name === name)
    return textAt(volume?.object, 'spec', 'persistentVolumeReclaimPolicy')
  }
  const lost = bound.filter(claim => policyOf(claim) === 'Delete')
  const kept = bound.filter(claim => policyOf(claim) === 'Retain')
  const untold = bound.length - lost.length - kept.length
  return [
    ...(lost.length === 0
      ? []
      : [
          consequence(
            'danger',
            `The data in ${counted(lost.length, 'PVC')} will be lost because the reclaim policy is Delete.`,
            lost,
          ),
        ]),
    ...(kept.length === 0
      ? []
      : [
          consequence(
            'info',
            `The data in ${counted(kept.length, 'PVC')} is kept because the reclaim policy is Retain. New PVCs do not bind to retained volumes automatically.`,
            kept,
          ),
        ]),
    ...(untold === 0
      ? []
      : [
          consequence(
            'warning',
            `The reclaim policy for ${counted(untold, 'PVC')} is unknown, so data may be lost.${unreadable === null ? '' : ` ${unreadable}`}`,
          ),
        ]),
  ]
}

async function claimsLost(setup: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const users = await mapAtOnce([...new Set(targets.map(({ ref }) => ref.namespace))], 4, namespace =>
    listIfReadable(setup, { group: '', kind: 'Pod' }, { namespace }),
  )
  const using = users
    .flatMap(({ found }) => found)
    .filter(({ ref, object }) =>
      targets.some(
        claim =>
          claim.ref.namespace === ref.namespace &&
          listAt(object, 'spec', 'volumes').some(
            volume => textAt(volume, 'persistentVolumeClaim', 'claimName') === claim.ref.name,
          ),
      ),
    )
  return [
    ...(await lostData(setup, targets)),
    ...(using.length === 0
      ? []
      : [
          consequence(
            'warning',
            `The PVC is used by ${counted(using.length, 'Pod')}. It will stay Terminating while in use, and new Pods cannot mount it.`,
            using,
          ),
        ]),
  ]
}

async function volumesLost(_setup: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const bound = targets.filter(({ object }) => textAt(object, 'status', 'phase') === 'Bound')
  const text = (one: Target): string =>
    `PersistentVolume ${one.ref.name} will stay Terminating until PVC ${textAt(one.object, 'spec', 'claimRef', 'namespace')}/${textAt(one.object, 'spec', 'claimRef', 'name')} is deleted. Its reclaim policy is ${textAt(one.object, 'spec', 'persistentVolumeReclaimPolicy')}.`
  const lost = targets.filter(
    ({ object }) => textAt(object, 'spec', 'persistentVolumeReclaimPolicy') === 'Delete',
  )
  return [
    ...concerning(lost, 'danger', "The volume's data may be lost because the reclaim policy is Delete."),
    ...bound.slice(0, 20).map(one => consequence('warning', text(one), [one])),
  ]
}

async function podsOfNodes(setup: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const lists = await mapAtOnce(targets, 4, ({ ref }) =>
    listIfReadable(
      setup,
      { group: '', kind: 'Pod' },
      { fieldSelector: `spec.nodeName=${ref.name}`, isMetadata: true },
    ),
  )
  const pods = lists.flatMap(({ found }) => found)
  return [
    consequence(
      'warning',
      'Only the Node object is deleted. The machine keeps running, and its kubelet may register it again.',
      targets,
    ),
    ...unlessRead(lists, 'Pods on the node will be deleted, ignoring PodDisruptionBudgets.'),
    ...(pods.length === 0
      ? []
      : [
          consequence(
            'danger',
            `${counted(pods.length, 'Pod')} on the node will be deleted, ignoring PodDisruptionBudgets. Drain the node first.`,
            pods,
          ),
        ]),
  ]
}

async function balancers(_setup: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const balanced = targets.filter(({ object }) => textAt(object, 'spec', 'type') === 'LoadBalancer')
  const addressed = targets.filter(
    ({ object }) => !['', 'None'].includes(textAt(object, 'spec', 'clusterIP')),
  )
  return [
    ...concerning(
      addressed,
      'warning',
      'The cluster IP will be released. A new Service with the same name gets a different IP.',
    ),
    ...concerning(balanced, 'danger', 'The load balancer and its external address will be released.'),
  ]
}

async function accountPods(setup: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const namespaces = [...new Set(targets.map(({ ref }) => ref.namespace))]
  const lists = await mapAtOnce(namespaces, 4, namespace =>
    listIfReadable(setup, { group: '', kind: 'Pod' }, { namespace }),
  )
  const running = lists
    .flatMap(({ found }) => found)
    .filter(({ ref, object }) =>
      targets.some(
        account =>
          account.ref.namespace === ref.namespace &&
          (textAt(object, 'spec', 'serviceAccountName') || 'default') === account.ref.name,
      ),
    )
  if (running.length === 0) return []
  return [
    consequence(
      'danger',
      `This ServiceAccount is used by ${counted(running.length, 'Pod')}. The ServiceAccount’s tokens will become invalid, and new Pods cannot use it until it is recreated.`,
      running,
    ),
  ]
}

async function claimsLeft(_setup: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const policy = ({ object }: Target): string =>
    textAt(object, 'spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted') || 'Retain'
  const withClaims = targets.filter(({ object }) => listAt(object, 'spec', 'volumeClaimTemplates').length > 0)
  const lost = withClaims.filter(target => policy(target) === 'Delete')
  const kept = withClaims.filter(target => policy(target) !== 'Delete')
  return [
    ...(lost.length === 0
      ? []
      : [
          consequence(
            'danger',
            "The StatefulSet's PVCs will also be deleted because of its PVC retention policy.",
            lost,
          ),
        ]),
    ...(kept.length === 0
      ? []
      : [consequence('info', "The StatefulSet's PVCs and their data are kept.", kept)]),
  ]
}

async function customObjects(setup: Setup, targets: readonly Target[]): Promise<Effects> {
  const read = await mapAtOnce(targets, 4, async target => {
    const kind = textAt(target.object, 'spec', 'names', 'kind')
    const named = { group: textAt(target.object, 'spec', 'group'), kind }
    if (setup.api.findKind(named.group, kind) === null)
      return { target, kind, found: [], total: 0, unreadable: 'the CRD has no served version.' }
    return { target, kind, ...(await listIfReadable(setup, named, { isMetadata: true, most: mostOfKind })) }
  })
  const said = read.map(({ target, kind, found, total, unreadable }) => {
    if (unreadable !== null)
      return consequence(
        'danger',
        `All ${kind} objects will be deleted. Could not count them: ${unreadable}`,
        [target],
      )
    return total === 0
      ? consequence('info', `No ${kind} objects exist.`, [target])
      : consequence(
          'danger',
          `${counted(total, kind, pluralOf({ kind }))} will be deleted across all namespaces.${total > found.length ? ` Dependents were checked for only the first ${found.length}.` : ''}`,
          found,
          total,
        )
  })
  return { said, taken: read.flatMap(({ found }) => found) }
}

/** Unlike eviction, deletion ignores PodDisruptionBudgets. */
async function pastBudgets(setup: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const budgets = await budgetsOf(setup, targets)
  const held = targets.filter(target => judge(target, budgets).type !== 'free')
  if (held.length === 0) return []
  return [
    consequence(
      'warning',
      `Deletion bypasses the PodDisruptionBudget that protects ${counted(held.length, 'Pod')}. To respect the PodDisruptionBudget, use Evict instead.`,
      held,
    ),
  ]
}

async function podsUsing(setup: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const { atStart, mounted } = await podsReading(setup, targets)
  const pods = [...atStart, ...mounted]
  if (pods.length === 0) return []
  return [
    consequence(
      'danger',
      `This object is used by ${counted(pods.length, 'Pod')}. After the deletion, their containers keep running but cannot restart, unless the Pod spec marks the reference as optional.`,
      pods,
    ),
  ]
}

async function groupsLost({ api }: Setup, targets: readonly Target[]): Promise<readonly Consequence[]> {
  const { resources } = api.discovery.get()
  return targets.map(target => {
    const group = textAt(target.object, 'spec', 'group')
    const version = textAt(target.object, 'spec', 'version')
    const kinds = resources
      .filter(info => info.group === group && info.version === version)
      .map(({ kind }) => kind)
    const isOwn =
      at(target.object, 'spec', 'service') === undefined || at(target.object, 'spec', 'service') === null
    const text = isOwn
      ? `The API server serves ${group || 'core'}/${version} itself and will recreate this APIService.`
      : `${group}/${version} will no longer be served (${kinds.join(', ') || 'no kinds'}), and clients that use it will fail. The extension API server keeps its data. If this API is unavailable, deleting the APIService unblocks namespaces stuck in Terminating.`
    return consequence(isOwn ? 'info' : 'danger', text, [target])
  })
}
