import type { OverviewSource } from '#shared/ipc/index.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'
import type { Caveat } from './CaveatChip.tsx'

/** The lists that could not be read, or only in part. `ConnectionBanners` covers those that are loading or stale. */
export function getListCaveats(sources: readonly OverviewSource[]): readonly Caveat[] {
  return sources.flatMap(({ kind, state, error, namespaces }): Caveat | [] => {
    const detail = error?.message
    if (state === 'unreadable') return { type: 'gap', text: `Could not list ${kind}s.`, detail }
    if (error === null || state === 'stale') return []
    const text =
      namespaces.length === 0
        ? `Some ${kind}s may be missing.`
        : `Showing only ${kind}s in ${namespaces.join(', ')}.`
    return { type: 'gap', text, detail }
  })
}

export function toLoadStates(sources: readonly OverviewSource[]): readonly SourceLoadState[] {
  return sources.map(({ kind, state, since }) => ({ kind, state, since }))
}
