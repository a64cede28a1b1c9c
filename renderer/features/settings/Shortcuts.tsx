import { type KeyboardEvent, useRef, useState } from 'react'
import { Button, KeyHint, keyLabel, Section } from '#renderer/components/ui/index.ts'
import { omitKeys } from '#renderer/components/view/omitKeys.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import {
  chordOf,
  findConflict,
  getBoundKeys,
  isReserved,
  type KeyOverrides,
} from '#renderer/platform/keys/keymap.ts'
import { type Chord, type Shortcut, shortcutGroups } from '#renderer/platform/keys/shortcuts.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { Note } from './SettingsList.tsx'
import styles from './Shortcuts.module.css'

/** Lists all shortcuts and lets the user rebind the configurable ones. */
export function Shortcuts() {
  const overrides = useSettings()?.shortcuts
  const [recording, setRecording] = useState<Recording | null>(null)
  if (overrides === undefined) return null
  const overrideCount = Object.keys(overrides).length
  return (
    <>
      <div className="wrapping-line split-row">
        <Note>
          Select Change, then press the new shortcut. If the shortcut is already in use, you can reassign it.
        </Note>
        <Button isDisabled={overrideCount === 0} onPress={() => saveSettings({ shortcuts: {} })}>
          Reset all
        </Button>
      </div>
      {shortcutGroups.map(({ title, shortcuts }) => (
        <Section key={title} title={title}>
          <ul className="framed" aria-label={title}>
            {shortcuts.map(shortcut => (
              <ShortcutRow
                key={shortcut.description}
                shortcut={shortcut}
                overrides={overrides}
                attempt={recording !== null && recording.id === shortcut.id ? recording.attempt : null}
                onRecord={id =>
                  setRecording(id === null ? null : { id, attempt: (recording?.attempt ?? 0) + 1 })
                }
              />
            ))}
          </ul>
        </Section>
      ))}
    </>
  )
}

interface Recording {
  readonly id: string
  /** Resets the recorder if Change is pressed again while recording. */
  readonly attempt: number
}

interface ShortcutRowProps {
  readonly shortcut: Shortcut
  readonly overrides: KeyOverrides
  /** Incremented on each press of Change. Null if not recording. */
  readonly attempt: number | null
  readonly onRecord: (id: string | null) => void
}

function ShortcutRow({ shortcut, overrides, attempt, onRecord }: ShortcutRowProps) {
  const changeButtonRef = useRef<HTMLButtonElement>(null)
  const { id, description } = shortcut
  const keys = getBoundKeys(shortcut, overrides)
  const isChanged = id !== null && Object.hasOwn(overrides, id)
  return (
    <li className={styles.line}>
      <span>{description}</span>
      <span className="button-group wrap primary-text">
        {keys.length === 0 && <span className="secondary-text">Unassigned</span>}
        <span className="visually-hidden">{keys.map(keyLabel).join(' or ')}</span>
        {keys.map(key => (
          <KeyHint key={key} keys={key} ignoreOverrides />
        ))}
      </span>
      <span className={styles.actions}>
        {id === null ? (
          <span className="secondary-text">Fixed</span>
        ) : (
          <>
            <Button
              ref={changeButtonRef}
              label={`Change shortcut: ${description}`}
              isPressed={attempt !== null}
              onPress={() => onRecord(id)}
            >
              Change
            </Button>
            {isChanged && (
              <Button
                label={`Reset shortcut: ${description}`}
                onPress={() => saveSettings({ shortcuts: toMutable(omitKeys(overrides, id)) })}
              >
                Reset
              </Button>
            )}
          </>
        )}
      </span>
      {attempt !== null && id !== null && (
        <Recorder
          key={attempt}
          id={id}
          description={description}
          overrides={overrides}
          onDone={() => {
            onRecord(null)
            changeButtonRef.current?.focus()
          }}
        />
      )}
    </li>
  )
}

interface RecorderProps {
  readonly id: string
  readonly description: string
  readonly overrides: KeyOverrides
  readonly onDone: () => void
}

/** Records the next key press as the shortcut. On a conflict, offers to reassign the key. */
function Recorder({ id, description, overrides, onDone }: RecorderProps) {
  const [conflict, setConflict] = useState<{ readonly chord: Chord; readonly owner: Shortcut | null } | null>(
    null,
  )
  const assign = (chord: Chord, previousOwner?: Shortcut) => {
    const ownerOverride =
      previousOwner === undefined || previousOwner.id === null
        ? {}
        : { [previousOwner.id]: getBoundKeys(previousOwner, overrides).filter(key => key !== chord) }
    saveSettings({ shortcuts: toMutable({ ...overrides, ...ownerOverride, [id]: [chord] }) })
    onDone()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Tab' || event.key === 'Escape') return
    event.preventDefault()
    event.stopPropagation()
    const chord = chordOf(event.nativeEvent)
    if (chord === null) return
    const owner = findConflict(chord, id, overrides)
    if (isReserved(chord) || owner !== null) setConflict({ chord, owner })
    else assign(chord)
  }
  const owner = conflict?.owner ?? null
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Esc bubbling from the buttons inside
    <div
      className={styles.recorder}
      onKeyDown={event => {
        if (event.key !== 'Escape') return
        event.stopPropagation()
        onDone()
      }}
    >
      <button
        type="button"
        className={styles.field}
        // biome-ignore lint/a11y/noAutofocus: the user just pressed Change
        autoFocus
        aria-label={`New shortcut: ${description}`}
        onKeyDown={onKeyDown}
      >
        Press the new shortcut, or Esc to cancel
      </button>
      <Button onPress={onDone}>Cancel</Button>
      {conflict !== null && (
        <p className={styles.conflict} role="alert">
          {owner === null
            ? `${keyLabel(conflict.chord)} is reserved by the browser or operating system.`
            : `${keyLabel(conflict.chord)} is already assigned to “${owner.description}”. Press another key.`}{' '}
          {owner !== null && owner.id !== null && (
            <Button onPress={() => assign(conflict.chord, owner)}>Reassign</Button>
          )}
        </p>
      )}
    </div>
  )
}

/** Copies the overrides into the mutable form that settings use. */
function toMutable(overrides: KeyOverrides): Record<string, string[]> {
  return Object.fromEntries(Object.entries(overrides).map(([id, keys]) => [id, [...keys]]))
}
