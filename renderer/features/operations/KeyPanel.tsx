import { useState } from 'react'
import { announce, Button, copyText, TextField } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { decodeUtf8, hexDump } from '#shared/text/index.ts'
import { FileButton } from './FileButton.tsx'
import { type KeyPlace, KeySave } from './KeySave.tsx'
import keyStyles from './Keys.module.css'
import type { KeyBytes } from './keyBytes.ts'
import type { KeyLine } from './keyEdits.ts'
import { keepLineEnds, plainLineEnds } from './lineEnds.ts'
import styles from './Operations.module.css'

export interface KeyPanelProps {
  readonly place: KeyPlace
  readonly line: KeyLine
  /** The pending value. Null if the key is unchanged or removed. */
  readonly own: KeyBytes | null
  readonly nameProblem: (key: string) => string | null
  readonly onSet: (bytes: KeyBytes | null) => void
  /** Called when the key's current value has been loaded from the server. */
  readonly onRead: (bytes: KeyBytes) => void
  readonly onTakeBack: () => void
  readonly onRename: (to: string, bytes: KeyBytes) => void
}

/** The editor and actions for one key. The value is loaded only on demand. */
export function KeyPanel({
  place,
  line,
  own,
  nameProblem,
  onSet,
  onRead,
  onTakeBack,
  onRename,
}: KeyPanelProps) {
  const { key } = place
  const [read, setRead] = useState<KeyBytes | null>(null)
  const [isShown, setIsShown] = useState(line.state === 'added' && line.bytes === 0)
  const [isSaving, setIsSaving] = useState(false)
  const [name, setName] = useState(key)
  const [failure, setFailure] = useState<string | null>(null)
  const bytes = own ?? read
  const reading = async (): Promise<KeyBytes | null> => {
    setFailure(null)
    try {
      const found = own ?? new Uint8Array(await engine.call('operations.keyValue', place))
      if (own === null) onRead(found)
      setRead(found)
      return found
    } catch (problem) {
      setFailure(errorBody(problem).message)
      return null
    }
  }
  const show = async () => setIsShown((await reading()) !== null)
  const copy = async () => {
    const found = await reading()
    const text = found === null ? null : decodeUtf8(found)
    if (text !== null) await copyText(text, 'the value')
    else if (found !== null) announce('Cannot copy a binary value. Save it as a file instead.')
  }
  const rename = async () => {
    if (name === key || nameProblem(name) !== null) return
    const found = await reading()
    if (found !== null) onRename(name, found)
  }
  const back = () => {
    setIsShown(false)
    onTakeBack()
  }
  if (line.state === 'removed')
    return (
      <fieldset className={styles.form}>
        <legend>{visibleText(key)}</legend>
        <p className="hint-text">This key will be removed.</p>
        <div className={styles.row}>
          <Button label={`Revert ${key}`} onPress={back}>
            Revert
          </Button>
        </div>
      </fieldset>
    )
  const problem = name === key || name === '' ? null : nameProblem(name)
  return (
    <fieldset className={styles.form}>
      <legend>{visibleText(key)}</legend>
      <div className={styles.row}>
        {!isShown && <Button onPress={() => void show()}>Reveal and edit</Button>}
        <FileButton label={`Load file for key ${key}`} onFile={onSet} onFailure={setFailure}>
          Load file…
        </FileButton>
        <Button onPress={() => void copy()}>Copy</Button>
        {line.state === 'kept' && <Button onPress={() => setIsSaving(true)}>Save as file…</Button>}
        <Button label={`Remove ${key}`} onPress={() => (line.state === 'added' ? back() : onSet(null))}>
          Remove
        </Button>
        {line.state === 'changed' && (
          <Button label={`Revert ${key}`} onPress={back}>
            Revert
          </Button>
        )}
      </div>
      {failure !== null && (
        <p className={styles.failure} role="alert">
          {visibleText(failure)}
        </p>
      )}
      {isShown && bytes !== null && <KeyText {...{ name: key, bytes, onSet }} />}
      {isSaving && <KeySave place={place} onClose={() => setIsSaving(false)} />}
      <div className={styles.row}>
        <TextField
          label="Name"
          value={name}
          isMono
          onChange={setName}
          onSubmit={() => void rename()}
          error={problem ?? undefined}
        />
        <Button isDisabled={name === key || nameProblem(name) !== null} onPress={() => void rename()}>
          Rename
        </Button>
      </div>
    </fieldset>
  )
}

const mostHex = 4096

interface KeyTextProps {
  readonly name: string
  readonly bytes: KeyBytes
  readonly onSet: (bytes: KeyBytes) => void
}

function KeyText({ name, bytes, onSet }: KeyTextProps) {
  const text = decodeUtf8(bytes)
  if (text === null)
    return (
      <>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
        <pre className={keyStyles.hex} tabIndex={0}>
          {hexDump(bytes.subarray(0, mostHex))}
        </pre>
        {bytes.length > mostHex && (
          <p className="hint-text">
            {`Showing the first ${mostHex.toLocaleString()} of ${bytes.length.toLocaleString()} bytes. Save the value as a file to see the rest.`}
          </p>
        )}
      </>
    )
  const kinds = new Set(text.match(/\r\n|\r|\n/g))
  return (
    <label className={styles.form}>
      {`Value of ${visibleText(name)}`}
      <textarea
        className={styles.text}
        value={plainLineEnds(text)}
        spellCheck={false}
        // biome-ignore lint/a11y/noAutofocus: the user has just opened this editor
        autoFocus
        onChange={({ target }) => onSet(new TextEncoder().encode(keepLineEnds(text, target.value)))}
      />
      {kinds.size > 1 && (
        <span className="hint-text">
          This value has mixed line endings. Unedited lines keep their endings.
        </span>
      )}
    </label>
  )
}
