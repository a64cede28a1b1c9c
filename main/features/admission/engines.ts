import type { Sources } from '#main/cluster/live/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import { engineResources, readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineState } from '#shared/admission/engines/model.ts'
import { type ObjectListState, type ObjectQuery, type SourceNote, toSourceNote } from '#shared/kube/index.ts'

/** Kyverno's and Gatekeeper's objects, and the state of each kind. Reads nothing if neither is installed. */
export function engineSnapshot(sources: Sources): {
  readonly state: EngineState
  readonly notes: readonly SourceNote[]
} {
  const objects = ({ group, kind, namespace, name }: Omit<ObjectQuery, 'version'>): ObjectListState =>
    sources.readKind(group, kind, {
      namespace,
      ...(name === '' ? { allowPartial: namespace === '' } : { fieldSelector: nameSelector(name) }),
    })
  const notes = engineResources(sources.served).map(({ group, kind }) =>
    toSourceNote(kind, objects({ group, kind, namespace: '', name: '' })),
  )
  for (const group of sources.served.failedGroups)
    if (/(kyverno\.io|gatekeeper\.sh)$/.test(group))
      notes.push(toSourceNote(group, sources.readKind(group, '')))
  return { state: readEngines({ served: sources.served, objects }), notes }
}
