import { useEffect, useMemo, useState } from 'react'
import { Age, Button, copyText, useEventListener, useLatest } from '#renderer/components/ui/index.ts'
import { useTextEditor } from '#renderer/components/yaml/index.ts'
import { chordOf } from '#renderer/platform/keys/keymap.ts'
import { useIsViewActive, useSchema, useSettings } from '#renderer/platform/live/index.ts'
import { defaultSettings } from '#shared/ipc/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { createYamlDocument, hasApplyMetadata } from './document.ts'
import { type FieldDoc, FieldDocs } from './fieldDocs.ts'
import yamlStyles from './Yaml.module.css'
import { type ViewerOptions, YamlViewer } from './YamlViewer.ts'

/** The object as YAML: folding, search, and the documentation of each field. */
export function YamlTab() {
  const { object, ref } = useCurrentObject()
  const settings = useSettings()?.editor ?? defaultSettings.editor
  const [showManagedFields, setShowManagedFields] = useState(settings.showsManagedFields)
  const [showManagers, setShowManagers] = useState(false)
  const [line, setLine] = useState(1)
  const yaml = useMemo(() => createYamlDocument(object, showManagedFields), [object, showManagedFields])
  const fieldDocs = useFieldDocs()
  const fieldDocAt = (lineNumber: number) => fieldDocs.at(yaml.pathAt(lineNumber))
  const managersAt = (lineNumber: number) => {
    const names = new Set(fieldDocs.owners(yaml.pathAt(lineNumber)).map(owner => owner.manager))
    return [...names].join(', ')
  }
  const [containerRef, viewer] = useViewer(yaml.text, {
    label: `YAML of ${escapeHidden(ref.name)}`,
    fieldDocAt,
    managersAt,
    onLineChange: setLine,
  })
  useShortcut('Mod F', () => viewer.current?.openSearch())
  const toggleManagers = () => {
    viewer.current?.showManagers(!showManagers)
    setShowManagers(!showManagers)
  }
  return (
    <div className="pane">
      <div className={styles.toolbar}>
        <Button onPress={() => viewer.current?.openSearch()} keys="Mod F">
          Find
        </Button>
        <Button isPressed={showManagers} onPress={toggleManagers}>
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
      <FieldDocPanel doc={fieldDocAt(line)} />
    </div>
  )
}

function useFieldDocs(): FieldDocs {
  const { context, object } = useCurrentObject()
  const schema = useSchema(context, object)
  return useMemo(() => new FieldDocs(schema, object), [schema, object])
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
function useViewer(text: string, options: ViewerOptions) {
  const latestOptions = useLatest(options)
  const [containerRef, viewer] = useTextEditor(
    container =>
      new YamlViewer(container, text, {
        label: options.label,
        fieldDocAt: lineNumber => latestOptions.current.fieldDocAt(lineNumber),
        managersAt: lineNumber => latestOptions.current.managersAt(lineNumber),
        onLineChange: lineNumber => latestOptions.current.onLineChange(lineNumber),
      }),
  )
  useEffect(() => viewer.current?.setText(text), [text])
  return [containerRef, viewer] as const
}

/** Shows the type, field managers and description of the field under the cursor. */
function FieldDocPanel({ doc }: { readonly doc: FieldDoc | null }) {
  if (doc === null) return null
  return (
    <section className={yamlStyles.note} aria-label="Field under the cursor">
      <p className="small-line wrap gap-3">
        <span className={styles.mono}>{doc.path}</span>
        {doc.type !== '' && <span className="hint-text">{doc.type}</span>}
        <span className="spacer" />
        {doc.owners.map(owner => (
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
      {doc.description !== '' && <p className={yamlStyles.description}>{doc.description}</p>}
    </section>
  )
}
