import { useState } from 'react'
import { getShownDataKey } from '#renderer/components/panels/shownDataKey.ts'
import {
  Button,
  EmptyState,
  ErrorState,
  FilterField,
  KeyList,
  TextField,
} from '#renderer/components/ui/index.ts'
import { omitKeys } from '#renderer/components/view/omitKeys.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import { validateDataKey } from './draft.ts'
import { FileButton } from './FileButton.tsx'
import type { FormProps } from './form.ts'
import { KeyPanel } from './KeyPanel.tsx'
import keyStyles from './Keys.module.css'
import type { ValueBytes } from './keyBytes.ts'
import { buildKeyRows, type KeyChanges, type KeyRow, renameKey, withChange } from './keyEdits.ts'
import styles from './Operations.module.css'

/** The filter is shown above this number of keys. */
const filterThreshold = 10

/** Edits the keys of a ConfigMap or Secret. Opens on the key that Summary shows, or on the first key. */
export function KeysForm({ request, operation, onChange }: FormProps<'keys'>) {
  const [ref] = request.targets
  const {
    value: existingKeys,
    error,
    refetch,
  } = useCall('operations.keys', ref === undefined ? null : { context: request.context, ref })
  const [filter, setFilter] = useState('')
  const [selectedKey, setSelectedKey] = useState(() => (ref ? getShownDataKey(request.context, ref) : null))
  // Arrow keys and typing in another field keep the focus where it is.
  const [focusesValue, setFocusesValue] = useState(true)
  const [loadedValues] = useState(() => new Map<string, ValueBytes>())
  if (error !== null) return <ErrorState title="Could not load keys" error={error} onRetry={refetch} />
  if (existingKeys === null || ref === undefined) return <EmptyState title="Loading…" />
  const { set: changes } = operation
  const updateChanges = (next: KeyChanges) =>
    onChange({
      ...operation,
      set: next,
      expected: { ...operation.expected, ...Object.fromEntries(loadedValues) },
    })
  const allRows = buildKeyRows(existingKeys, changes)
  const visibleRows = allRows.filter(({ key }) => key.toLowerCase().includes(filter.toLowerCase()))
  const row = visibleRows.find(({ key }) => key === selectedKey) ?? visibleRows[0]
  const validateName = (key: string) =>
    allRows.some(item => item.key === key) ? 'This key already exists.' : validateDataKey(key)
  const add = (key: string, bytes: ValueBytes) => {
    updateChanges(withChange(changes, key, bytes))
    setFilter('')
    setSelectedKey(key)
    setFocusesValue(true)
  }
  return (
    <>
      <AddKey
        validate={validateName}
        autoFocus={allRows.length === 0}
        onType={() => setFocusesValue(false)}
        onAdd={add}
      />
      {allRows.length > filterThreshold && (
        <FilterField
          label="Filter keys"
          value={filter}
          onChange={text => {
            setFilter(text)
            setFocusesValue(false)
          }}
        />
      )}
      {visibleRows.length === 0 ? (
        <p className="hint-text">{allRows.length === 0 ? 'No keys.' : 'No matching keys.'}</p>
      ) : (
        <KeyList
          keys={visibleRows.map(row => ({
            key: row.key,
            detail: describeKey(row),
            isRemoved: row.state === 'removed',
          }))}
          selectedKey={row?.key ?? null}
          onSelect={(key, input) => {
            setSelectedKey(key)
            setFocusesValue(input === 'pointer')
          }}
          rowHeight={28}
          className={keyStyles.keys}
        />
      )}
      <p className="hint-text">
        {`${visibleRows.length.toLocaleString()} of ${allRows.length.toLocaleString()} keys. Select a key to view or edit its value.`}
      </p>
      {row !== undefined && (
        <KeyPanel
          // Remount for each key, so that one key's value never appears under another's name.
          key={row.key}
          keyRef={{ context: request.context, ref, key: row.key }}
          row={row}
          autoFocus={focusesValue}
          pendingValue={ownValue(changes, row.key) ?? null}
          validateName={validateName}
          onRead={bytes => loadedValues.set(row.key, bytes)}
          onSet={bytes => updateChanges(withChange(changes, row.key, bytes))}
          onRevert={() => updateChanges(omitKeys(changes, row.key))}
          onRename={(to, bytes) => {
            updateChanges(
              renameKey(changes, { from: row.key, to, bytes, existsOnServer: row.state !== 'added' }),
            )
            setFilter('')
            setSelectedKey(to)
          }}
        />
      )}
    </>
  )
}

interface AddKeyProps {
  readonly validate: (key: string) => string | null
  readonly autoFocus: boolean
  readonly onType: () => void
  readonly onAdd: (key: string, bytes: ValueBytes) => void
}

function AddKey({ validate, autoFocus, onType, onAdd }: AddKeyProps) {
  const [key, setKey] = useState('')
  const [fileError, setFileError] = useState<string | null>(null)
  const nameError = validate(key)
  const add = () => {
    if (nameError !== null) return
    onAdd(key, new Uint8Array())
    setKey('')
  }
  const addFile = (bytes: ValueBytes, fileName: string) => {
    const name = key === '' ? fileName : key
    const error = validate(name)
    setFileError(error === null ? null : `${name}: ${error}`)
    if (error !== null) return
    onAdd(name, bytes)
    setKey('')
  }
  return (
    <>
      <div className={styles.row}>
        <TextField
          label="New key"
          value={key}
          isMono
          autoFocus={autoFocus}
          onChange={text => {
            setKey(text)
            onType()
          }}
          onSubmit={add}
          error={key === '' ? undefined : (nameError ?? undefined)}
        />
        <Button isDisabled={nameError !== null} onPress={add}>
          Add
        </Button>
        <FileButton label="Add file as a new key" onFile={addFile} setError={setFileError}>
          Add file…
        </FileButton>
      </div>
      {fileError !== null && (
        <p className="error-text break-anywhere" role="alert">
          {fileError}
        </p>
      )}
    </>
  )
}

function describeKey({ bytes, format, state }: KeyRow): string {
  const size = `${bytes.toLocaleString()} ${bytes === 1 ? 'byte' : 'bytes'}`
  return [size, format, state === 'unchanged' ? null : state].filter(item => item !== null).join(' · ')
}
