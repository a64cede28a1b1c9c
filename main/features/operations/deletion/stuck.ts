import { mapAtOnce } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Consequence, StuckDeletion } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { formatAge, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { kindKey } from '../kinds.ts'
import { listIfReadable, listKind } from '../listing.ts'
import { consequence } from '../requests.ts'
import type { Setup, Target } from '../targets.ts'
import { findDependents } from './dependents.ts'
import { FinalizerOwners } from './finalizers.ts'
import { kindsIn } from './preview.ts'

/** Explains why a terminating object still exists. Returns null if it is not terminating. */
export async function explainStuck(setup: Setup, target: Target): Promise<StuckDeletion | null> {
  const { deletionTimestamp } = target.object.metadata
  if (deletionTimestamp === undefined) return null
  const owners = new FinalizerOwners(setup)
  const names = finalizersOf(target.object)
  const finalizers = await mapAtOnce(names, 2, async name => {
    const { owner, state, waitsFor } = await owners.read(name, target)
    return { name, owner, state: `${state}. ${waitsFor}` }
  })
  const since = Date.parse(deletionTimestamp)
  const causes = [
    ...(await causesOf(setup, target)),
    ...(names.includes('foregroundDeletion') ? await blockers(setup, target) : []),
  ]
  return { since: Number.isNaN(since) ? 0 : since, finalizers, causes }
}

function causesOf(setup: Setup, target: Target): Promise<readonly Consequence[]> {
  switch (kindKey(setup.info)) {
    case '/Namespace':
      return namespaceCauses(setup, target)
    case '/Pod':
      return podCauses(setup, target)
    case '/PersistentVolumeClaim':
      return claimCauses(setup, target)
    case '/PersistentVolume':
      return volumeCauses(target)
    case 'apiextensions.k8s.io/CustomResourceDefinition':
      return definitionCauses(setup, target)
    default:
      return Promise.resolve([])
  }
}

async function blockers(setup: Setup, target: Target): Promise<readonly Consequence[]> {
  const { going } = await findDependents(setup, [target])
  const blocking = going.filter(({ isBlocking }) => isBlocking)
  if (blocking.length === 0) return []
  return [consequence('warning', `Deletion is blocked by ${kindsIn(blocking)}.`, blocking)]
}

/** Source: kubernetes, pkg/controller/namespace/deletion/status_condition_utils.go. */
const conditionWords: Readonly<Record<string, readonly [Consequence['severity'], string]>> = {
  NamespaceDeletionDiscoveryFailure: [
    'danger',
    'API discovery failed, so the namespace cannot be fully deleted. Fix the unavailable API or delete its APIService.',
  ],
  NamespaceDeletionGroupVersionParsingFailure: [
    'danger',
    'The namespace controller could not parse an API group version.',
  ],
  NamespaceDeletionContentFailure: ['danger', 'The namespace controller could not delete some objects.'],
  NamespaceContentRemaining: ['warning', 'The namespace still contains objects.'],
  NamespaceFinalizersRemaining: ['warning', 'Objects in the namespace still have finalizers.'],
}

async function namespaceCauses(setup: Setup, target: Target): Promise<readonly Consequence[]> {
  const conditions = listAt(target.object, 'status', 'conditions').filter(
    condition => textAt(condition, 'status') === 'True',
  )
  const isRemaining = conditions.some(condition => textAt(condition, 'type').endsWith('Remaining'))
  const left = isRemaining ? await leftIn(setup, target.ref.name) : []
  const broken = await brokenServices(setup)
  return conditions.flatMap(condition => {
    const type = textAt(condition, 'type')
    const known = Object.hasOwn(conditionWords, type) ? conditionWords[type] : undefined
    if (known === undefined) return []
    const objects =
      type === 'NamespaceDeletionDiscoveryFailure' ? broken : type.endsWith('Remaining') ? left : []
    const shown =
      type === 'NamespaceFinalizersRemaining'
        ? objects.filter(one => finalizersOf(one.object).length > 0)
        : objects
    return [consequence(known[0], `${known[1]} Condition message: ${textAt(condition, 'message')}`, shown)]
  })
}

async function brokenServices(setup: Setup): Promise<readonly Target[]> {
  const { found } = await listIfReadable(setup, { group: 'apiregistration.k8s.io', kind: 'APIService' })
  return found.filter(({ object }) =>
    listAt(object, 'status', 'conditions').some(
      condition => textAt(condition, 'type') === 'Available' && textAt(condition, 'status') !== 'True',
    ),
  )
}

/** Lists a sample of each kind of object that remains in a namespace. */
async function leftIn(setup: Setup, namespace: string): Promise<readonly Target[]> {
  const infos = setup.api.discovery
    .get()
    .resources.filter(
      info =>
        info.preferred && info.namespaced && info.verbs.includes('list') && info.verbs.includes('delete'),
    )
  const lists = await mapAtOnce(infos, 6, info =>
    listKind(setup, info, { namespace, isMetadata: true, most: 50 }),
  )
  return lists.flatMap(({ found }) => found).filter(({ ref }) => ref.resource.resource !== 'events')
}

async function podCauses(setup: Setup, { object, ref }: Target): Promise<readonly Consequence[]> {
  const node = textAt(object, 'spec', 'nodeName')
  const end = Date.parse(object.metadata.deletionTimestamp ?? '')
  const left = end - setup.clock.now()
  if (left > 0) {
    const grace = numberAt(object, 'metadata', 'deletionGracePeriodSeconds') ?? 0
    return [
      consequence(
        'info',
        `The Pod is terminating, with ${formatAge(left)} left of its ${grace}-second grace period.`,
      ),
    ]
  }
  const info = setup.api.findKind('', 'Node')
  if (node === '' || info === null) return []
  const nodeTarget = { kind: 'Node', ref: { resource: info, namespace: '', name: node } }
  try {
    const ready = listAt(await setup.api.get(nodeTarget.ref, setup.signal), 'status', 'conditions').find(
      condition => textAt(condition, 'type') === 'Ready',
    )
    if (textAt(ready, 'status') === 'True') {
      const text = `The grace period expired ${formatAge(-left)} ago. Node ${node} is Ready, but its kubelet has not terminated the Pod. Check the kubelet log.`
      return finalizersOf(object).length > 0 ? [] : [consequence('warning', text, [plain(nodeTarget)])]
    }
    return [
      consequence(
        'danger',
        `Node ${node} is not ready (${textAt(ready, 'reason') || 'reason unknown'}), so its kubelet cannot confirm that the Pod terminated. Recover the node. If the machine is permanently down, delete the Node or add the taint node.kubernetes.io/out-of-service.`,
        [plain(nodeTarget)],
      ),
    ]
  } catch (error) {
    if (!isAppError(error) || setup.signal.aborted) throw error
    if (error.body.kind !== 'gone') return []
    return [
      consequence(
        'warning',
        `Node ${node} no longer exists. The Pod garbage collector will delete ${ref.name} within a minute.`,
      ),
    ]
  }
}

function plain<One extends Pick<Target, 'kind' | 'ref'>>(one: One): One {
  const { group, version, resource } = one.ref.resource
  return { ...one, ref: { ...one.ref, resource: { group, version, resource } } }
}

async function claimCauses(setup: Setup, { ref }: Target): Promise<readonly Consequence[]> {
  const { found } = await listIfReadable(setup, { group: '', kind: 'Pod' }, { namespace: ref.namespace })
  const using = found.filter(({ object }) =>
    listAt(object, 'spec', 'volumes').some(
      volume => textAt(volume, 'persistentVolumeClaim', 'claimName') === ref.name,
    ),
  )
  if (using.length === 0) return []
  return [
    consequence(
      'warning',
      `The PVC is still used by ${counted(using.length, 'Pod')}. It will be deleted when no Pod uses it.`,
      using,
    ),
  ]
}

async function volumeCauses({ object }: Target): Promise<readonly Consequence[]> {
  if (textAt(object, 'status', 'phase') !== 'Bound') return []
  const claim = `${textAt(object, 'spec', 'claimRef', 'namespace')}/${textAt(object, 'spec', 'claimRef', 'name')}`
  return [consequence('warning', `The volume will be deleted after its bound PVC ${claim} is deleted.`)]
}

async function definitionCauses(setup: Setup, { object }: Target): Promise<readonly Consequence[]> {
  const kind = textAt(object, 'spec', 'names', 'kind')
  const { found, total } = await listIfReadable(
    setup,
    { group: textAt(object, 'spec', 'group'), kind },
    { isMetadata: true, most: 50 },
  )
  if (total === 0) return []
  const holding = found.filter(one => finalizersOf(one.object).length > 0)
  const why = holding.length === 0 ? '' : ' The listed objects still have finalizers.'
  return [
    consequence(
      'warning',
      `The CRD still has ${counted(total, `${kind} object`)}.${why}`,
      holding.length === 0 ? found : holding,
      total,
    ),
  ]
}
