/**
 * Handlers for the resource map and the problem list. Watched objects are indexed by their relationships
 * (`graph.ts`), `diagnosis.ts` finds the root causes of failures, and `mapBuilder.ts` produces the nodes and
 * edges to display.
 */

import { shareStream, type ViewDependencies } from '#main/cluster/live/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { HandlersOf, ResourceMap } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { EvidenceSources } from './evidence.ts'
import { type GraphQuery, LiveGraph, type LiveGraphOptions } from './liveGraph.ts'
import { createObjectMapQuery } from './objectMap.ts'
import { createProblemsQuery } from './problems.ts'
import { type MapContent, ScopeMap } from './scopeMap.ts'

interface GraphDependencies extends ViewDependencies {
  readonly evidence: EvidenceSources
  /** The time of a snapshot in milliseconds since the epoch. Null for a live cluster. */
  readonly getSnapshotTime: (context: ContextId) => number | null
}

const mapIntervalMs = 100
const problemsIntervalMs = 500

export function createGraphHandlers(deps: GraphDependencies): HandlersOf<'graph'> {
  const { contexts, clock, getSnapshotTime } = deps
  const createOptions = (context: ContextId, notify: () => void): LiveGraphOptions => ({
    ...deps,
    api: contexts.get(context),
    notify,
    now: () => getSnapshotTime(context) ?? clock.now(),
  })
  const watchBackgroundProblems = shareStream(({ context }, notify) => {
    const options = createOptions(context, notify)
    return new LiveGraph(options, problemsIntervalMs, createProblemsQuery({ isBackground: true }))
  })
  return {
    'graph.map': ({ context, scope, options: initialOptions }, notify) => {
      let options = initialOptions
      const scopeMap = new ScopeMap(scope.type === 'namespace' ? scope.namespace : '')
      const compute: GraphQuery<MapContent> =
        scope.type === 'object'
          ? createObjectMapQuery(scope, () => options)
          : (...args) => scopeMap.compute(...args, options)
      const liveGraph = new LiveGraph(createOptions(context, notify), mapIntervalMs, compute)
      return {
        nextValue: () => withoutAbsentKinds(liveGraph.nextValue()),
        update: next => {
          options = next
          liveGraph.update()
        },
        close: () => liveGraph.close(),
      }
    },
    'graph.problems': ({ context, ...options }, notify) =>
      options.isBackground
        ? watchBackgroundProblems(contexts.get(context), notify)
        : new LiveGraph(createOptions(context, notify), problemsIntervalMs, createProblemsQuery(options)),
  }
}

/** Omits warnings for kinds that a snapshot lacks. References to them are drawn as unknown. */
function withoutAbsentKinds(map: ResourceMap | undefined): ResourceMap | undefined {
  return map && { ...map, unreadable: map.unreadable.filter(({ error }) => !isNotInSnapshot(error)) }
}
