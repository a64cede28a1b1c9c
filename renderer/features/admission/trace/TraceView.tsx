import { Banner } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import { type AdmissionQuery, navigate, urlFor } from '#renderer/routing/index.ts'
import { DryRunButton } from './DryRunButton.tsx'
import { parseManifestIdentity } from './manifestIdentity.ts'
import { RequestBar } from './RequestBar.tsx'
import { findResourceInfo } from './resolveRequest.ts'
import { SaveTestButton } from './SaveTestButton.tsx'
import { TraceResult } from './TraceResult.tsx'
import { useTraceRequest } from './useTraceRequest.ts'

interface TraceViewProps extends ContextProps {
  readonly query: AdmissionQuery
}

const podsResource = { group: '', version: 'v1', resource: 'pods' }

/** Traces an object through admission. Without an object, shows which policies and webhooks match a kind. */
export function TraceView({ context, query }: TraceViewProps) {
  const { object, resource, namespace, name } = query
  const text = object.type === 'stored' ? null : object.type === 'text' ? object.text : ''
  const hasObject = text === null ? name !== '' && resource !== null : text.trim() !== ''
  const request = useTraceRequest(
    context,
    hasObject
      ? query
      : { ...query, resource: resource ?? podsResource, name: '', object: { type: 'unknown' } },
  )
  const { discovery, resolved } = request
  const updateQuery = (patch: Partial<AdmissionQuery>, replace = false) => {
    const next = { ...query, ...patch, isTextAway: false } // Clears the missing-YAML banner.
    const nextResource = next.object.type === 'stored' ? (next.resource ?? podsResource) : next.resource
    navigate(urlFor.trace(context, { ...next, resource: nextResource }), { replace })
  }
  // Edits replace the current history entry instead of adding one per keystroke.
  const onTextChange = (next: string) =>
    updateQuery({ object: { type: 'text', text: next }, name: '' }, object.type === 'text')
  const isResolved = resolved.type === 'complete'
  return (
    <div className={viewStyles.view}>
      <RequestBar
        context={context}
        discovery={discovery}
        query={query}
        request={isResolved && resolved.kindError === undefined ? resolved.request : null}
        kind={isResolved ? resolved.kind : findResourceInfo(discovery, resource)}
        onChange={updateQuery}
      >
        <SaveTestButton context={context} request={request} />
        <DryRunButton context={context} request={request} />
      </RequestBar>
      {query.isTextAway && (
        <Banner tone="unknown">
          This link does not include the object’s YAML, because the YAML is too long or contains a Secret.
          Paste the YAML again.
        </Banner>
      )}
      <TraceResult
        context={context}
        request={request}
        resetKey={JSON.stringify(text ? parseManifestIdentity(text) : [resource, namespace, name])}
        text={text}
        onTextChange={onTextChange}
      />
    </div>
  )
}
