import { useEffect, useMemo, useRef, useState } from 'react'
import { Age, Button, copyText, useEventListener, useLatest } from '#renderer/components/ui/index.ts'
import { chordOf } from '#renderer/platform/keys/keymap.ts'
import { useIsViewActive, useSchema, useSettings } from '#renderer/platform/live/index.ts'
import { defaultSettings, type EditorSettings } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import styles from '../Object.module.css'
import { useSubject } from '../subject.ts'
import { createYamlDocument, hasApplyMetadata } from './document.ts'
import { type FieldNote, FieldNotes } from './fieldNotes.ts'
import yamlStyles from './Yaml.module.css'
import { type ViewerOptions, YamlViewer } from './YamlViewer.ts'

/** The object as YAML: folding, search, and the documentation of each field. */
export function YamlTab() {
  const { object, ref } = useSubject()
  const settings = useSettings()?.editor ?? defaultSettings.editor
  const [showManagedFields, setShowManagedFields] = useState(settings.showsManagedFields)
  const [showBlame, setShowBlame] = useState(false)
  const [line, setLine] = useState(1)
  const yaml = useMemo(() => createYamlDocument(object, showManagedFields), [object, showManagedFields])
  const notes = useNotes()
  const noteAt = (lineNumber: number) => notes.at(yaml.pathAt(lineNumber))
  const blameAt = (lineNumber: number) => {
    const names = new Set(notes.owners(yaml.pathAt(lineNumber)).map(owner => owner.manager))
    return [...names].join(', ')
  }
  const { containerRef, viewer } = useViewer(
    yaml.text,
    { label: `YAML of ${visibleText(ref.name)}`, noteAt, blameAt, onLineChange: setLine },
    settings,
  )
  useShortcut('Mod F', () => viewer.current?.find())
  const toggleBlame = () => {
    viewer.current?.setBlame(!showBlame)
    setShowBlame(!showBlame)
  }
  return (
    <div className="pane">
      <div className={styles.toolbar}>
        <Button onPress={() => viewer.current?.find()} keys="Mod F">
          Find
        </Button>
        <Button isPressed={showBlame} onPress={toggleBlame}>
          Field managers
        </Button>
        {hasApplyMetadata(object) && (
          <Button isPressed={showManagedFields} onPress={() => setShowManagedFields(!showManagedFields)}>
            managedFields and last-applied-configuration
          </Button>
        )}
        <span className="spacer" />
        <span className="hint-text">{`${yaml.text.length.toLocaleString()} characters`}</span>
        <Button onPress={() => void copyText(yaml.text, 'the YAML')}>Copy</Button>
      </div>
      <div ref={containerRef} className="editor-area" />
      <Note note={noteAt(line)} />
    </div>
  )
}

function useNotes(): FieldNotes {
  const { context, object } = useSubject()
  const schema = useSchema(context, object)
  return useMemo(() => new FieldNotes(schema, object), [schema, object])
}

/** Handles a shortcut anywhere in the active view, ahead of the object page's shortcuts. */
function useShortcut(chord: string, handler: () => void): void {
  const onKeyDown = (event: KeyboardEvent) => {
    const isInDialog = event.target instanceof Element && event.target.closest('[role=dialog]') !== null
    if (event.defaultPrevented || isInDialog || chordOf(event) !== chord) return
    event.preventDefault()
    handler()
  }
  useEventListener(useIsViewActive() ? window : null, 'keydown', onKeyDown, { capture: true })
}

/** Creates one editor for the tab's lifetime. Its callbacks always come from the latest render. */
function useViewer(text: string, options: ViewerOptions, settings: EditorSettings) {
  const containerRef = useRef<HTMLDivElement>(null)
  const viewer = useRef<YamlViewer | null>(null)
  const latest = useLatest(options)
  const initialText = useLatest(text)
  useEffect(() => {
    if (containerRef.current === null) return
    const instance = new YamlViewer(containerRef.current, initialText.current, {
      label: latest.current.label,
      noteAt: lineNumber => latest.current.noteAt(lineNumber),
      blameAt: lineNumber => latest.current.blameAt(lineNumber),
      onLineChange: lineNumber => latest.current.onLineChange(lineNumber),
    })
    viewer.current = instance
    return () => {
      viewer.current = null
      instance.destroy()
    }
  }, [])
  useEffect(() => viewer.current?.setText(text), [text])
  useEffect(() => viewer.current?.applySettings(settings), [settings])
  return { containerRef, viewer }
}

/** Shows the type, field managers and description of the field under the cursor. */
function Note({ note }: { readonly note: FieldNote | null }) {
  if (note === null) return null
  return (
    <section className={yamlStyles.note} aria-label="Field under the cursor">
      <p className="small-line wrap gap-3">
        <span className={styles.mono}>{note.path}</span>
        {note.type !== '' && <span className="hint-text">{note.type}</span>}
        <span className="spacer" />
        {note.owners.map(owner => (
          <span key={`${owner.manager} ${owner.subresource} ${owner.operation}`} className="hint-text">
            set by <strong>{owner.manager}</strong>
            {owner.subresource !== '' && ` (${owner.subresource})`}
            {owner.time !== null && (
              <>
                {' '}
                <Age since={owner.time} /> ago
              </>
            )}
          </span>
        ))}
      </p>
      {note.description !== '' && <p className={yamlStyles.description}>{note.description}</p>}
    </section>
  )
}
