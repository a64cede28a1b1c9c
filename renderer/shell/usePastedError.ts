import { useMemo } from 'react'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { useContextLabels, useSessions, useStream } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import { looksLikeError, maxErrorLength } from '#shared/admission/model/errorText.ts'
import { findDenials, isMalfunction } from '#shared/admission/trace/denials.ts'
import { type ContextCauses, problemsOf } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { PaletteItem } from './palette.ts'

interface PastedError {
  /** The causes in the current context, then those that exist only in other open contexts. */
  readonly items: readonly PaletteItem[]
  readonly notes: readonly string[]
  /** The first item is in the current context, so an Enter that was pressed early can open it. */
  readonly hasOwnCause: boolean
}

const isPending = (value: readonly ContextCauses[] | null): boolean =>
  value === null || value.some(({ causes }) => causes.some(({ state }) => state === 'loading'))

/** The causes of an error in the palette. Null if the text is not an error. */
export function usePastedError(context: ContextId | null, text: string): PastedError | null {
  const denials = useMemo(() => findDenials(text), [text])
  const problems = useProblems(context ?? '')
  const labelOf = useContextLabels()
  const ready = (useSessions() ?? []).filter(({ phase }) => phase === 'ready').map(each => each.context)
  const paramsFor = (contexts: ContextId[]) =>
    denials.length > 0 && contexts.length > 0 ? { contexts, text, namespace: '' } : null
  const here = useStream('admission.causes', paramsFor(context === null ? [] : [context]))
  const own = here.value?.[0]?.causes ?? []
  const isAbsent = (index: number): boolean =>
    context === null || here.error !== null || ['missing', 'unknown'].includes(own[index]?.state ?? '')
  // Errors come before warnings, which kubectl prints first.
  const order = [...denials.keys()].sort(
    (a, b) => Number(denials[a]?.isWarning) - Number(denials[b]?.isWarning),
  )
  const otherParams = paramsFor(order.some(isAbsent) ? ready.filter(id => id !== context) : [])
  const others = useStream('admission.causes', otherParams)
  if (denials.length === 0)
    return looksLikeError(text) ? { items: [], notes: [unrecognized(text)], hasOwnCause: false } : null

  const itemsOf = ({ context: id, causes }: ContextCauses, indexes: readonly number[]): PaletteItem[] =>
    indexes
      .flatMap(index => causes[index]?.targets ?? [])
      .map(target => ({
        id: addressOf.cause(id, target),
        group: 'Causes',
        title: id === context ? target.title : `${target.title} in context ${labelOf(id)}`,
        detail: target.detail,
        aliases: [],
        run: () => navigate(addressOf.cause(id, target)),
      }))
  const isLoadingHere = context !== null && here.error === null && isPending(here.value)
  const isLoadingOthers = otherParams !== null && others.error === null && isPending(others.value)
  if (isLoadingHere) return { items: [], notes: ['Looking up the cause…'], hasOwnCause: false }
  const elsewhere = (others.value ?? []).flatMap(each => itemsOf(each, order.filter(isAbsent)))
  const roots = denials
    .flatMap((denial, index) => (isMalfunction(denial) && own[index]?.targets) || [])
    .flatMap(({ object }) => problemsOf(problems, object))
    .map(({ id, title, detail }): PaletteItem => {
      const run = (): void => navigate(addressOf.overview(context ?? ''))
      return { id, group: 'Causes', title: `Problem: ${title}`, detail, aliases: [], run }
    })
  const items = [...(here.value ?? []).flatMap(each => itemsOf(each, order)), ...roots, ...elsewhere]
  const notes = [
    here.error?.message,
    ...order.map(index => own[index]?.note),
    others.error?.message,
    isLoadingOthers && 'Searching the other open contexts…',
    order.some(isAbsent) &&
      !isLoadingOthers &&
      elsewhere.length === 0 &&
      'If the error came from another cluster, open its context and paste the error again.',
  ]
  return {
    items: [...Map.groupBy(items, ({ id }) => id).values()].flatMap(same => same.slice(0, 1)),
    notes: [...new Set(notes.flatMap(note => (note ? [note] : [])))],
    hasOwnCause: items.length > elsewhere.length,
  }
}

function unrecognized(text: string): string {
  return text.length > maxErrorLength
    ? `The text is longer than ${maxErrorLength.toLocaleString('en-US')} characters. Paste only the error.`
    : 'Error not recognized. Paste a complete admission, RBAC, conversion, discovery, timeout or Helm error.'
}
