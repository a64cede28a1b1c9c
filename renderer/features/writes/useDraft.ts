import { useCallback, useEffect, useRef, useState } from 'react'
import { useEventListener } from '#renderer/components/ui/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { type AppErrorBody, errorBody } from '#shared/errors/index.ts'
import type { Draft } from '#shared/ipc/index.ts'
import type { FieldPath } from '#shared/kube/index.ts'

/** Edits are saved after this delay, even if typing continues. */
const saveDelayMs = 300
/** Calls wait indefinitely while the engine is disconnected, so warn the user after this long. */
const saveTimeoutMs = 3000

export interface DraftState {
  readonly draft: Draft | null
  readonly error: AppErrorBody | null
  readonly text: string
  /** The original text, updated with merged live changes. */
  readonly baseText: string
  readonly isSaved: boolean
  readonly saveError: string | null
  /** Counts user edits, excluding merges. */
  readonly editCount: number
  readonly editText: (text: string) => void
  /** Sets the merged text and rebases the draft. `undecided` lists fields with unresolved conflicts. */
  readonly applyMerge: (
    text: string,
    rebased: { resourceVersion: string; undecided: FieldPath[] },
  ) => Promise<void>
  /** Returns the current text, which may not have rendered yet. */
  readonly getLatestText: () => string
  /** Resolves once all edits are saved. */
  readonly save: () => Promise<void>
}

/** Watches a draft and autosaves its text. */
export function useDraft(id: string): DraftState {
  const { value, error } = useStream('writes.draft', { id })
  const [text, setText] = useState<string | null>(null)
  const [isSaved, setIsSaved] = useState(true)
  const [saveError, setSaveError] = useState<string | null>(null)
  const [editCount, setEditCount] = useState(0)
  const latestText = useRef<string | null>(null)
  const knownVersion = useRef(0)
  const unsavedText = useRef<string | null>(null)
  const saveTimer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const save = useCallback(async () => {
    clearTimeout(saveTimer.current)
    saveTimer.current = undefined
    const textToSave = unsavedText.current
    if (textToSave === null) return
    const warningTimer = setTimeout(
      () => setSaveError('Gatehouse is not responding. Copy your YAML before you leave this page.'),
      saveTimeoutMs,
    )
    try {
      const { version } = await engine.call('writes.saveDraft', { id, text: textToSave })
      knownVersion.current = Math.max(knownVersion.current, version)
      if (unsavedText.current === textToSave) unsavedText.current = null
      setIsSaved(unsavedText.current === null)
      setSaveError(null)
    } catch (cause) {
      setSaveError(errorBody(cause).message)
      throw cause
    } finally {
      clearTimeout(warningTimer)
    }
  }, [id])
  const editText = useCallback(
    (next: string) => {
      setText(next)
      setEditCount(count => count + 1)
      latestText.current = next
      unsavedText.current = next
      setIsSaved(false)
      saveTimer.current ??= setTimeout(() => save().catch(ignoreError), saveDelayMs)
    },
    [save],
  )
  useEventListener(window, 'pagehide', () => save().catch(ignoreError))
  useEffect(() => () => void save().catch(ignoreError), [save])
  // Browser only, because Electron would silently refuse to close the window.
  const shouldConfirmUnload = saveError !== null && !isDesktop()
  useEventListener(shouldConfirmUnload ? window : null, 'beforeunload', event => event.preventDefault())
  // Adopt text saved by another window, so that this window does not overwrite it.
  useEffect(() => {
    if (value === null || unsavedText.current !== null || value.version <= knownVersion.current) return
    knownVersion.current = value.version
    if (value.text !== latestText.current) setEditCount(count => count + 1)
    latestText.current = value.text
    setText(value.text)
  }, [value])
  return {
    draft: value,
    error,
    text: text ?? value?.text ?? '',
    baseText: value?.originalText ?? value?.text ?? '',
    isSaved,
    saveError,
    editCount,
    editText,
    applyMerge: async (next, rebased) => {
      setText(next)
      latestText.current = next
      unsavedText.current = next
      saveTimer.current ??= setTimeout(() => save().catch(ignoreError), saveDelayMs)
      const { version } = await engine.call('writes.rebased', { id, text: next, ...rebased })
      knownVersion.current = Math.max(knownVersion.current, version)
      if (unsavedText.current === next) unsavedText.current = null
      setIsSaved(unsavedText.current === null)
    },
    getLatestText: () => latestText.current ?? value?.text ?? '',
    save,
  }
}

/** The error is already reported through `saveError`. */
function ignoreError(): null {
  return null
}
