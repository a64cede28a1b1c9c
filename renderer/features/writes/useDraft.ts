import { useCallback, useEffect, useRef, useState } from 'react'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { type AppErrorBody, errorBody } from '#shared/errors/index.ts'
import type { Draft } from '#shared/ipc/index.ts'
import type { FieldPath } from '#shared/kube/index.ts'

/** Edits are saved after this delay, even if typing continues. */
const saveDelay = 300
/** Calls wait indefinitely while the engine is disconnected, so warn the user after this long. */
const answerMillis = 3000

export interface OpenDraft {
  readonly draft: Draft | null
  readonly error: AppErrorBody | null
  readonly text: string
  /** The original text, updated with merged live changes. */
  readonly opened: string
  readonly isSaved: boolean
  readonly saveError: string | null
  /** Counts user edits, excluding merges. */
  readonly typings: number
  readonly change: (text: string) => void
  /** Sets the merged text and rebases the draft onto the given resource version. */
  readonly merged: (
    text: string,
    rebased: { resourceVersion: string; undecided: FieldPath[] },
  ) => Promise<void>
  /** Returns the current text, which may not have rendered yet. */
  readonly latest: () => string
  /** Resolves once all edits are saved. */
  readonly save: () => Promise<void>
}

/** Watches a draft and autosaves its text. */
export function useDraft(id: string): OpenDraft {
  const { value, error } = useStream('writes.draft', { id })
  const [text, setText] = useState<string | null>(null)
  const [isSaved, setIsSaved] = useState(true)
  const [saveError, setSaveError] = useState<string | null>(null)
  const [typings, setTypings] = useState(0)
  const latest = useRef<string | null>(null)
  const own = useRef(0)
  const pending = useRef<string | null>(null)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const save = useCallback(async () => {
    clearTimeout(timer.current)
    timer.current = undefined
    const kept = pending.current
    if (kept === null) return
    const late = setTimeout(
      () => setSaveError('Gatehouse is not responding. Copy your YAML before you leave this page.'),
      answerMillis,
    )
    try {
      const { version } = await engine.call('writes.saveDraft', { id, text: kept })
      own.current = Math.max(own.current, version)
      if (pending.current === kept) pending.current = null
      setIsSaved(pending.current === null)
      setSaveError(null)
    } catch (problem) {
      setSaveError(errorBody(problem).message)
      throw problem
    } finally {
      clearTimeout(late)
    }
  }, [id])
  const change = useCallback(
    (next: string) => {
      setText(next)
      setTypings(count => count + 1)
      latest.current = next
      pending.current = next
      setIsSaved(false)
      timer.current ??= setTimeout(() => save().catch(alreadySaid), saveDelay)
    },
    [save],
  )
  useEffect(() => {
    const saveNow = () => void save().catch(alreadySaid)
    window.addEventListener('pagehide', saveNow)
    return () => {
      window.removeEventListener('pagehide', saveNow)
      saveNow()
    }
  }, [save])
  useQuestionOnLeaving(saveError !== null)
  // Adopt text saved by another window, so that this window does not overwrite it.
  useEffect(() => {
    if (value === null || pending.current !== null || value.version <= own.current) return
    own.current = value.version
    if (value.text !== latest.current) setTypings(count => count + 1)
    latest.current = value.text
    setText(value.text)
  }, [value])
  return {
    draft: value,
    error,
    text: text ?? value?.text ?? '',
    opened: value?.opened ?? value?.text ?? '',
    isSaved,
    saveError,
    typings,
    change,
    merged: async (next, rebased) => {
      setText(next)
      latest.current = next
      pending.current = next
      timer.current ??= setTimeout(() => save().catch(alreadySaid), saveDelay)
      const { version } = await engine.call('writes.rebased', { id, text: next, ...rebased })
      own.current = Math.max(own.current, version)
      if (pending.current === next) pending.current = null
      setIsSaved(pending.current === null)
    },
    latest: () => latest.current ?? value?.text ?? '',
    save,
  }
}

/** Browser only, because Electron would silently refuse to close the window. */
function useQuestionOnLeaving(isAsked: boolean): void {
  useEffect(() => {
    if (!isAsked || isDesktop()) return
    const ask = (event: Event) => event.preventDefault()
    window.addEventListener('beforeunload', ask)
    return () => window.removeEventListener('beforeunload', ask)
  }, [isAsked])
}

/** The error is already reported through `saveError`. */
function alreadySaid(): null {
  return null
}
