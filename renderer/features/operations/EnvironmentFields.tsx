import { Button, TextField } from '#renderer/components/ui/index.ts'
import { at, isMapping, listAt, textAt, visibleText } from '#shared/kube/index.ts'
import type { FormProps } from './form.ts'
import { keepLineEnds, plainLineEnds } from './lineEnds.ts'
import styles from './Operations.module.css'
import { emptyPair, usePair } from './PairFields.tsx'

type Changes = Readonly<Record<string, string | null>>

export interface EnvironmentFieldsProps extends Pick<FormProps, 'onProblem'> {
  readonly container: unknown
  /** A null value removes the variable. */
  readonly changes: Changes
  readonly onChange: (changes: Record<string, string | null>) => void
}

/** Edits a container's environment variables. `valueFrom` references are shown and preserved. */
export function EnvironmentFields({ container, changes, onChange, onProblem }: EnvironmentFieldsProps) {
  const there = listAt(container, 'env')
  const known = there.map(each => textAt(each, 'name'))
  const added = Object.keys(changes).filter(name => !known.includes(name))
  const set = (name: string, value: string | null) => onChange({ ...changes, [name]: value })
  const takeBack = (name: string) =>
    onChange(Object.fromEntries(Object.entries(changes).filter(([each]) => each !== name)))
  const setValue = (name: string, value: string, before: string | null) =>
    value === before ? takeBack(name) : set(name, value)
  const from = listAt(container, 'envFrom').map(sourceOfAll)
  return (
    <details open={there.length > 0 && there.length <= 10}>
      <summary>{`Environment (${known.length + added.length})`}</summary>
      <div className={styles.form}>
        {from.length > 0 && (
          <p className="hint-text">{`Also imports all keys from ${visibleText(from.join(', '))}.`}</p>
        )}
        {[...new Set(known), ...added].map(name => (
          <Variable
            key={name}
            name={name}
            variable={there.find(each => textAt(each, 'name') === name)}
            changed={Object.hasOwn(changes, name) ? (changes[name] ?? null) : undefined}
            onSet={(value, before) => setValue(name, value, before)}
            onRemove={() => (known.includes(name) ? set(name, null) : takeBack(name))}
            onTakeBack={() => takeBack(name)}
          />
        ))}
        <AddVariable
          container={textAt(container, 'name')}
          onProblem={onProblem}
          taken={[...known, ...added]}
          onAdd={(name, value) => set(name, value)}
        />
      </div>
    </details>
  )
}

interface VariableProps {
  readonly name: string
  /** The existing `env` entry, or undefined for a new variable. */
  readonly variable: unknown
  /** The new value. Null removes the variable, and undefined leaves it unchanged. */
  readonly changed: string | null | undefined
  readonly onSet: (value: string, before: string | null) => void
  readonly onRemove: () => void
  readonly onTakeBack: () => void
}

function Variable({ name, variable, changed, onSet, onRemove, onTakeBack }: VariableProps) {
  const source = isMapping(at(variable, 'valueFrom')) ? sourceOf(at(variable, 'valueFrom')) : null
  const before = variable === undefined || source !== null ? null : textAt(variable, 'value')
  const isSource = source !== null && changed === undefined
  return (
    <div className={styles.row}>
      {changed === null ? (
        <span className={`${styles.name} ${styles.gone}`}>{visibleText(name)}</span>
      ) : isSource ? (
        <span className={styles.name}>
          {visibleText(name)} <span className="hint-text">{visibleText(source)}</span>
        </span>
      ) : before !== null && /[\r\n]/.test(before) ? (
        // A single-line input would drop the line breaks.
        <label className={styles.name}>
          {name}
          <textarea
            className={styles.text}
            spellCheck={false}
            value={plainLineEnds(changed ?? before)}
            onChange={({ target }) => onSet(keepLineEnds(changed ?? before, target.value), before)}
          />
        </label>
      ) : (
        <TextField
          label={visibleText(name)}
          value={changed ?? before ?? ''}
          isMono
          onChange={value => onSet(value, before)}
        />
      )}
      {isSource && (
        <Button look="quiet" label={`Set value of ${name}`} onPress={() => onSet('', before)}>
          Set value
        </Button>
      )}
      {changed !== undefined && variable !== undefined ? (
        <Button look="quiet" label={`Revert ${name}`} onPress={onTakeBack}>
          Revert
        </Button>
      ) : (
        <Button look="quiet" label={`Remove ${name}`} onPress={onRemove}>
          Remove
        </Button>
      )}
    </div>
  )
}

interface AddVariableProps extends Pick<FormProps, 'onProblem'> {
  readonly container: string
  readonly taken: readonly string[]
  readonly onAdd: (name: string, value: string) => void
}

function AddVariable({ container, taken, onAdd, onProblem }: AddVariableProps) {
  const [{ key: name, value }, setPair] = usePair(container, onProblem)
  const problem = taken.includes(name) ? 'This variable already exists.' : nameProblem(name)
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
function nameProblem(name: string): string | null {
  return /^[ -<>-~]+$/.test(name)
    ? null
    : 'The name must contain only printable ASCII characters other than “=”.'
}

function sourceOf(from: unknown): string {
  for (const [field, kind] of [
    ['secretKeyRef', 'Secret'],
    ['configMapKeyRef', 'ConfigMap'],
  ] as const)
    if (isMapping(at(from, field)))
      return `from ${kind} ${textAt(from, field, 'name')}, key ${textAt(from, field, 'key')}`
  if (isMapping(at(from, 'fieldRef'))) return `from Pod field ${textAt(from, 'fieldRef', 'fieldPath')}`
  if (isMapping(at(from, 'resourceFieldRef')))
    return `from container resource ${textAt(from, 'resourceFieldRef', 'resource')}`
  return 'from another source'
}

function sourceOfAll(each: unknown): string {
  const isSecret = isMapping(at(each, 'secretRef'))
  return `${isSecret ? 'Secret' : 'ConfigMap'} ${textAt(each, isSecret ? 'secretRef' : 'configMapRef', 'name')}`
}
