/** Many DaemonSets match no node on purpose, so one is reported only if its last rollout lost them all. */

import { type GraphResource, nodeKind } from '#main/cluster/model/index.ts'
import { readRevisions, readWrites } from '#shared/changes/index.ts'
import { itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { matchesNodeAffinity, toleratesNode } from '#shared/scheduling/index.ts'
import { createExplanation, type Explanation, minuteMs, type RuleContext } from './causes.ts'

/** After this time, the change counts as intended. */
const recentMs = 24 * 60 * minuteMs

export function isIdleDaemonSet({ kind, health }: GraphResource): boolean {
  return kind.key === 'apps/DaemonSet' && health.ready === '0/0'
}

export function explainIdleDaemonSet(
  resource: GraphResource,
  { model, now }: RuleContext,
): Explanation | null {
  const { namespace, name } = resource
  const read = (kind: string): readonly KubeObject[] =>
    itemsOf(model.sources.readKind('apps', kind, { namespace }))
  const object = read('DaemonSet').find(({ metadata }) => metadata.name === name)
  if (
    !object ||
    object.metadata.generation === 1 ||
    !readWrites(object).some(({ time }) => now - time < recentMs)
  )
    return null
  const revisions = readRevisions(object, read('ControllerRevision'))
  const recent = revisions.filter(({ at }) => now - at < recentMs)
  if (recent.length === 0) return null
  const nodes = model.list(nodeKind, '').resources.flatMap(({ excerpt }) => excerpt ?? [])
  const index = revisions.findIndex(({ template }) =>
    nodes.some(node => matchesNodeAffinity(template, node) && toleratesNode(template, node)),
  )
  const lost = revisions[index - 1]
  if (lost === undefined || !recent.includes(lost)) return null
  return createExplanation('scheduling', resource, {
    title: `DaemonSet ${name} no longer matches any node`,
    detail: `Revision ${lost.revision} changed its node selector, affinity or tolerations.`,
    since: lost.at,
  })
}
