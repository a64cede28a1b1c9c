import { Age } from '#renderer/components/ui/index.ts'
import type { OverviewSource } from '#shared/ipc/index.ts'
import { StatusNote } from './StatusNote.tsx'

/** Shows a note for each data source that is loading, unreadable, stale or incomplete. */
export function SourceNotes({ sources }: { readonly sources: readonly OverviewSource[] }) {
  return sources.map(source => <SourceNote key={source.kind} source={source} />)
}

function SourceNote({ source }: { readonly source: OverviewSource }) {
  const { kind, state, error, since, namespaces, received, expected } = source
  const plural = `${kind}s`
  const detail = error?.message
  if (state === 'loading' && received > 0) {
    const total = expected === null ? '' : ` of ${expected.toLocaleString()}`
    return <StatusNote title={`Loading ${plural}`} detail={`${received.toLocaleString()}${total}`} />
  }
  if (state === 'unreadable')
    return <StatusNote tone="unknown" title={`Could not list ${plural}`} detail={detail} />
  if (state === 'stale') {
    const title = (
      <>
        {plural} last updated <Age since={since} /> ago
      </>
    )
    return <StatusNote tone="warning" title={title} detail={detail} />
  }
  if (error === null) return null
  const title =
    namespaces.length === 0
      ? `Some ${plural} may be missing`
      : `Showing only ${plural} in ${namespaces.join(', ')}`
  return <StatusNote tone="unknown" title={title} detail={detail} />
}
