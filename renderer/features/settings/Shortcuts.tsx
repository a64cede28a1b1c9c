import { type KeyboardEvent, useRef, useState } from 'react'
import { Button, KeyHint, keyLabel, Section } from '#renderer/components/ui/index.ts'
import { type ChosenKeys, chordOf, holderOf, isReserved, keysOf } from '#renderer/platform/keys/keymap.ts'
import { type Chord, type Shortcut, shortcutGroups } from '#renderer/platform/keys/shortcuts.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { Note } from './parts.tsx'
import styles from './Shortcuts.module.css'
import { save, without } from './save.ts'

/** Lists all shortcuts and lets the user rebind the configurable ones. */
export function Shortcuts() {
  const chosen = useSettings()?.shortcuts
  const [recording, setRecording] = useState<Recording | null>(null)
  if (chosen === undefined) return null
  const changed = Object.keys(chosen).length
  return (
    <>
      <div className={styles.head}>
        <Note>
          Select Change, then press the new shortcut. If the shortcut is already in use, you can reassign it.
        </Note>
        <Button isDisabled={changed === 0} onPress={() => save({ shortcuts: {} })}>
          Reset all
        </Button>
      </div>
      {shortcutGroups.map(({ title, shortcuts }) => (
        <Section key={title} title={title}>
          <ul className={styles.list} aria-label={title}>
            {shortcuts.map(shortcut => (
              <ShortcutLine
                key={shortcut.what}
                shortcut={shortcut}
                chosen={chosen}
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

interface ShortcutLineProps {
  readonly shortcut: Shortcut
  readonly chosen: ChosenKeys
  /** Incremented on each press of Change. Null if not recording. */
  readonly attempt: number | null
  readonly onRecord: (id: string | null) => void
}

function ShortcutLine({ shortcut, chosen, attempt, onRecord }: ShortcutLineProps) {
  const change = useRef<HTMLButtonElement>(null)
  const { id, what } = shortcut
  const keys = keysOf(shortcut, chosen)
  const isChanged = id !== null && Object.hasOwn(chosen, id)
  return (
    <li className={styles.line}>
      <span>{what}</span>
      <span className={styles.keys}>
        {keys.length === 0 && <span className="secondary-text">Unassigned</span>}
        <span className="visually-hidden">{keys.map(keyLabel).join(' or ')}</span>
        {keys.map(key => (
          <KeyHint key={key} keys={key} isLiteral />
        ))}
      </span>
      <span className={styles.actions}>
        {id === null ? (
          <span className="secondary-text">Fixed</span>
        ) : (
          <>
            <Button
              ref={change}
              label={`Change shortcut: ${what}`}
              isPressed={attempt !== null}
              onPress={() => onRecord(id)}
            >
              Change
            </Button>
            {isChanged && (
              <Button
                label={`Reset shortcut: ${what}`}
                onPress={() => save({ shortcuts: lists(without(chosen, id)) })}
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
          what={what}
          chosen={chosen}
          onDone={() => {
            onRecord(null)
            change.current?.focus()
          }}
        />
      )}
    </li>
  )
}

interface RecorderProps {
  readonly id: string
  readonly what: string
  readonly chosen: ChosenKeys
  readonly onDone: () => void
}

/** Records the next key press as the shortcut. On a conflict, offers to reassign the key. */
function Recorder({ id, what, chosen, onDone }: RecorderProps) {
  const [refused, setRefused] = useState<{ readonly chord: Chord; readonly holder: Shortcut | null } | null>(
    null,
  )
  const take = (chord: Chord, from?: Shortcut) => {
    const others =
      from === undefined || from.id === null
        ? {}
        : { [from.id]: keysOf(from, chosen).filter(key => key !== chord) }
    save({ shortcuts: lists({ ...chosen, ...others, [id]: [chord] }) })
    onDone()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Tab' || event.key === 'Escape') return
    event.preventDefault()
    event.stopPropagation()
    const chord = chordOf(event.nativeEvent)
    if (chord === null) return
    const holder = holderOf(chord, id, chosen)
    if (isReserved(chord) || holder !== null) setRefused({ chord, holder })
    else take(chord)
  }
  const holder = refused?.holder ?? null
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
        aria-label={`New shortcut: ${what}`}
        onKeyDown={onKeyDown}
      >
        Press the new shortcut, or Esc to cancel
      </button>
      <Button onPress={onDone}>Cancel</Button>
      {refused !== null && (
        <p className={styles.conflict} role="alert">
          {holder === null
            ? `${keyLabel(refused.chord)} is reserved by the browser or operating system.`
            : `${keyLabel(refused.chord)} is already assigned to “${holder.what}”. Press another key.`}{' '}
          {holder !== null && holder.id !== null && (
            <Button onPress={() => take(refused.chord, holder)}>Reassign</Button>
          )}
        </p>
      )}
    </div>
  )
}

/** Copies the overrides into the mutable form that settings use. */
function lists(chosen: ChosenKeys): Record<string, string[]> {
  return Object.fromEntries(Object.entries(chosen).map(([id, keys]) => [id, [...keys]]))
}
