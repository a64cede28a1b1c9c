import type { World } from '#shared/apiserver/request/types.ts'
import {
  itemsOf,
  type Known,
  type KubeObject,
  parseApiVersion,
  type WantedObjects,
} from '#shared/kube/index.ts'
import type { ObjectChange } from './types.ts'

export const admissionGroup = 'admissionregistration.k8s.io'

const identity = ({ metadata }: KubeObject): string => `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`

function isWanted(object: KubeObject, { group, kind, namespace, name }: WantedObjects): boolean {
  return (
    object.kind === kind &&
    parseApiVersion(object.apiVersion).group === group &&
    (namespace === '' || object.metadata.namespace === namespace) &&
    (name === '' || object.metadata.name === name)
  )
}

/** Wraps a cluster state and transforms its query results. Memoized per underlying result. */
function changedWorld(world: World, change: (wanted: WantedObjects, known: Known) => Known): World {
  const made = new Map<string, { readonly from: Known; readonly to: Known }>()
  return {
    ...world,
    objects: wanted => {
      const from = world.objects(wanted)
      const { group, version, kind, namespace, name } = wanted
      const key = `${group}/${version}/${kind}/${namespace}/${name}`
      const before = made.get(key)
      if (before?.from === from) return before.to
      const to = change(wanted, from)
      made.set(key, { from, to })
      return to
    },
  }
}

/** The cluster after a draft is applied. */
export function withDraft(world: World, draft: readonly KubeObject[]): World {
  const changes = draft.map(after => ({ before: null, after }))
  return changedWorld(world, (wanted, known) =>
    known.state === 'unreadable' ? known : applyChanges(known, changes, wanted),
  )
}

/** The cluster after objects are created, replaced and deleted. */
export function withChanges(world: World, changes: readonly ObjectChange[]): World {
  return changedWorld(world, (wanted, known) => applyChanges(known, changes, wanted))
}

/** A query's result after the changes. A kind that is not served counts as served if a change has an object of it. */
export function applyChanges(
  known: Known,
  changes: readonly ObjectChange[],
  wanted: WantedObjects,
  isSelected: (object: KubeObject) => boolean = () => true,
): Known {
  const changed = changes
    .flatMap(({ before, after }) => after ?? before ?? [])
    .filter(object => isWanted(object, wanted))
  if (changed.length === 0 || known.state === 'loading') return known
  const replaced = new Set(changed.map(identity))
  const kept = itemsOf(known).filter(object => !replaced.has(identity(object)))
  const added = changes
    .flatMap(({ after }) => after ?? [])
    .filter(object => isWanted(object, wanted) && isSelected(object))
  if (known.state === 'unreadable')
    return { state: 'known', staleSince: null, items: added, partial: known.error }
  return { staleSince: null, ...known, state: 'known', items: [...kept, ...added] }
}

/** Returns the cluster with only the admission policies that pass the predicate. */
export function withPolicies(world: World, claim: (policy: KubeObject) => boolean): World {
  return changedWorld(world, ({ group, kind }, known) =>
    known.state === 'known' && group === admissionGroup && /^(?:Valid|Mut)atingAdmissionPolicy$/.test(kind)
      ? { ...known, items: known.items.filter(claim) }
      : known,
  )
}
