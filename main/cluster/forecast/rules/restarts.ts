import { byId } from '#main/cluster/model/index.ts'
import type { Outcome } from './outcomes.ts'
import { dataOf, findMissingReference } from './references.ts'
import type { Settlement } from './settle.ts'
import { findController, isActivePod } from './workloads.ts'

/** Running Pods can need what no current template names: an operator made them, or they are of an older revision. */
export function findBrokenRestarts({ before, after, blockers }: Settlement): readonly Outcome[] {
  const links = before.context.changes.flatMap(change => {
    const losesKey = Object.keys(dataOf(change.before)).some(key => !Object.hasOwn(dataOf(change.after), key))
    return change.before !== null && (change.after === null || losesKey) ? before.linkTo(change.before) : []
  })
  const pods = links
    .flatMap(link => [...after.model.graph.referrersOf(link)])
    .filter(
      pod => isActivePod(pod) && !after.model.graph.isPlanned(pod.id) && pod.owners[0]?.kind.kind !== 'Job',
    )
  const samples = new Map(
    pods
      .sort(byId)
      .reverse()
      .map(pod => [pod.owners[0]?.id ?? pod.id, pod]),
  )
  return [...samples.values()].flatMap((pod): Outcome | [] => {
    const resource = findController(after, pod) ?? pod
    const object = blockers.has(resource.id) ? undefined : after.readNamed(pod)
    const missing = object && findMissingReference(after, object, false)
    if (!object || !missing || findMissingReference(before, object, false) !== null) return []
    return { type: 'restart', resource, status: 'Cannot restart', explain: () => missing }
  })
}
