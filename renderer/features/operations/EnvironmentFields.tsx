import { Button, TextField } from '#renderer/components/ui/index.ts'
import { omitKeys } from '#renderer/components/view/omitKeys.ts'
import { at, isMapping, listAt, textAt } from '#shared/kube/index.ts'
import type { FormProps } from './form.ts'
import { normalizeLineEndings, restoreLineEndings } from './lineEndings.ts'
import styles from './Operations.module.css'
import { emptyPair, useDraftPair } from './PairFields.tsx'

type Changes = Readonly<Record<string, string | null>>

export interface EnvironmentFieldsProps extends Pick<FormProps, 'onFieldError'> {
  readonly container: unknown
  /** A null value removes the variable. */
  readonly changes: Changes
  readonly onChange: (changes: Record<string, string | null>) => void
}

/** Edits a container's environment variables. `valueFrom` references are shown and preserved. */
export function EnvironmentFields({ container, changes, onChange, onFieldError }: EnvironmentFieldsProps) {
  const existing = listAt(container, 'env')
  const existingNames = existing.map(entry => textAt(entry, 'name'))
  const addedNames = Object.keys(changes).filter(name => !existingNames.includes(name))
  const setChange = (name: string, value: string | null) => onChange({ ...changes, [name]: value })
  const revert = (name: string) => onChange(omitKeys(changes, name))
  const setValue = (name: string, value: string, original: string | null) =>
    value === original ? revert(name) : setChange(name, value)
  const envSources = listAt(container, 'envFrom').map(describeEnvFrom)
  return (
    <details open={existing.length > 0 && existing.length <= 10}>
      <summary>{`Environment (${existingNames.length + addedNames.length})`}</summary>
      <div className={styles.form}>
        {envSources.length > 0 && (
          <p className="hint-text">{`Also imports all keys from ${envSources.join(', ')}.`}</p>
        )}
        {[...new Set(existingNames), ...addedNames].map(name => (
          <VariableRow
            key={name}
            name={name}
            variable={existing.find(entry => textAt(entry, 'name') === name)}
            newValue={Object.hasOwn(changes, name) ? (changes[name] ?? null) : undefined}
            onSet={(value, original) => setValue(name, value, original)}
            onRemove={() => (existingNames.includes(name) ? setChange(name, null) : revert(name))}
            onRevert={() => revert(name)}
          />
        ))}
        <AddVariable
          containerName={textAt(container, 'name')}
          onFieldError={onFieldError}
          usedNames={[...existingNames, ...addedNames]}
          onAdd={(name, value) => setChange(name, value)}
        />
      </div>
    </details>
  )
}

interface VariableRowProps {
  readonly name: string
  /** The existing `env` entry, or undefined for a new variable. */
  readonly variable: unknown
  /** The new value. Null removes the variable, and undefined leaves it unchanged. */
  readonly newValue: string | null | undefined
  readonly onSet: (value: string, original: string | null) => void
  readonly onRemove: () => void
  readonly onRevert: () => void
}

function VariableRow({ name, variable, newValue, onSet, onRemove, onRevert }: VariableRowProps) {
  const source = isMapping(at(variable, 'valueFrom')) ? describeValueFrom(at(variable, 'valueFrom')) : null
  const original = variable === undefined || source !== null ? null : textAt(variable, 'value')
  const isReference = source !== null && newValue === undefined
  return (
    <div className={styles.row}>
      {newValue === null ? (
        <span className={`growing-cell mono ${styles.removed}`}>{name}</span>
      ) : isReference ? (
        <span className="growing-cell mono">
          {name} <span className="hint-text">{source}</span>
        </span>
      ) : original !== null && /[\r\n]/.test(original) ? (
        // A single-line input would drop the line breaks.
        <label className="growing-cell mono">
          {name}
          <textarea
            className={styles.text}
            spellCheck={false}
            value={normalizeLineEndings(newValue ?? original)}
            onChange={({ target }) => onSet(restoreLineEndings(newValue ?? original, target.value), original)}
          />
        </label>
      ) : (
        <TextField
          label={name}
          value={newValue ?? original ?? ''}
          isMono
          onChange={value => onSet(value, original)}
        />
      )}
      {isReference && (
        <Button variant="quiet" label={`Set value of ${name}`} onPress={() => onSet('', original)}>
          Set value
        </Button>
      )}
      {newValue !== undefined && variable !== undefined ? (
        <Button variant="quiet" label={`Revert ${name}`} onPress={onRevert}>
          Revert
        </Button>
      ) : (
        <Button variant="quiet" label={`Remove ${name}`} onPress={onRemove}>
          Remove
        </Button>
      )}
    </div>
  )
}

interface AddVariableProps extends Pick<FormProps, 'onFieldError'> {
  readonly containerName: string
  readonly usedNames: readonly string[]
  readonly onAdd: (name: string, value: string) => void
}

function AddVariable({ containerName, usedNames, onAdd, onFieldError }: AddVariableProps) {
  const [{ key: name, value }, setPair] = useDraftPair(containerName, onFieldError)
  const problem = usedNames.includes(name) ? 'This variable already exists.' : validateName(name)
  const add = () => {
    if (problem !== null) return
    onAdd(name, value)
    setPair(emptyPair)
  }
  return (
    <div className={styles.row}>
      <TextField
        label="New variable"
        value={name}
        isMono
        onChange={key => setPair({ key, value })}
        onSubmit={add}
        error={name === '' ? undefined : (problem ?? undefined)}
      />
      <TextField
        label="Value"
        value={value}
        isMono
        onChange={text => setPair({ key: name, value: text })}
        onSubmit={add}
      />
      <Button isDisabled={problem !== null} onPress={add}>
        Add
      </Button>
    </div>
  )
}

/** Printable ASCII without `=`. Source: kubernetes, apimachinery, IsRelaxedEnvVarName. */
function validateName(name: string): string | null {
  return /^[ -<>-~]+$/.test(name)
    ? null
    : 'The name must contain only printable ASCII characters other than “=”.'
}

function describeValueFrom(valueFrom: unknown): string {
  for (const [field, kind] of [
    ['secretKeyRef', 'Secret'],
    ['configMapKeyRef', 'ConfigMap'],
  ] as const)
    if (isMapping(at(valueFrom, field)))
      return `from ${kind} ${textAt(valueFrom, field, 'name')}, key ${textAt(valueFrom, field, 'key')}`
  if (isMapping(at(valueFrom, 'fieldRef')))
    return `from Pod field ${textAt(valueFrom, 'fieldRef', 'fieldPath')}`
  if (isMapping(at(valueFrom, 'resourceFieldRef')))
    return `from container resource ${textAt(valueFrom, 'resourceFieldRef', 'resource')}`
  return 'from another source'
}

function describeEnvFrom(entry: unknown): string {
  const isSecret = isMapping(at(entry, 'secretRef'))
  return `${isSecret ? 'Secret' : 'ConfigMap'} ${textAt(entry, isSecret ? 'secretRef' : 'configMapRef', 'name')}`
}
