/**
 * Dependencies of the resource map and the problem list. Watched objects are indexed by their relationships
 * (`graph.ts`), `diagnosis.ts` finds the root causes of failures, and `drawing.ts` produces the nodes and
 * edges to display.
 */

import { sharedState, type ViewDependencies } from '#main/cluster/live/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { HandlersOf, ResourceMap } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { EvidenceSources } from './evidence.ts'
import { type Compute, LiveGraph, type LiveGraphSetup } from './liveGraph.ts'
import { objectMap } from './objectMap.ts'
import { findProblems } from './problems.ts'
import { type MapContent, ScopeMap } from './scopeMap.ts'

interface GraphDependencies extends ViewDependencies {
  readonly evidence: EvidenceSources
  /** The time of a snapshot in milliseconds since the epoch. Null for a cluster. */
  readonly takenAt: (context: ContextId) => number | null
}

const mapIntervalMs = 100
const problemsIntervalMs = 500

export function createGraph(deps: GraphDependencies): HandlersOf<'graph'> {
  const { contexts, clock, takenAt } = deps
  const createSetup = (context: ContextId, notify: () => void): LiveGraphSetup => ({
    ...deps,
    api: contexts.get(context),
    notify,
    now: () => takenAt(context) ?? clock.now(),
  })
  const background = sharedState(
    ({ context }, notify) =>
      new LiveGraph(createSetup(context, notify), problemsIntervalMs, findProblems({ isBackground: true })),
  )
  return {
    'graph.map': ({ context, scope, options: initial }, notify) => {
      let options = initial
      const groups = new ScopeMap(scope.type === 'namespace' ? scope.namespace : '')
      const compute: Compute<MapContent> =
        scope.type === 'object'
          ? objectMap(scope, () => options)
          : (...args) => groups.compute(...args, options)
      const live = new LiveGraph(createSetup(context, notify), mapIntervalMs, compute)
      return {
        take: () => withoutAbsentKinds(live.take()),
        update: next => {
          options = next
          live.update()
        },
        close: () => live.close(),
      }
    },
    'graph.problems': ({ context, ...options }, notify) =>
      options.isBackground
        ? background(contexts.get(context), notify)
        : new LiveGraph(createSetup(context, notify), problemsIntervalMs, findProblems(options)),
  }
}

/** Omits warnings for kinds that a snapshot lacks. References to them are drawn as unknown. */
function withoutAbsentKinds(map: ResourceMap | undefined): ResourceMap | undefined {
  return map && { ...map, unreadable: map.unreadable.filter(({ error }) => !isNotInSnapshot(error)) }
}
