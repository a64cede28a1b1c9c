import { useCallback, useEffect, useRef, useState } from 'react'
import type { AppErrorBody } from '../../shared/errors/index.ts'
import type { Draft } from '../../shared/ipc/index.ts'
import { engine } from '../bridge/index.ts'
import { errorBody, useStream } from '../live/index.ts'

/** What is typed is kept after so many milliseconds, also while the typing goes on. */
const saveDelay = 300

export interface OpenDraft {
  readonly draft: Draft | null
  readonly error: AppErrorBody | null
  /** As typed. */
  readonly text: string
  readonly isSaved: boolean
  readonly saveError: string | null
  /** Counts what was typed; what is merged in does not count. */
  readonly typings: number
  readonly change: (text: string) => void
  /** Takes a text with the changes of others in it, which the engine keeps by itself. */
  readonly merged: (text: string) => void
  /** The text of this very moment, which may not be drawn yet. */
  readonly latest: () => string
  /** Resolves once all that was typed is kept. */
  readonly save: () => Promise<void>
}

/** A draft that is followed, and whose text is kept as it is typed. */
export function useDraft(id: string): OpenDraft {
  const { value, error } = useStream('writes.draft', { id })
  const [text, setText] = useState<string | null>(null)
  const [isSaved, setIsSaved] = useState(true)
  const [saveError, setSaveError] = useState<string | null>(null)
  const [typings, setTypings] = useState(0)
  const latest = useRef<string | null>(null)
  const pending = useRef<string | null>(null)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const save = useCallback(async () => {
    clearTimeout(timer.current)
    timer.current = undefined
    const kept = pending.current
    if (kept === null) return
    try {
      await engine.call('writes.saveDraft', { id, text: kept })
      if (pending.current === kept) pending.current = null
      setIsSaved(pending.current === null)
      setSaveError(null)
    } catch (problem) {
      setSaveError(errorBody(problem).message)
      throw problem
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
  return {
    draft: value,
    error,
    text: text ?? value?.text ?? '',
    isSaved,
    saveError,
    typings,
    change,
    merged: next => {
      setText(next)
      latest.current = next
      if (pending.current === null) return
      pending.current = next
      timer.current ??= setTimeout(() => save().catch(alreadySaid), saveDelay)
    },
    latest: () => latest.current ?? value?.text ?? '',
    save,
  }
}

/** `saveError` says it. */
function alreadySaid(): null {
  return null
}
