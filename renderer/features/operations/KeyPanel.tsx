import { useEffect, useState } from 'react'
import { announce, Button, copyText, TextField } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import { decodeUtf8, formatHex } from '#shared/text/index.ts'
import { FileButton } from './FileButton.tsx'
import keyStyles from './Keys.module.css'
import type { ValueBytes } from './keyBytes.ts'
import type { KeyRow } from './keyEdits.ts'
import { normalizeLineEndings, restoreLineEndings } from './lineEndings.ts'
import styles from './Operations.module.css'
import { type DataKeyRef, SaveKeyForm } from './SaveKeyForm.tsx'

export interface KeyPanelProps {
  readonly keyRef: DataKeyRef
  readonly row: KeyRow
  /** Focuses a ConfigMap's value, or the button that reveals a Secret's. */
  readonly autoFocus: boolean
  /** The pending value. Null if the key is unchanged or removed. */
  readonly pendingValue: ValueBytes | null
  readonly validateName: (key: string) => string | null
  readonly onSet: (bytes: ValueBytes | null) => void
  /** Called when the key's current value has been loaded from the server. */
  readonly onRead: (bytes: ValueBytes) => void
  readonly onRevert: () => void
  readonly onRename: (to: string, bytes: ValueBytes) => void
}

/** The editor and actions for one ConfigMap or Secret key. A Secret's value is loaded only on demand. */
export function KeyPanel({
  keyRef,
  row,
  autoFocus,
  pendingValue,
  validateName,
  onSet,
  onRead,
  onRevert,
  onRename,
}: KeyPanelProps) {
  const { key } = keyRef
  const isSecret = keyRef.ref.resource.resource !== 'configmaps'
  const [loadedValue, setLoadedValue] = useState<ValueBytes | null>(null)
  const [isRevealed, setIsRevealed] = useState(row.state === 'added' && row.bytes === 0)
  const [isSaveFormOpen, setIsSaveFormOpen] = useState(false)
  const [isRenaming, setIsRenaming] = useState(false)
  const [name, setName] = useState(key)
  const [loadError, setLoadError] = useState<string | null>(null)
  const bytes = pendingValue ?? loadedValue
  const loadValue = async (): Promise<ValueBytes | null> => {
    setLoadError(null)
    try {
      const value = pendingValue ?? new Uint8Array(await engine.call('operations.keyValue', keyRef))
      if (pendingValue === null) onRead(value)
      setLoadedValue(value)
      return value
    } catch (error) {
      setLoadError(errorBody(error).message)
      return null
    }
  }
  const needsValue = !isSecret && row.state === 'unchanged' && loadedValue === null
  // biome-ignore lint/correctness/useExhaustiveDependencies: the panel is mounted for one key
  useEffect(() => {
    if (needsValue) void loadValue()
  }, [needsValue])
  const reveal = async () => setIsRevealed((await loadValue()) !== null)
  const copy = async () => {
    const value = await loadValue()
    const text = value === null ? null : decodeUtf8(value)
    if (text !== null) await copyText(text, 'the value')
    else if (value !== null) announce('Cannot copy a binary value. Save it as a file instead.')
  }
  const rename = async () => {
    if (name === key || validateName(name) !== null) return
    const value = await loadValue()
    if (value !== null) onRename(name, value)
  }
  const revert = () => {
    setIsRevealed(false)
    setLoadedValue(null)
    onRevert()
  }
  if (row.state === 'removed')
    return (
      <fieldset className={styles.form}>
        <legend>{key}</legend>
        <p className="hint-text">This key will be removed.</p>
        <div className={styles.row}>
          <Button label={`Revert ${key}`} onPress={revert}>
            Revert
          </Button>
        </div>
      </fieldset>
    )
  const nameError = name === key || name === '' ? null : validateName(name)
  return (
    <fieldset className={styles.form}>
      <legend>{key}</legend>
      <div className={styles.row}>
        {isSecret && !isRevealed && (
          <Button autoFocus={autoFocus} onPress={() => void reveal()}>
            Reveal and edit
          </Button>
        )}
        {needsValue && loadError !== null && <Button onPress={() => void loadValue()}>Retry</Button>}
        <FileButton label={`Load file for key ${key}`} onFile={onSet} setError={setLoadError}>
          Load file…
        </FileButton>
        <Button onPress={() => void copy()}>Copy</Button>
        {row.state === 'unchanged' && <Button onPress={() => setIsSaveFormOpen(true)}>Save as file…</Button>}
        {!isRenaming && <Button onPress={() => setIsRenaming(true)}>Rename…</Button>}
        <Button label={`Remove ${key}`} onPress={() => (row.state === 'added' ? revert() : onSet(null))}>
          Remove
        </Button>
        {row.state === 'changed' && (
          <Button label={`Revert ${key}`} onPress={revert}>
            Revert
          </Button>
        )}
      </div>
      {loadError !== null && (
        <p className="error-text break-anywhere" role="alert">
          {loadError}
        </p>
      )}
      {(isRevealed || !isSecret) && bytes !== null && (
        <ValueEditor name={key} bytes={bytes} autoFocus={isRevealed || autoFocus} onSet={onSet} />
      )}
      {isSaveFormOpen && <SaveKeyForm keyRef={keyRef} onClose={() => setIsSaveFormOpen(false)} />}
      {isRenaming && (
        <div className={styles.row}>
          <TextField
            label="Key name"
            autoFocus
            value={name}
            isMono
            onChange={setName}
            onSubmit={() => void rename()}
            error={nameError ?? undefined}
          />
          <Button isDisabled={name === key || validateName(name) !== null} onPress={() => void rename()}>
            Rename
          </Button>
        </div>
      )}
    </fieldset>
  )
}

const maxHexBytes = 4096

interface ValueEditorProps {
  readonly name: string
  readonly bytes: ValueBytes
  readonly autoFocus: boolean
  readonly onSet: (bytes: ValueBytes) => void
}

function ValueEditor({ name, bytes, autoFocus, onSet }: ValueEditorProps) {
  const text = decodeUtf8(bytes)
  if (text === null)
    return (
      <>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
        <pre className={keyStyles.hex} tabIndex={0}>
          {formatHex(bytes.subarray(0, maxHexBytes))}
        </pre>
        {bytes.length > maxHexBytes && (
          <p className="hint-text">
            {`Showing the first ${maxHexBytes.toLocaleString()} of ${bytes.length.toLocaleString()} bytes. Save the value as a file to see the rest.`}
          </p>
        )}
      </>
    )
  const lineEndings = new Set(text.match(/\r\n|\r|\n/g))
  return (
    <label className={styles.form}>
      {`Value of ${name}`}
      <textarea
        className={styles.text}
        value={normalizeLineEndings(text)}
        spellCheck={false}
        // biome-ignore lint/a11y/noAutofocus: the user has just opened this editor
        autoFocus={autoFocus}
        onChange={({ target }) => onSet(new TextEncoder().encode(restoreLineEndings(text, target.value)))}
      />
      {lineEndings.size > 1 && (
        <span className="hint-text">
          This value has mixed line endings. Unedited lines keep their endings.
        </span>
      )}
    </label>
  )
}
