import { type RefObject, useEffect, useRef, useState } from 'react'
import type { ManifestEditorHandle } from '#renderer/components/yaml/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { FieldConflict } from '#shared/ipc/index.ts'
import type { FieldPath } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import type { OpenDraft } from './useDraft.ts'

/** Throttles merges, because an object may change faster than the user can read. */
const mergeDelay = 250

export interface Merging {
  /** Descriptions of the changes that were merged automatically. */
  readonly taken: readonly string[]
  /** Unresolved fields that changed in both the draft and the live object. */
  readonly conflicts: readonly FieldConflict[]
  readonly error: string | null
  readonly decide: (conflict: FieldConflict, side: Side) => void
}

type Side = 'mine' | 'theirs'
type Decided = readonly { readonly conflict: FieldConflict; readonly side: Side }[]

/**
 * Merges live changes into the draft. Conflicts remain until the user resolves them, even after a reload.
 * @param isPaused True while the draft is being reviewed or sent, or if it is a patch.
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
    // The user typed in the meantime. The next run merges into the new text.
    if (signal.aborted || open.latest() !== before) return
    const text = applyEdits(before, found.edits)
    editor.current?.merge(found.edits)
    // A resolution applies to one live value. A different live value is a new conflict.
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
      // The YAML is often temporarily invalid while the user is typing.
      if (!signal.aborted && reason !== 'UnreadableText') setError(message)
    }),
  )
  return {
    taken,
    conflicts: isChanged ? conflicts : [],
    error: isChanged ? error : null,
    decide: (conflict, side) => {
      setDecided(old => [...old, { conflict, side }])
      // The focused button is about to be removed.
      editor.current?.focus()
    },
  }
}

/** While enabled, runs `task` whenever `key` changes. Each run finishes before the next starts. */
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
