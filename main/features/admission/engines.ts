import type { Sources } from '#main/cluster/live/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import { getEngineResources, readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineState } from '#shared/admission/engines/model.ts'
import {
  type ObjectListState,
  type ObjectQuery,
  type SourceLoadState,
  toSourceLoadState,
} from '#shared/kube/index.ts'

/** Reads Kyverno and Gatekeeper objects, if installed. */
export function readEngineState(sources: Sources): {
  readonly state: EngineState
  readonly loadStates: readonly SourceLoadState[]
} {
  const readObjects = ({ group, kind, namespace, name }: Omit<ObjectQuery, 'version'>): ObjectListState =>
    sources.readKind(group, kind, {
      namespace,
      ...(name === '' ? { allowPartial: namespace === '' } : { fieldSelector: nameSelector(name) }),
    })
  const loadStates = getEngineResources(sources.servedApis).map(({ group, kind }) =>
    toSourceLoadState(kind, readObjects({ group, kind, namespace: '', name: '' })),
  )
  for (const group of sources.servedApis.failedGroups)
    if (/(kyverno\.io|gatekeeper\.sh)$/.test(group))
      loadStates.push(toSourceLoadState(group, sources.readKind(group, '')))
  // Two API groups have the kind PolicyException, and the catalog keeps the last state of each kind.
  loadStates.sort((a, b) => Number(a.state !== 'live') - Number(b.state !== 'live'))
  return { state: readEngines({ servedApis: sources.servedApis, objects: readObjects }), loadStates }
}
