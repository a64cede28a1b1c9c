import { useEffect } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { useTextEditor } from './useTextEditor.ts'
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
  const latestProps = useLatest(props)
  const [containerRef, editorRef] = useTextEditor(container => {
    const { label, placeholder, isReadOnly = false, autoFocus } = props
    const editor = new YamlTextEditor(container, {
      label,
      text,
      placeholder,
      isReadOnly,
      onChange: next => latestProps.current.onChange(next),
    })
    if (autoFocus) editor.focus()
    return editor
  })
  useEffect(() => editorRef.current?.setText(text), [text])
  useEffect(() => editorRef.current?.setProblem(problem), [problem])
  return <div ref={containerRef} className={styles.editor} />
}
