import { useMemo, useState } from 'react'
import type { ManifestDraft } from './ManifestInput.tsx'
import { usePaste } from './usePaste.ts'
import type { RequestState } from './useTraceRequest.ts'

export type ManifestEditorState = ReturnType<typeof useManifestEditor>

/** The editor opens for an empty or invalid manifest, and stays open after typing or pasting. */
export function useManifestEditor(
  { state: { view } }: RequestState,
  text: string | null,
  onTextChange?: (text: string) => void,
) {
  const [isEditingRequested, setEditing] = useState(false)
  const [focusCount, setFocusCount] = useState(0) // Incremented to focus the editor.
  const isEmpty = text?.trim() === ''
  const isEditing = isEditingRequested || isEmpty || view?.state === 'invalid'
  const setEditingAndFocus = (open: boolean) => {
    setEditing(open)
    setFocusCount(count => (open ? count + 1 : 0))
  }
  const paste = (pastedText: string) => {
    onTextChange?.(pastedText)
    setEditingAndFocus(true)
  }
  usePaste(onTextChange === undefined ? null : { isEmpty, onPaste: paste })
  const problem = useMemo(() => {
    if (view?.state !== 'invalid' || view.line === undefined) return null
    return { line: view.line, message: view.error.message }
  }, [view])
  const onChange = (newText: string) => {
    setEditing(true)
    onTextChange?.(newText)
  }
  const manifest: ManifestDraft | null = text === null ? null : { text, onChange, problem }
  return { manifest, isEditing, focusCount, setEditingAndFocus, setEditing }
}
