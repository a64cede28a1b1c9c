import { EditorView } from '@codemirror/view'
import { useEffect, useMemo, useRef } from 'react'
import { YamlEditor } from '#renderer/components/yaml/index.ts'
import { findPathPosition } from '#shared/manifest/pathRange.ts'
import type { FieldMark } from './fields.ts'

export interface ManifestDraft {
  readonly text: string
  readonly onChange: (text: string) => void
  /** Why the text is not a valid object. */
  readonly problem: { readonly line: number; readonly message: string } | null
}

interface ManifestInputProps {
  readonly manifest: ManifestDraft
  readonly mark: FieldMark | undefined
  /** Increment to focus the editor and move the cursor to the highlighted line. */
  readonly focusCount: number
}

/** Longer manifests are not parsed in the renderer, so no field is marked in them. */
const maxMarkedLength = 100_000
const placeholder = 'Paste one object as YAML or JSON.\nOnly Dry run sends it to the cluster.'

/** The editor for the traced manifest, with the syntax error or the offending field marked. */
export function ManifestInput({ manifest, mark, focusCount }: ManifestInputProps) {
  const { text, onChange, problem } = manifest
  const container = useRef<HTMLDivElement>(null)
  const highlight = useMemo(() => {
    if (problem !== null || mark === undefined || text.length > maxMarkedLength) return problem
    return { line: findPathPosition(text, 0, mark.path).line, message: mark.step.reason }
  }, [text, problem, mark])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the cursor must not follow the mark while the user types
  useEffect(() => {
    const editor = container.current && EditorView.findFromDOM(container.current)
    if (focusCount === 0 || !editor) return
    editor.focus()
    const { doc } = editor.state
    if (highlight !== null && highlight.line <= doc.lines)
      editor.dispatch({ selection: { anchor: doc.line(highlight.line).to }, scrollIntoView: true })
  }, [focusCount])
  return (
    <div ref={container} className="pane">
      <YamlEditor
        label="Object YAML"
        text={text}
        onChange={onChange}
        problem={highlight}
        placeholder={placeholder}
      />
    </div>
  )
}
