import { useMemo } from 'react'
import { showDenial } from '#renderer/components/panels/denial.ts'
import { useIsAdmissionHidden } from '#renderer/components/problems/forbiddenKinds.ts'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { useContextLabels, useReadyContexts, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { maxErrorLength } from '#shared/admission/model/errorText.ts'
import { summarizeDenial } from '#shared/admission/trace/denialSummary.ts'
import type { Denial } from '#shared/admission/trace/denials.ts'
import { findPastedErrors } from '#shared/admission/trace/pastedErrors.ts'
import { type ContextCauses, type DenialCause, findProblemsBehind, needsProblems } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { PaletteItem } from './palette.ts'

interface PastedError {
  /** The causes in the current context, then those that exist only in other open contexts. */
  readonly items: readonly PaletteItem[]
  readonly notes: readonly string[]
  /**
   * Whether the first item is in the current context. If the user pressed Enter during the lookup, the item
   * opens only in that case.
   */
  readonly hasLocalCause: boolean
}

const tooLongMessage = `The text is longer than ${maxErrorLength.toLocaleString('en-US')} characters. Paste only the error.`

const isPending = (value: readonly ContextCauses[] | null): boolean =>
  value === null || value.some(({ causes }) => causes.some(({ state }) => state === 'loading'))

/** Looks up the causes of an error pasted into the palette. Null if the text is not an error. */
export function usePastedError(context: ContextId | null, text: string): PastedError | null {
  const denials = useMemo(() => findPastedErrors(text), [text])
  const problems = useProblems(context ?? '')
  const isAdmissionHidden = useIsAdmissionHidden(context ?? '')
  const labelOf = useContextLabels()
  const readyContexts = useReadyContexts()
  const toParams = (contexts: ContextId[]) =>
    denials.length > 0 && contexts.length > 0 ? { contexts, text, namespace: '' } : null
  const currentStream = useStream('admission.causes', toParams(context === null ? [] : [context]))
  const currentCauses = currentStream.value?.[0]?.causes ?? []
  const hasNoLocalCause = (index: number): boolean =>
    context === null ||
    currentStream.error !== null ||
    ['missing', 'unknown'].includes(currentCauses[index]?.state ?? '')
  // List errors first, although kubectl prints warnings first.
  const denialIndexes = [...denials.keys()].sort(
    (a, b) => Number(denials[a]?.isWarning) - Number(denials[b]?.isWarning),
  )
  const otherParams = toParams(
    denialIndexes.some(hasNoLocalCause) ? readyContexts.filter(id => id !== context) : [],
  )
  const otherStream = useStream('admission.causes', otherParams)
  if (denials.length === 0)
    return text.length > maxErrorLength ? { items: [], notes: [tooLongMessage], hasLocalCause: false } : null

  const toItems = ({ context: id, causes }: ContextCauses, indexes: readonly number[]): PaletteItem[] =>
    indexes
      .flatMap(index => causes[index]?.targets ?? [])
      .map(target => ({
        id: urlFor.cause(id, target),
        group: 'Causes',
        title: id === context ? target.title : `${target.title} in context ${labelOf(id)}`,
        detail: target.detail,
        aliases: [],
        run: () => navigate(urlFor.cause(id, target)),
      }))
  const isLoadingCurrent = context !== null && currentStream.error === null && isPending(currentStream.value)
  const isLoadingOthers = otherParams !== null && otherStream.error === null && isPending(otherStream.value)
  if (isLoadingCurrent) return { items: [], notes: ['Looking up the cause…'], hasLocalCause: false }
  const otherItems = (otherStream.value ?? []).flatMap(entry =>
    toItems(entry, denialIndexes.filter(hasNoLocalCause)),
  )
  const problemItems = denials
    .flatMap((denial, index) =>
      ((needsProblems(denial, text) && currentCauses[index]?.targets) || []).flatMap(target =>
        findProblemsBehind(denial, target, problems),
      ),
    )
    .map(({ id, title, detail }): PaletteItem => {
      const run = (): void => navigate(urlFor.overview(context ?? ''))
      return { id, group: 'Causes', title: `Problem: ${title}`, detail, aliases: [], run }
    })
  const explanations = denialIndexes.flatMap(index => {
    const [denial, cause] = [denials[index], currentCauses[index]]
    if (context === null || !denial || denial.attribution.failure) return []
    return isAdmissionHidden || cause?.state === 'unknown'
      ? toExplanationItem(context, denial, text, cause)
      : []
  })
  const items = [
    // Another open context that can read the rule gives a better answer than the text.
    ...(otherItems.length === 0 ? explanations : []),
    ...(currentStream.value ?? []).flatMap(entry => toItems(entry, denialIndexes)),
    ...problemItems,
    ...otherItems,
    ...(otherItems.length === 0 ? [] : explanations),
  ]
  const notes = [
    currentStream.error?.message,
    ...denialIndexes.map(index => currentCauses[index]?.note),
    otherStream.error?.message,
    isLoadingOthers && 'Searching the other open contexts…',
    denialIndexes.some(hasNoLocalCause) &&
      explanations.length === 0 &&
      !isLoadingOthers &&
      otherItems.length === 0 &&
      'If the error came from another cluster, open its context and paste the error again.',
  ]
  return {
    items: [...Map.groupBy(items, ({ id }) => id).values()].flatMap(duplicates => duplicates.slice(0, 1)),
    notes: [...new Set(notes.flatMap(note => (note ? [note] : [])))],
    hasLocalCause:
      items.length > 0 && items[0] !== otherItems[0] && !(isLoadingOthers && items[0] === explanations[0]),
  }
}

/** Opens an explanation of the denial's text, for a user who cannot read its rule. */
function toExplanationItem(
  context: ContextId,
  denial: Denial,
  text: string,
  cause: DenialCause | undefined,
): PaletteItem {
  const { rule, message } = summarizeDenial(denial, text)
  const [target] = cause?.targets ?? []
  const url = target && urlFor.cause(context, target)
  const title = denial.isWarning ? `Warning from ${rule}` : `Denied by ${rule}`
  const run = (): void => showDenial({ context, denial, text, url })
  return { id: `${title} ${message}`, group: 'Causes', title, detail: message, aliases: [], run }
}
