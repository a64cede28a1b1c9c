import { type ReactNode, useId, useState } from 'react'
import { Button, Checkbox, Dialog, Icon, MultiSelect, TextField } from '#renderer/components/ui/index.ts'
import { useContextList, useSession, useSettings, useStream } from '#renderer/platform/live/index.ts'
import { getDefaultNamespaces, urlFor } from '#renderer/routing/index.ts'
import { type ContextEntry, getContextIds } from '#shared/ipc/index.ts'
import { matchesContextName, ownValue } from '#shared/kube/index.ts'
import styles from './ContextOptions.module.css'
import {
  revokeConsent,
  setContextAlias,
  setContextColor,
  setContextReadOnly,
  setDefaultNamespaces,
} from './contextActions.ts'

const colorIndexes = Array.from({ length: 12 }, (_, index) => index)

/** The settings of one context. Changes take effect immediately. */
export function ContextOptions({ entry }: { readonly entry: ContextEntry }) {
  const settings = useSettings()
  if (settings === null) return null
  const { protectedContexts: readOnlyPatterns, colours: colors } = settings
  const readOnlyPattern = readOnlyPatterns.find(candidate => matchesContextName(candidate, entry.name))
  return (
    <div className="column gap-3">
      <AliasField key={entry.id} entry={entry} alias={ownValue(settings.contextAliases, entry.id) ?? ''} />
      <ColorPicker entry={entry} selected={ownValue(colors, entry.id) ?? null} />
      {entry.origin === 'kubeconfig' && <ReadOnlyOption entry={entry} pattern={readOnlyPattern} />}
      <DefaultNamespaces entry={entry} />
      {settings.consents.includes(entry.id) && (
        <div className={styles.option}>
          <span className={styles.label}>Confirmation</span>
          <p className="note-text">{entry.consentPrompt ?? ''} You have already approved this context.</p>
          <div>
            <Button onPress={() => revokeConsent(entry.id)}>Revoke confirmation</Button>
          </div>
        </div>
      )}
    </div>
  )
}

function AliasField({ entry, alias }: { readonly entry: ContextEntry; readonly alias: string }): ReactNode {
  const [draft, setDraft] = useState<string | null>(null)
  const normalizedAlias = draft?.trim().toLowerCase()
  const isTaken = useContextList()?.contexts.some(
    ({ id, name, label, shortName }) =>
      id !== entry.id &&
      [name, label, shortName].some(value => value && value.toLowerCase() === normalizedAlias),
  )
  const save = (): void => {
    if (isTaken) return
    if (draft !== null) setContextAlias(entry.id, draft.trim())
    setDraft(null)
  }
  return (
    <TextField
      label="Alias"
      description="Shown instead of the context name. The kubeconfig is not changed."
      error={isTaken ? 'Another context has this name. Choose a different alias.' : undefined}
      value={draft ?? alias}
      onChange={text => setDraft(text.slice(0, 100))}
      onSubmit={save}
      onBlur={save}
    />
  )
}

interface ColorPickerProps {
  readonly entry: ContextEntry
  /** Null if the color is derived from the name. */
  readonly selected: number | null
}

function ColorPicker({ entry, selected }: ColorPickerProps) {
  const name = useId()
  return (
    <fieldset className={styles.option}>
      <legend className={styles.label}>Color</legend>
      <div className="button-row gap-1">
        {colorIndexes.map(color => (
          <label key={color} className={styles.swatch} data-context-color={color}>
            <input
              type="radio"
              name={name}
              className={styles.radio}
              checked={selected === color}
              aria-label={`Color ${color + 1}`}
              onChange={() => setContextColor(entry.id, color)}
            />
            <span className={styles.swatchColor}>{selected === color && <Icon name="check" />}</span>
          </label>
        ))}
        <label className={styles.automatic}>
          <input
            type="radio"
            name={name}
            className={styles.radio}
            checked={selected === null}
            onChange={() => setContextColor(entry.id, null)}
          />
          <span className={styles.automaticLabel}>Automatic</span>
        </label>
      </div>
    </fieldset>
  )
}

interface ReadOnlyOptionProps {
  readonly entry: ContextEntry
  /** The pattern in the settings that makes this context read-only, if any. */
  readonly pattern: string | undefined
}

function ReadOnlyOption({ entry, pattern }: ReadOnlyOptionProps) {
  const readOnlyIds = useSettings()?.protectedIds ?? []
  const isMarkedIndividually = readOnlyIds.some(id => getContextIds(entry).includes(id))
  return (
    <div className={styles.option}>
      <span className={styles.label}>Writes</span>
      <Checkbox
        isChecked={entry.isReadOnly}
        isDisabled={pattern !== undefined || entry.readOnlyReason !== undefined}
        onChange={isReadOnly => setContextReadOnly(entry, isReadOnly)}
      >
        Read-only
      </Checkbox>
      {entry.readOnlyReason !== undefined && (
        <p className="note-text">All contexts are read-only until the settings file is repaired.</p>
      )}
      {pattern !== undefined && (
        <p className="note-text">
          The context name matches the read-only pattern <code>{pattern}</code>.{' '}
          {isMarkedIndividually && 'The context is also marked read-only individually. '}{' '}
          <a href={urlFor.settings('contexts')}>Edit patterns</a>
        </p>
      )}
    </div>
  )
}

function DefaultNamespaces({ entry }: { readonly entry: ContextEntry }) {
  const settings = useSettings()
  const isReady = useSession(entry.id)?.phase === 'ready'
  const { value } = useStream('resources.namespaces', isReady ? { context: entry.id } : null)
  const configured = ownValue(settings?.namespaces, entry.id) ?? []
  const recent = ownValue(settings?.usedNamespaces, entry.id) ?? []
  const fromKubeconfig = entry.namespace === '' ? [] : [entry.namespace]
  const names = [...new Set([...fromKubeconfig, ...configured, ...recent, ...(value?.names ?? [])])].sort()
  return (
    <div className={styles.option}>
      <span className={styles.label}>Default namespaces</span>
      <div>
        <MultiSelect
          label="Namespaces"
          placeholder="all"
          options={names.map(id => ({ id, label: id }))}
          selected={getDefaultNamespaces(entry.id)}
          onChange={namespaces => setDefaultNamespaces(entry.id, namespaces)}
          allowsCustomValue
          note={isReady ? undefined : 'Open the context to list its namespaces, or enter a namespace name.'}
        />
      </div>
    </div>
  )
}

interface ContextOptionsDialogProps {
  readonly entry: ContextEntry
  readonly onClose: () => void
}

export function ContextOptionsDialog({ entry, onClose }: ContextOptionsDialogProps) {
  return (
    <Dialog title={entry.label} onClose={onClose} primary={{ text: 'Done', onPress: onClose }}>
      <ContextOptions entry={entry} />
    </Dialog>
  )
}
