import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from 'react'
import type { CelEditorContext } from '#renderer/components/cel/targets.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { defaultSettings } from '#shared/ipc/index.ts'
import { type EditorProblem, ManifestView } from './manifestView.ts'
import { ProblemList } from './ProblemList.tsx'
import type { ValidationMode } from './validation.ts'
import type { SchemaLoader } from './validator.ts'
import styles from './YamlEditor.module.css'

export type ManifestEditorHandle = Pick<ManifestView, 'merge' | 'goTo' | 'focus'>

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
  readonly onProblems?: (problems: readonly EditorProblem[]) => void
  readonly ref?: Ref<ManifestEditorHandle>
}

const noProblems: readonly EditorProblem[] = []

/**
 * A manifest editor with live validation, a problem list, and schema-based completion and hover text. Tab
 * indents. Escape followed by Tab leaves the editor.
 */
export function ManifestEditor(props: ManifestEditorProps) {
  const { text, problems = noProblems, isReadOnly = false, validationMode = 'whole', cel = null, ref } = props
  const containerRef = useRef<HTMLDivElement>(null)
  const view = useRef<ManifestView | null>(null)
  const latest = useRef(props)
  latest.current = props
  const [allProblems, setAllProblems] = useState<readonly EditorProblem[]>(noProblems)
  const settings = useSettings()?.editor ?? defaultSettings.editor
  useEffect(() => {
    if (containerRef.current === null) return
    const instance = createView(containerRef.current, latest, setAllProblems)
    view.current = instance
    return () => {
      view.current = null
      instance.destroy()
    }
  }, [])
  // Must be synchronous, or stale text would overwrite a keystroke typed in between.
  useLayoutEffect(() => view.current?.setText(text), [text])
  useEffect(() => view.current?.applySettings(settings), [settings])
  useEffect(() => view.current?.setReadOnly(isReadOnly), [isReadOnly])
  useEffect(() => view.current?.setValidationMode(validationMode), [validationMode])
  useEffect(() => view.current?.setCel(cel), [cel])
  useEffect(() => view.current?.setProblems(problems), [problems])
  useImperativeHandle(ref, () => createHandle(view), [])
  const applyFix = ({ fix }: EditorProblem): void => {
    if (fix !== undefined) view.current?.applyEdits(fix.edits)
    view.current?.focus()
  }
  return (
    <div className="fill-column">
      <div ref={containerRef} className={styles.editor} />
      <ProblemList
        problems={allProblems}
        onGoTo={({ line, column }) => view.current?.goTo(line, column)}
        {...(isReadOnly ? {} : { onFix: applyFix })}
      />
    </div>
  )
}

function createView(
  container: HTMLElement,
  latest: { readonly current: ManifestEditorProps },
  setAllProblems: (problems: readonly EditorProblem[]) => void,
): ManifestView {
  const { label, text, placeholder = '', isReadOnly = false, autoFocus = false } = latest.current
  const instance = new ManifestView(container, {
    label,
    text,
    placeholder,
    isReadOnly,
    onChange: next => latest.current.onChange(next),
    loadSchema: async (apiVersion, kind) => (await latest.current.loadSchema?.(apiVersion, kind)) ?? null,
    onProblems: problems => {
      setAllProblems(problems)
      latest.current.onProblems?.(problems)
    },
  })
  if (autoFocus) instance.focus()
  return instance
}

function createHandle(view: { readonly current: ManifestView | null }): ManifestEditorHandle {
  return {
    merge: edits => view.current?.merge(edits),
    goTo: (line, column) => view.current?.goTo(line, column),
    focus: () => view.current?.focus(),
  }
}
