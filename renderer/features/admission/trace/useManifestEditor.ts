import { useMemo, useState } from 'react'
import type { Manifest } from './ManifestInput.tsx'
import { usePaste } from './usePaste.ts'
import type { RequestState } from './useRequest.ts'

export type ManifestEditorState = ReturnType<typeof useManifestEditor>

/** The editor opens for an empty or invalid manifest, and stays open after typing or pasting. */
export function useManifestEditor(
  { state: { view } }: RequestState,
  text: string | null,
  onText?: (text: string) => void,
) {
  const [isOpen, setEditing] = useState(false)
  const [focusCount, setFocusCount] = useState(0) // Incremented to focus the editor.
  const isEmpty = text?.trim() === ''
  const isEditing = isOpen || isEmpty || view?.state === 'invalid'
  const edit = (open: boolean) => {
    setEditing(open)
    setFocusCount(count => (open ? count + 1 : 0))
  }
  const paste = (pastedText: string) => {
    onText?.(pastedText)
    edit(true)
  }
  usePaste(onText === undefined ? null : { isEmpty, onPaste: paste })
  const problem = useMemo(
    () =>
      view?.state === 'invalid' && view.line !== undefined
        ? { line: view.line, message: view.error.message }
        : null,
    [view],
  )
  const onChange = (newText: string) => {
    setEditing(true)
    onText?.(newText)
  }
  const manifest: Manifest | null = text === null ? null : { text, onChange, problem }
  return { manifest, isEditing, focusCount, edit, setEditing }
}
