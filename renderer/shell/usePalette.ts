import { useEffect, useMemo, useState } from 'react'
import { findReportLink } from '#shared/admission/trace/denialSummary.ts'
import {
  findBestMatches,
  getEnterDelayMs,
  isExactMatch,
  type PaletteItem,
  stabilizeOrder,
} from './palette.ts'
import { type ObjectSearch, useObjectSearch } from './useObjectSearch.ts'
import { type PaletteItemOptions, usePaletteItems } from './usePaletteItems.ts'
import { usePastedError } from './usePastedError.ts'

interface PaletteState {
  readonly text: string
  readonly items: readonly PaletteItem[]
  /** -1 if there are no items. */
  readonly selectedIndex: number
  readonly search: ObjectSearch
  /** Null unless the text is an error message. */
  readonly errorNotes: readonly string[] | null
  /** The user pressed Enter, and the best match is not known yet. */
  readonly isWaiting: boolean
  setText(text: string): void
  select(index: number): void
  submit(): void
}

/** The user's selection, with the rows that were shown when it was made. */
interface Selection {
  readonly id: string
  readonly shownItems: readonly PaletteItem[]
}

const maxItems = 60
const maxCommandLength = 2048
const searchDelayMs = 150
/** Text that exactly matches a command, such as `po`, is rarely an object search, so wait longer. */
const searchDelayAfterExactMatchMs = 600

/** Manages the palette's text, rows and selection. Late results never move the user's selection. */
export function usePalette(source: PaletteItemOptions, run: (item: PaletteItem) => void): PaletteState {
  const [{ text, typedAt }, setInput] = useState({ text: '', typedAt: 0 })
  const [selection, setSelection] = useState<Selection | null>(null)
  const [isWaiting, setIsWaiting] = useState(false)
  const query = text.trim().startsWith('gatehouse://') ? '' : text
  const pastedError = usePastedError(source.context, query.replaceAll('↵', '\n'))
  const commands = usePaletteItems(source, text)
  const canBeCommand = text.length <= maxCommandLength
  const commandMatches = useMemo(
    () => (canBeCommand ? findBestMatches(commands, text, maxItems) : []),
    [commands, text, canBeCommand],
  )
  const isExact = isExactMatch(commandMatches[0], text)
  const delayMs = isWaiting ? 0 : isExact ? searchDelayAfterExactMatchMs : searchDelayMs
  const search = useObjectSearch(source.context, pastedError === null ? query : '', delayMs)
  const ranked = useMemo(
    () => findBestMatches([...commandMatches, ...search.items], text, maxItems),
    [commandMatches, search.items, text],
  )
  const isTruncated = ranked.length === maxItems || (search.results?.total ?? 0) > search.items.length
  const items = stabilizeOrder(
    [...(pastedError?.items ?? []), ...ranked],
    selection?.shownItems ?? [],
    isTruncated,
  )
  const userChoiceIndex = items.findIndex(({ id }) => id === selection?.id)
  const selectedIndex = userChoiceIndex >= 0 || items.length === 0 ? userChoiceIndex : 0
  // Objects that matched the previous text stay visible for a moment, but Enter must not open them.
  const itemToRun =
    userChoiceIndex >= 0
      ? items[userChoiceIndex]
      : pastedError === null && search.results === null
        ? commandMatches[0]
        : items[0]
  const isChoiceFinal =
    userChoiceIndex >= 0 ||
    isExact ||
    text.trim() === '' ||
    search.error !== '' ||
    search.results?.isTopHitFinal
  const getRemainingMs = (): number => {
    if (pastedError !== null) return pastedError.hasLocalCause ? 0 : Number.POSITIVE_INFINITY
    return isChoiceFinal ? 0 : typedAt + getEnterDelayMs(itemToRun, text) - performance.now()
  }
  const runItem = (): void => {
    setIsWaiting(false)
    if (itemToRun !== undefined) run(itemToRun)
  }
  useEffect(() => {
    const waitMs = getRemainingMs()
    if (!isWaiting || waitMs === Number.POSITIVE_INFINITY) return
    const timer = setTimeout(runItem, waitMs)
    return () => clearTimeout(timer)
  })
  return {
    text,
    items,
    selectedIndex,
    search,
    errorNotes: pastedError?.notes ?? null,
    isWaiting,
    setText: next => {
      setInput({ text: findReportLink(next) ?? next, typedAt: performance.now() })
      setSelection(null)
      setIsWaiting(false)
    },
    select: index => {
      const id = items[index]?.id
      if (id === undefined || id === selection?.id) return
      setSelection({ id, shownItems: items })
      setIsWaiting(false)
    },
    submit: () => {
      const mustWait = pastedError === null ? getRemainingMs() > 0 : itemToRun === undefined
      if (mustWait) setIsWaiting(true)
      else runItem()
    },
  }
}
