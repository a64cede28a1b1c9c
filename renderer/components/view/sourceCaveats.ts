import { formatNameList } from '#shared/admission/model/format.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'
import type { Caveat } from './CaveatChip.tsx'

const maxKinds = 6

/** The kinds that are forbidden, failed to load or are not served. Kinds with the same cause share a caveat. */
export function getSourceCaveats(sources: readonly SourceLoadState[]): readonly Caveat[] {
  const missing = sources.filter(({ state }) => state === 'unreadable' || state === 'notServed')
  const groups = Map.groupBy(missing, source => describeMissing(source, ''))
  return [...groups.values()].flatMap(group => {
    const kinds = formatNameList(
      group.map(({ kind }) => kind),
      maxKinds,
    )
    return group[0] ? [{ type: 'gap', text: describeMissing(group[0], kinds) }] : []
  })
}

function describeMissing({ state, error }: SourceLoadState, kinds: string): string {
  if (state === 'notServed') return `The API server does not serve ${kinds}.`
  if (error?.kind === 'denied') return `No permission to list ${kinds} objects at the cluster scope.`
  if (isNotInSnapshot(error)) return `The snapshot does not include all ${kinds} objects.`
  return `Could not load ${kinds} objects: ${error?.message}`
}
