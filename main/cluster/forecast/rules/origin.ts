/** Finds the change, and the field in it, that leads to a problem. */

import { idOfObject, toUnlinkedObject } from '#main/cluster/diagnosis/index.ts'
import { valueAt } from '#shared/diff/index.ts'
import type { Break, BreakOrigin } from '#shared/ipc/index.ts'
import {
  at,
  fieldsOf,
  formatPath,
  isEqual,
  isMapping,
  listOf,
  toRef,
  toResource,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { ClusterSide, changedObject } from './clusterSide.ts'
import { findSelected } from './endpoints.ts'
import type { Settlement } from './settle.ts'

interface FieldChange {
  readonly path: BreakOrigin['path']
  readonly before: unknown
  readonly after: unknown
}

const ignoredPattern = /^(status|metadata\.(?!labels|annotations)|metadata\.annotations\.kubectl)/
/** The fields that usually cause each type of problem. */
const fieldPatterns: Readonly<Record<string, RegExp>> = {
  selector: /spec\.selector|template\.metadata\.labels/,
  endpoints: /spec\.selector|template\.metadata\.labels/,
  targetPort: /ports/,
  servicePort: /port/,
  scaledToZero: /replicas/,
  scheduling: /nodeSelector|nodeName|affinity|tolerations|taints|resources|topology|schedul|replicas/,
  quota: /resources|replicas|hard|minReplicas/,
  missingRequest: /resources|metrics|containers/,
  limitRange: /resources|limits/,
  podSecurity: /security|host/,
}

export function withOrigin(problem: Break, { after, origins }: Settlement): Break {
  const { changes } = after.context
  const ids = [
    problem.responsibleObject,
    ...problem.steps.map(({ object }) => object),
    ...problem.chain,
    ...problem.affected,
  ].map(idOfObject)
  const selected = ids
    .flatMap(id => after.model.graph.get(id) ?? [])
    .flatMap(resource => findSelected(new ClusterSide(after.context), resource).map(({ id }) => id))
  const related = [...ids, ...selected]
  const isOwn = (id: string, change: ObjectChange): boolean => after.linkTo(changedObject(change)).id === id
  const change =
    ids.flatMap(id => origins.get(id)?.find(item => isOwn(id, item)) ?? [])[0] ??
    related.flatMap(id => origins.get(id) ?? [])[0] ??
    (changes.length === 1 ? changes[0] : undefined)
  if (change === undefined) return problem
  const link = after.linkTo(changedObject(change))
  const isDrain = link.kind.key === '/Node' && changes.some(({ removal }) => removal === 'evict')
  const info = after.model.findKind(link.kind.group, link.kind.kind)
  const ref = info && change.before && toRef(toResource(info), link.namespace, link.name)
  return {
    ...problem,
    origin: {
      object: { ...toUnlinkedObject(link), ref },
      ...(isDrain ? { path: [], summary: 'Drained' } : describeChange(change, problem)),
    },
  }
}

function describeChange(
  { before, after, removal }: ObjectChange,
  problem: Break,
): Omit<BreakOrigin, 'object'> {
  if (after === null) return { path: [], summary: removal === 'evict' ? 'Evicted' : 'Deleted' }
  const words = new Set(`${problem.title} ${problem.detail}`.split(/\.?(?:[\s,="]+|$)/))
  const isRelevant = ({ path, after: value }: FieldChange): boolean =>
    fieldPatterns[problem.code]?.test(path.join('.')) ?? value === problem.responsibleObject.name
  const isMentioned = (item: FieldChange): boolean =>
    [item.after, item.before, item.path.at(-1)].some(
      value => value !== '' && typeof value !== 'object' && words.has(String(value)),
    )
  // Each criterion outweighs all the later ones together.
  const rank = (item: FieldChange): number =>
    [isRelevant(item), isMentioned(item), item.path[0] === 'spec', !item.path.includes('annotations')].reduce(
      (sum, isMet) => 2 * sum + Number(isMet),
      0,
    )
  const byRank = Map.groupBy(listFieldChanges(before ?? undefined, after, []), rank)
  const field = byRank.get(Math.max(...byRank.keys()))?.[0]
  if (before === null) return { path: field && isRelevant(field) ? field.path : [], summary: 'Created' }
  if (field === undefined) return { path: [], summary: 'Changed' }
  // A new block, such as an affinity rule, is named as a whole.
  const depth = field.path.findIndex(
    (_, index) => valueAt(before, field.path.slice(0, index + 1)) === undefined,
  )
  const path = depth === -1 ? field.path : field.path.slice(0, depth + 1)
  const name = formatPath(path.slice(typeof path.at(-2) === 'number' ? -3 : -2))
  if (field.after === undefined) return { path: field.path, summary: `${name} removed` }
  return { path: field.path, summary: field.before === undefined ? `${name} added` : `${name} changed` }
}

/** Unlike a diff, this gives the position of every new value, so that an editor can go to its line. */
function listFieldChanges(before: unknown, after: unknown, path: BreakOrigin['path']): FieldChange[] {
  if (ignoredPattern.test(path.join('.')) || isEqual(before, after)) return []
  if (Array.isArray(after)) {
    const oldItems = listOf(before)
    const changes = after.flatMap((item, index) =>
      isEqual(oldItems[index], item) || oldItems.some(old => isEqual(old, item))
        ? []
        : listFieldChanges(oldItems[index], item, [...path, index]),
    )
    return changes.length > 0 ? changes : [{ path, before, after }]
  }
  if (!isMapping(after)) return [{ path, before, after }]
  return Object.keys({ ...after, ...fieldsOf(before) }).flatMap(key =>
    listFieldChanges(at(before, key), at(after, key), [...path, key]),
  )
}
