import { useEffect, useRef } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { defaultSettings } from '#shared/ipc/index.ts'
import styles from './YamlEditor.module.css'
import { YamlTextEditor, type YamlTextEditorOptions } from './yamlTextEditor.ts'

export interface YamlEditorProps extends Omit<YamlTextEditorOptions, 'isReadOnly'> {
  /** An error to highlight. `line` is 1-based. */
  readonly problem?: { readonly line: number; readonly message: string } | null
  readonly isReadOnly?: boolean
  readonly autoFocus?: boolean
}

/** A basic YAML editor. Tab moves focus instead of indenting. */
export function YamlEditor(props: YamlEditorProps) {
  const { text, problem = null } = props
  const containerRef = useRef<HTMLDivElement>(null)
  const editorRef = useRef<YamlTextEditor | null>(null)
  const latestProps = useLatest(props)
  const settings = useSettings()?.editor ?? defaultSettings.editor
  useEffect(() => {
    if (containerRef.current === null) return
    const { label, text: initialText, placeholder, isReadOnly = false, autoFocus } = latestProps.current
    const instance = new YamlTextEditor(containerRef.current, {
      label,
      text: initialText,
      placeholder,
      isReadOnly,
      onChange: next => latestProps.current.onChange(next),
    })
    editorRef.current = instance
    if (autoFocus) instance.focus()
    return () => {
      editorRef.current = null
      instance.destroy()
    }
  }, [])
  useEffect(() => editorRef.current?.setText(text), [text])
  useEffect(() => editorRef.current?.applySettings(settings), [settings])
  useEffect(() => editorRef.current?.setProblem(problem), [problem])
  return <div ref={containerRef} className={styles.editor} />
}
