import { type RefObject, useEffect, useRef, useState } from 'react'
import type { ManifestEditorHandle } from '#renderer/components/yaml/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { FieldConflict } from '#shared/ipc/index.ts'
import type { FieldPath } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import type { OpenDraft } from './useDraft.ts'

/** Milliseconds between two merges: an object may change faster than it can be read. */
const mergeDelay = 250

export interface Merging {
  /** In words, what came into the text by itself. */
  readonly taken: readonly string[]
  /** Fields that both changed and that are not decided yet. */
  readonly conflicts: readonly FieldConflict[]
  readonly error: string | null
  readonly decide: (conflict: FieldConflict, side: Side) => void
}

type Side = 'mine' | 'theirs'
type Decided = readonly { readonly conflict: FieldConflict; readonly side: Side }[]

/**
 * Live changes come into the text by themselves, except where both changed the same field: that is asked about until
 * it is decided, after a reload too.
 * @param isPaused the text has to stay as it is: it is being reviewed or sent, or it is a patch
 */
export function useMerging(
  open: OpenDraft,
  editor: RefObject<ManifestEditorHandle | null>,
  isPaused: boolean,
): Merging {
  const [taken, setTaken] = useState<readonly string[]>([])
  const [conflicts, setConflicts] = useState<readonly FieldConflict[]>([])
  const [decided, setDecided] = useState<Decided>([])
  const [error, setError] = useState<string | null>(null)
  const id = open.draft?.id ?? ''
  const isChanged = open.draft?.liveState === 'changed'
  const merge = async (signal: AbortSignal): Promise<void> => {
    const before = open.latest()
    const theirs = decided.flatMap(({ conflict, side }): FieldPath[] =>
      side === 'theirs' ? [conflict.path] : [],
    )
    const found = await engine.call('writes.rebase', { id, text: before, theirs }, signal)
    // Typed meanwhile: the next turn merges into that.
    if (signal.aborted || open.latest() !== before) return
    const text = applyEdits(before, found.edits)
    editor.current?.merge(found.edits)
    // Mine is kept against one value of theirs: another one is another question.
    const asked = found.conflicts.filter(
      ({ field, theirs }) =>
        !decided.some(({ conflict }) => conflict.field === field && conflict.theirs === theirs),
    )
    const came = found.taken.filter(one => !found.conflicts.some(({ field }) => field === one.field))
    const undecided = asked.map(({ path }) => path)
    await open.merged(text, { resourceVersion: found.resourceVersion, undecided })
    setTaken(old => [...new Set([...old, ...came.map(one => one.text)])])
    setConflicts(asked)
    setDecided(old => old.filter(one => !decided.includes(one)))
    setError(null)
  }
  const occasion = `${open.draft?.liveVersion} ${open.typings} ${decided.map(({ conflict }) => conflict.field)}`
  useInTurns(isChanged && !isPaused, occasion, signal =>
    merge(signal).catch((problem: unknown) => {
      const { reason, message } = errorBody(problem)
      // In the midst of typing a text is often none that can be read.
      if (!signal.aborted && reason !== 'UnreadableText') setError(message)
    }),
  )
  return {
    taken,
    conflicts: isChanged ? conflicts : [],
    error: isChanged ? error : null,
    decide: (conflict, side) => {
      setDecided(old => [...old, { conflict, side }])
      // The button goes with its question.
      editor.current?.focus()
    },
  }
}

/** While it is on, does work whenever the occasion is another one: never twice at once, and each to its end. */
function useInTurns(isOn: boolean, occasion: string, work: (signal: AbortSignal) => Promise<void>): void {
  const latest = useRef({ occasion, work })
  latest.current = { occasion, work }
  useEffect(() => {
    if (!isOn) return
    const controller = new AbortController()
    let done: string | null = null
    const turn = async (): Promise<void> => {
      if (controller.signal.aborted) return
      const { occasion, work } = latest.current
      if (occasion !== done) await work(controller.signal)
      done = occasion
      setTimeout(turn, mergeDelay)
    }
    setTimeout(turn, mergeDelay)
    return () => controller.abort()
  }, [isOn])
}
