import { useLatest } from '#renderer/components/ui/index.ts'
import { type AdmissionQuery, navigate, urlFor } from '#renderer/routing/index.ts'
import { Playground, type PlaygroundProps } from './Playground.tsx'

/** A Playground that stores all of its state in the URL. */
export function PlaygroundView({
  context,
  input,
  query,
}: Pick<PlaygroundProps, 'context' | 'input' | 'query'>) {
  const effectiveQuery: AdmissionQuery =
    query.object.type === 'unknown' ? { ...query, object: { type: 'stored' } } : query
  // One click can make two changes before the URL updates, so accumulate them in a ref.
  const latest = useLatest({ input, query: effectiveQuery })
  const updateUrl = (replace: boolean) => {
    navigate(urlFor.playground(context, latest.current.input, latest.current.query), { replace })
  }
  return (
    <Playground
      context={context}
      input={input}
      query={effectiveQuery}
      onInputChange={patch => {
        const isTyping = patch.text !== undefined && patch.text !== '' && patch.type === undefined
        latest.current = { ...latest.current, input: { ...latest.current.input, ...patch } }
        updateUrl(isTyping)
      }}
      onQueryChange={patch => {
        const isTyping = latest.current.query.object.type === 'text' && patch.object !== undefined
        latest.current = {
          ...latest.current,
          // `isTextAway` means that the YAML exists only in another window, which an edit overrides.
          query: { ...latest.current.query, ...patch, isTextAway: false },
        }
        updateUrl(isTyping)
      }}
    />
  )
}
