import type { Sources } from '#main/cluster/live/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import { getEngineResources, readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineState } from '#shared/admission/engines/model.ts'
import { type ObjectListState, type ObjectQuery, type SourceNote, toSourceNote } from '#shared/kube/index.ts'

/** Reads Kyverno and Gatekeeper objects, if installed. `notes` holds the load state of each kind. */
export function readEngineSnapshot(sources: Sources): {
  readonly state: EngineState
  readonly notes: readonly SourceNote[]
} {
  const readObjects = ({ group, kind, namespace, name }: Omit<ObjectQuery, 'version'>): ObjectListState =>
    sources.readKind(group, kind, {
      namespace,
      ...(name === '' ? { allowPartial: namespace === '' } : { fieldSelector: nameSelector(name) }),
    })
  const notes = getEngineResources(sources.served).map(({ group, kind }) =>
    toSourceNote(kind, readObjects({ group, kind, namespace: '', name: '' })),
  )
  for (const group of sources.served.failedGroups)
    if (/(kyverno\.io|gatekeeper\.sh)$/.test(group))
      notes.push(toSourceNote(group, sources.readKind(group, '')))
  return { state: readEngines({ served: sources.served, objects: readObjects }), notes }
}
