import { type RefObject, useEffect, useState } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import type { ManifestEditorHandle } from '#renderer/components/yaml/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { FieldConflict } from '#shared/ipc/index.ts'
import type { FieldPath } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import type { DraftState } from './useDraft.ts'

/** Throttles merges, because an object may change faster than the user can read. */
const mergeIntervalMs = 250

export interface LiveMerge {
  /** Descriptions of the changes that were merged automatically. */
  readonly mergedChanges: readonly string[]
  /** Unresolved fields that changed in both the draft and the live object. */
  readonly conflicts: readonly FieldConflict[]
  readonly error: string | null
  readonly resolve: (conflict: FieldConflict, side: Side) => void
}

type Side = 'mine' | 'theirs'
type Resolutions = readonly { readonly conflict: FieldConflict; readonly side: Side }[]

/**
 * Merges live changes into the draft. Conflicts remain until the user resolves them, even after a reload.
 * @param isPaused True while the draft is being reviewed or sent, or if it is a patch.
 * @param onResolved Called when the user's resolutions are merged, which outdates an earlier dry run.
 */
export function useLiveMerge(
  draftState: DraftState,
  editor: RefObject<ManifestEditorHandle | null>,
  isPaused: boolean,
  onResolved: () => void,
): LiveMerge {
  const [mergedChanges, setMergedChanges] = useState<readonly string[]>([])
  const [conflicts, setConflicts] = useState<readonly FieldConflict[]>([])
  const [resolutions, setResolutions] = useState<Resolutions>([])
  const [error, setError] = useState<string | null>(null)
  const id = draftState.draft?.id ?? ''
  const hasLiveChanges = draftState.draft?.liveState === 'changed'
  const merge = async (signal: AbortSignal): Promise<void> => {
    const draftText = draftState.getLatestText()
    const theirs = resolutions.flatMap(({ conflict, side }): FieldPath[] =>
      side === 'theirs' ? [conflict.path] : [],
    )
    const result = await engine.call('writes.rebase', { id, text: draftText, theirs }, signal)
    // The user typed in the meantime. The next run merges into the new text.
    if (signal.aborted || draftState.getLatestText() !== draftText) return
    const mergedText = applyEdits(draftText, result.edits)
    editor.current?.applyExternalEdits(result.edits)
    // A resolution applies to one live value. A different live value is a new conflict.
    const unresolved = result.conflicts.filter(
      ({ field, liveValue }) =>
        !resolutions.some(({ conflict }) => conflict.field === field && conflict.liveValue === liveValue),
    )
    const incoming = result.incoming.filter(
      item => !result.conflicts.some(({ field }) => field === item.field),
    )
    const undecided = unresolved.map(({ path }) => path)
    await draftState.applyMerge(mergedText, { resourceVersion: result.resourceVersion, undecided })
    setMergedChanges(old => [...new Set([...old, ...incoming.map(item => item.text)])])
    setConflicts(unresolved)
    setResolutions(old => old.filter(item => !resolutions.includes(item)))
    setError(null)
    if (resolutions.length > 0) onResolved()
  }
  const key = `${draftState.draft?.liveVersion} ${draftState.editCount} ${resolutions.map(({ conflict }) => conflict.field)}`
  useSerialTask(hasLiveChanges && !isPaused, key, signal =>
    merge(signal).catch((cause: unknown) => {
      const { reason, message } = errorBody(cause)
      // The YAML is often temporarily invalid while the user is typing.
      if (!signal.aborted && reason !== 'UnreadableText') setError(message)
    }),
  )
  return {
    mergedChanges,
    conflicts: hasLiveChanges ? conflicts : [],
    error: hasLiveChanges ? error : null,
    resolve: (conflict, side) => {
      setResolutions(old => [...old, { conflict, side }])
      // The focused button is about to be removed.
      editor.current?.focus()
    },
  }
}

/** While enabled, runs `task` whenever `key` changes. Each run finishes before the next starts. */
function useSerialTask(isEnabled: boolean, key: string, task: (signal: AbortSignal) => Promise<void>): void {
  const latest = useLatest({ key, task })
  useEffect(() => {
    if (!isEnabled) return
    const controller = new AbortController()
    let lastKey: string | null = null
    const poll = async (): Promise<void> => {
      if (controller.signal.aborted) return
      const { key, task } = latest.current
      if (key !== lastKey) await task(controller.signal)
      lastKey = key
      setTimeout(poll, mergeIntervalMs)
    }
    setTimeout(poll, mergeIntervalMs)
    return () => controller.abort()
  }, [isEnabled])
}
