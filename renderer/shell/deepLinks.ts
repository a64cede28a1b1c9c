import { type Address, formatAddress, mapContexts, parseAddress } from '#renderer/routing/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** The result of resolving an external link. */
export type LinkOutcome =
  /** No context needs to be opened, so the app can navigate immediately. */
  | { readonly type: 'navigate'; readonly address: string }
  /** The context is closed or its name is ambiguous, so the user must confirm. */
  | { readonly type: 'confirm'; readonly candidates: readonly ContextEntry[]; readonly address: Address }
  | { readonly type: 'notFound'; readonly name: string | null }

/** Resolves a deep link. Its context may be a local ID or a portable context name. */
export function resolveLink(
  text: string,
  contexts: readonly ContextEntry[],
  isOpen: (context: ContextId) => boolean,
): LinkOutcome {
  const parsed = parseAddress(text)
  if (parsed === null) return { type: 'notFound', name: null }
  const address = mapContexts(parsed, context => {
    const [match, ...others] = findContexts(context, contexts)
    return match !== undefined && others.length === 0 ? match.id : context
  })
  if (!('context' in address)) return { type: 'navigate', address: formatAddress(address) }
  const candidates = findContexts(address.context, contexts)
  const [first, ...others] = candidates
  if (first === undefined) return { type: 'notFound', name: address.context }
  const filtered = omitClosedContexts(address, isOpen)
  if (others.length === 0 && isOpen(first.id))
    return { type: 'navigate', address: formatAddress({ ...filtered, context: first.id }) }
  return { type: 'confirm', candidates, address: filtered }
}

function findContexts(idOrName: string, contexts: readonly ContextEntry[]): readonly ContextEntry[] {
  const exactMatches = contexts.filter(({ id }) => id === idOrName)
  return exactMatches.length > 0 ? exactMatches : contexts.filter(({ name }) => name === idOrName)
}

/** Drops closed contexts from a multi-context list, because the user confirms only the primary context. */
function omitClosedContexts<A extends Address>(address: A, isOpen: (context: ContextId) => boolean): A {
  if (address.view !== 'list') return address
  return { ...address, query: { ...address.query, merged: address.query.merged.filter(isOpen) } }
}
