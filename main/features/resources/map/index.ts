/** Draws the cluster model and its diagnosis as nodes and edges. */

import { type DiagnosisDependencies, watchDiagnosis } from '#main/cluster/diagnosis/index.ts'
import { mapStream } from '#main/cluster/live/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { HandlersOf, MapOptions, ResourceMap } from '#shared/ipc/index.ts'
import { drawObjectMap } from './objectMap.ts'
import { type MapContent, ScopeMap } from './scopeMap.ts'

const intervalMs = 100
const summaryIntervalMs = 500

export function createMapHandlers(deps: DiagnosisDependencies): Pick<HandlersOf<'graph'>, 'graph.map'> {
  return {
    'graph.map': ({ context, scope, options: initialOptions }, notify) => {
      const api = deps.contexts.get(context)
      let options = initialOptions
      const getOptions = (): MapOptions => options
      const stream = watchDiagnosis<MapContent, MapOptions>(deps, {
        context,
        notify,
        intervalMs: options.summarize ? summaryIntervalMs : intervalMs,
        createQuery: liveModel =>
          scope.type === 'object'
            ? {
                getScope: () => null,
                compute: async diagnosis => drawObjectMap(api, diagnosis, scope, options),
              }
            : new ScopeMap(liveModel, scope.namespace, getOptions),
        onUpdate: next => {
          options = next
        },
      })
      return mapStream(stream, withoutAbsentKinds)
    },
  }
}

/** Omits warnings for kinds that a snapshot lacks. References to them are drawn as unknown. */
function withoutAbsentKinds(map: ResourceMap): ResourceMap {
  return { ...map, unreadable: map.unreadable.filter(({ error }) => !isNotInSnapshot(error)) }
}
