import { type EngineState, engineResources, readEngines } from '../../shared/admission/engines/index.ts'
import { type Known, noteOf, type SourceNote, type WantedObjects } from '../../shared/kube/index.ts'
import type { Sources } from '../live/index.ts'
import { nameSelector } from '../watch/index.ts'

/** Kyverno's and Gatekeeper's objects, and the state of each kind. Reads nothing if neither is installed. */
export function engineSnapshot(sources: Sources): {
  readonly state: EngineState
  readonly notes: readonly SourceNote[]
} {
  const objects = ({ group, kind, namespace, name }: Omit<WantedObjects, 'version'>): Known =>
    sources.readKind(group, kind, {
      namespace,
      ...(name === '' ? { allowPartial: namespace === '' } : { fieldSelector: nameSelector(name) }),
    })
  const notes = engineResources(sources.served).map(({ group, kind }) =>
    noteOf(kind, objects({ group, kind, namespace: '', name: '' })),
  )
  for (const group of sources.served.failedGroups)
    if (/(kyverno\.io|gatekeeper\.sh)$/.test(group)) notes.push(noteOf(group, sources.readKind(group, '')))
  return { state: readEngines({ served: sources.served, objects }), notes }
}
