import type { Sources } from '#main/cluster/live/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import { getEngineResources, readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineObjects, EngineState } from '#shared/admission/engines/model.ts'
import { type SourceLoadState, toSourceLoadState } from '#shared/kube/index.ts'

export function toEngineObjects(sources: Sources): EngineObjects {
  return {
    servedApis: sources.servedApis,
    objects: ({ group, kind, namespace, name }) =>
      sources.readKind(group, kind, {
        namespace,
        ...(name === '' ? { allowPartial: namespace === '' } : { fieldSelector: nameSelector(name) }),
        ...(group === '' && kind === 'Secret' && { format: 'metadata' }),
      }),
  }
}

/** Reads Kyverno and Gatekeeper objects, if installed. */
export function readEngineState(sources: Sources): {
  readonly state: EngineState
  readonly loadStates: readonly SourceLoadState[]
} {
  const source = toEngineObjects(sources)
  const loadStates = getEngineResources(sources.servedApis).map(({ group, kind }) =>
    toSourceLoadState(kind, source.objects({ group, version: '', kind, namespace: '', name: '' })),
  )
  for (const group of sources.servedApis.failedGroups)
    if (/(kyverno\.io|gatekeeper\.sh)$/.test(group))
      loadStates.push(toSourceLoadState(group, sources.readKind(group, '')))
  // Two API groups have the kind PolicyException, and the catalog keeps the last state of each kind.
  loadStates.sort((a, b) => Number(a.state !== 'live') - Number(b.state !== 'live'))
  return { state: readEngines(source), loadStates }
}
