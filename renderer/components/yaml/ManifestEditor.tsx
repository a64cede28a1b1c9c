import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from 'react'
import type { CelSetup } from '#renderer/components/cel/targets.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { defaultSettings } from '#shared/ipc/index.ts'
import type { TextEdit } from '#shared/manifest/problems.ts'
import styles from './ManifestEditor.module.css'
import { type EditorProblem, ManifestView } from './manifestView.ts'
import { ProblemList } from './ProblemList.tsx'
import type { SchemaOf } from './reader.ts'
import type { TextForm } from './reading.ts'

export interface ManifestEditorHandle {
  /** What others changed, by offsets of the text as `onChange` told it; not told as a change, and no step of the history. */
  merge(edits: readonly TextEdit[]): void
  /** Line and column from 1. */
  goTo(line: number, column: number): void
  focus(): void
}

export interface ManifestEditorProps {
  readonly label: string
  /** With the line ends of its file, which it keeps. Another text than was told last takes its place; undo brings back the other. */
  readonly text: string
  readonly onChange: (text: string) => void
  readonly placeholder?: string
  readonly isReadOnly?: boolean
  readonly autoFocus?: boolean
  readonly form?: TextForm
  /** What others found, such as the server, by line and column. Must be the same list while it says the same. */
  readonly problems?: readonly EditorProblem[]
  /** The schema of a kind, for checks, completion and documentation; null where there is none. Asked once for each kind. */
  readonly schemaOf?: SchemaOf
  /** Turns on CEL checks and completion in policies and webhook configurations. */
  readonly cel?: CelSetup | null
  readonly onProblems?: (problems: readonly EditorProblem[]) => void
  readonly ref?: Ref<ManifestEditorHandle>
}

const none: readonly EditorProblem[] = []

/**
 * Where manifests are written: problems marked as they are typed, with the list of them below,
 * completion and documentation from the schemas of the kinds. Tab indents; Escape, then Tab, leaves.
 */
export function ManifestEditor(props: ManifestEditorProps) {
  const { text, problems = none, isReadOnly = false, form = 'whole', cel = null, ref } = props
  const place = useRef<HTMLDivElement>(null)
  const view = useRef<ManifestView | null>(null)
  const latest = useRef(props)
  latest.current = props
  const [found, setFound] = useState<readonly EditorProblem[]>(none)
  const look = useSettings()?.editor ?? defaultSettings.editor
  useEffect(() => {
    if (place.current === null) return
    const created = viewIn(place.current, latest, setFound)
    view.current = created
    return () => {
      view.current = null
      created.destroy()
    }
  }, [])
  // At once: a key that came in between would be taken back by the text before it.
  useLayoutEffect(() => view.current?.setText(text), [text])
  useEffect(() => view.current?.setLook(look), [look])
  useEffect(() => view.current?.setReadOnly(isReadOnly), [isReadOnly])
  useEffect(() => view.current?.setForm(form), [form])
  useEffect(() => view.current?.setCel(cel), [cel])
  useEffect(() => view.current?.setProblems(problems), [problems])
  useImperativeHandle(ref, () => handleOf(view), [])
  const fix = ({ fix: offered }: EditorProblem): void => {
    if (offered !== undefined) view.current?.applyEdits(offered.edits)
    view.current?.focus()
  }
  return (
    <div className={styles.whole}>
      <div ref={place} className={styles.editor} />
      <ProblemList
        problems={found}
        onGoTo={({ line, column }) => view.current?.goTo(line, column)}
        {...(isReadOnly ? {} : { onFix: fix })}
      />
    </div>
  )
}

function viewIn(
  place: HTMLElement,
  latest: { readonly current: ManifestEditorProps },
  setFound: (problems: readonly EditorProblem[]) => void,
): ManifestView {
  const { label, text, placeholder = '', isReadOnly = false, autoFocus = false } = latest.current
  const created = new ManifestView(place, {
    label,
    text,
    placeholder,
    isReadOnly,
    onChange: next => latest.current.onChange(next),
    schemaOf: async (apiVersion, kind) => (await latest.current.schemaOf?.(apiVersion, kind)) ?? null,
    onProblems: problems => {
      setFound(problems)
      latest.current.onProblems?.(problems)
    },
  })
  if (autoFocus) created.focus()
  return created
}

function handleOf(view: { readonly current: ManifestView | null }): ManifestEditorHandle {
  return {
    merge: edits => view.current?.merge(edits),
    goTo: (line, column) => view.current?.goTo(line, column),
    focus: () => view.current?.focus(),
  }
}
