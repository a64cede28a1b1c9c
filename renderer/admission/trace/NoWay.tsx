import type { TraceView } from '../../../shared/ipc/index.ts'
import { visibleText } from '../../../shared/kube/index.ts'
import { EmptyState, useLater } from '../../ui/index.ts'
import type { RequestState } from './useRequest.ts'

/** What stands in place of the way: what is missing from the question, read, or wrong. */
export function NoWay({ request: { asked, state } }: { readonly request: RequestState }) {
  if (asked.type === 'missing') return <Missing what={asked.what} />
  const { view, error } = state
  if (error !== null)
    return (
      <EmptyState
        meaning="bad"
        title="Could not trace the request"
        detail={error.message}
        causes={error.causes}
      />
    )
  if (view === null || view.state === 'traced') return <Reading text="Loading admission configuration…" />
  if (view.state === 'reading')
    return <Reading text={`Loading admission configuration: ${view.done} of ${view.wanted}`} />
  return (
    <EmptyState
      meaning="warning"
      title="Invalid request"
      detail={invalidInWords(asked, view)}
      causes={view.error.causes}
    />
  )
}

/** What is wrong with the text and where; that its kind is no kind of the server is told before all else. */
export function invalidInWords(
  asked: RequestState['asked'],
  view: Extract<TraceView, { readonly state: 'invalid' }>,
): string {
  // Without a known kind the request used a placeholder, so a kind mismatch would name the wrong kind.
  const isAboutKind = view.field === 'apiVersion' || view.field === 'kind'
  const lack = asked.type === 'question' ? asked.lacksKind : undefined
  if (lack !== undefined && isAboutKind) return visibleText(lack)
  return `${view.error.message}${placeOf(view)}`
}

/** ` Line 3, column 5.`, where the text is at fault. */
export function placeOf({ line, column }: Extract<TraceView, { readonly state: 'invalid' }>): string {
  if (line === undefined) return ''
  return column === undefined ? ` Line ${line}.` : ` Line ${line}, column ${column}.`
}

function Reading({ text }: { readonly text: string }) {
  return useLater(200) ? <EmptyState title={text} /> : null
}

function Missing({ what }: { readonly what: 'kind' | 'text' | 'name' | 'discovery' }) {
  switch (what) {
    case 'discovery':
      return <Reading text="Loading resource kinds…" />
    case 'kind':
      return (
        <EmptyState
          title="Select a kind"
          detail="The object has no kind, or the cluster does not serve its kind. Set apiVersion and kind in the YAML, or use the Kind menu."
        />
      )
    case 'name':
      return (
        <EmptyState
          title="Select an object"
          detail="Use the Kind, Namespace and Name menus to select an existing object."
        />
      )
    case 'text':
      return (
        <EmptyState
          title="Trace a request through admission"
          detail="See which policies and webhooks would change or deny an object. Paste its YAML, or select “existing” in the Object menu. Nothing is applied to the cluster."
        />
      )
  }
}
