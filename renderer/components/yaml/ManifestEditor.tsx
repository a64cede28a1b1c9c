import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useState } from 'react'
import type { CelEditorContext } from '#renderer/components/cel/targets.ts'
import { useLatest } from '#renderer/components/ui/index.ts'
import { type EditorProblem, ManifestView } from './manifestView.ts'
import { ProblemList } from './ProblemList.tsx'
import { useTextEditor } from './useTextEditor.ts'
import type { ValidationMode } from './validation.ts'
import type { SchemaLoader } from './validator.ts'
import styles from './YamlEditor.module.css'

export type ManifestEditorHandle = Pick<ManifestView, 'applyExternalEdits' | 'goTo' | 'focus'>

export interface ManifestEditorProps {
  readonly label: string
  /** Line endings are preserved. Passing different text replaces the content as an undoable edit. */
  readonly text: string
  readonly onChange: (text: string) => void
  readonly placeholder?: string
  readonly isReadOnly?: boolean
  readonly autoFocus?: boolean
  readonly validationMode?: ValidationMode
  /** External problems, such as server errors. The array must be referentially stable. */
  readonly problems?: readonly EditorProblem[]
  /** Loads a kind's schema for validation, completion and hover text. Called once per kind. */
  readonly loadSchema?: SchemaLoader
  /** Turns on CEL checks and completion in policies and webhook configurations. */
  readonly cel?: CelEditorContext | null
  readonly ref?: Ref<ManifestEditorHandle>
}

const noProblems: readonly EditorProblem[] = []

/**
 * A manifest editor with live validation, a problem list, and schema-based completion and hover text. Tab
 * indents. Escape followed by Tab leaves the editor.
 */
export function ManifestEditor(props: ManifestEditorProps) {
  const { text, problems = noProblems, isReadOnly = false, validationMode = 'full', cel = null, ref } = props
  const propsRef = useLatest(props)
  const [allProblems, setAllProblems] = useState<readonly EditorProblem[]>(noProblems)
  const [containerRef, viewRef] = useTextEditor(container => createView(container, propsRef, setAllProblems))
  // Must be synchronous, or stale text would overwrite a keystroke typed in between.
  useLayoutEffect(() => viewRef.current?.setText(text), [text])
  useEffect(() => viewRef.current?.setReadOnly(isReadOnly), [isReadOnly])
  useEffect(() => viewRef.current?.setValidationMode(validationMode), [validationMode])
  useEffect(() => viewRef.current?.setCel(cel), [cel])
  useEffect(() => viewRef.current?.setExternalProblems(problems), [problems])
  useImperativeHandle(ref, () => createHandle(viewRef), [])
  const applyFix = ({ fix }: EditorProblem): void => {
    if (fix !== undefined) viewRef.current?.applyEdits(fix.edits)
    viewRef.current?.focus()
  }
  return (
    <div className="fill-column">
      <div ref={containerRef} className={styles.editor} />
      <ProblemList
        problems={allProblems}
        onGoTo={({ line, column }) => viewRef.current?.goTo(line, column)}
        {...(isReadOnly ? {} : { onFix: applyFix })}
      />
    </div>
  )
}

function createView(
  container: HTMLElement,
  propsRef: { readonly current: ManifestEditorProps },
  onProblems: (problems: readonly EditorProblem[]) => void,
): ManifestView {
  const { label, text, placeholder = '', isReadOnly = false, autoFocus = false } = propsRef.current
  const instance = new ManifestView(container, {
    label,
    text,
    placeholder,
    isReadOnly,
    onChange: next => propsRef.current.onChange(next),
    loadSchema: async (apiVersion, kind) => (await propsRef.current.loadSchema?.(apiVersion, kind)) ?? null,
    onProblems,
  })
  if (autoFocus) instance.focus()
  return instance
}

function createHandle(viewRef: { readonly current: ManifestView | null }): ManifestEditorHandle {
  return {
    applyExternalEdits: edits => viewRef.current?.applyExternalEdits(edits),
    goTo: (line, column) => viewRef.current?.goTo(line, column),
    focus: () => viewRef.current?.focus(),
  }
}
