import { useEffect, useEffectEvent, useRef } from 'react'
import { useSettings } from '#renderer/platform/live/index.ts'
import { defaultSettings } from '#shared/ipc/index.ts'
import type { TextEditor } from './textEditor.ts'

/** Creates one editor in the container for the component's lifetime, and applies the editor settings. */
export function useTextEditor<Editor extends TextEditor>(create: (container: HTMLElement) => Editor) {
  const containerRef = useRef<HTMLDivElement>(null)
  const editorRef = useRef<Editor | null>(null)
  const createEditor = useEffectEvent(create)
  const settings = useSettings()?.editor ?? defaultSettings.editor
  useEffect(() => {
    if (containerRef.current === null) return
    const editor = createEditor(containerRef.current)
    editorRef.current = editor
    return () => {
      editorRef.current = null
      editor.destroy()
    }
  }, [])
  useEffect(() => editorRef.current?.applySettings(settings), [settings])
  return [containerRef, editorRef] as const
}
