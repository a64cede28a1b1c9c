import { type ReactNode, useId, useState } from 'react'
import { Button, Checkbox, Dialog, Icon, MultiSelect, TextField } from '#renderer/components/ui/index.ts'
import { useContextList, useSession, useSettings, useStream } from '#renderer/platform/live/index.ts'
import { addressOf, defaultNamespacesOf } from '#renderer/routing/index.ts'
import { type ContextEntry, idsOfContext } from '#shared/ipc/index.ts'
import { matchesContextName, ownValue, visibleText } from '#shared/kube/index.ts'
import styles from './ContextOptions.module.css'
import { chooseAlias, chooseColour, chooseNamespaces, forgetConsent, protect } from './contextActions.ts'

const colours = Array.from({ length: 12 }, (_, index) => index)

/** The settings of one context. Changes take effect immediately. */
export function ContextOptions({ entry }: { readonly entry: ContextEntry }) {
  const settings = useSettings()
  if (settings === null) return null
  const pattern = settings.protectedContexts.find(one => matchesContextName(one, entry.name))
  return (
    <div className={styles.options}>
      <AliasField key={entry.id} entry={entry} alias={ownValue(settings.contextAliases, entry.id) ?? ''} />
      <ColourChoice entry={entry} chosen={ownValue(settings.colours, entry.id) ?? null} />
      {entry.origin === 'kubeconfig' && <Protection entry={entry} pattern={pattern} />}
      <DefaultNamespaces entry={entry} />
      {settings.consents.includes(entry.id) && (
        <div className={styles.option}>
          <span className={styles.label}>Confirmation</span>
          <p className={styles.note}>
            {visibleText(entry.consentQuestion ?? '')} You have already approved this context.
          </p>
          <div>
            <Button onPress={() => forgetConsent(entry.id)}>Revoke confirmation</Button>
          </div>
        </div>
      )}
    </div>
  )
}

function AliasField({ entry, alias }: { readonly entry: ContextEntry; readonly alias: string }): ReactNode {
  const [draft, setDraft] = useState<string | null>(null)
  const wanted = draft?.trim().toLowerCase()
  const isTaken = useContextList()?.contexts.some(
    ({ id, name, label, shortName }) =>
      id !== entry.id && [name, label, shortName].some(each => each && each.toLowerCase() === wanted),
  )
  const save = (): void => {
    if (isTaken) return
    if (draft !== null) chooseAlias(entry.id, draft.trim())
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

interface ColourChoiceProps {
  readonly entry: ContextEntry
  /** Null if the color is derived from the name. */
  readonly chosen: number | null
}

function ColourChoice({ entry, chosen }: ColourChoiceProps) {
  const name = useId()
  return (
    <fieldset className={styles.option}>
      <legend className={styles.label}>Color</legend>
      <div className={styles.swatches}>
        {colours.map(colour => (
          <label key={colour} className={styles.swatch} data-context-colour={colour}>
            <input
              type="radio"
              name={name}
              className={styles.radio}
              checked={chosen === colour}
              aria-label={`Color ${colour + 1}`}
              onChange={() => chooseColour(entry.id, colour)}
            />
            <span className={styles.paint}>{chosen === colour && <Icon name="check" />}</span>
          </label>
        ))}
        <label className={styles.derived}>
          <input
            type="radio"
            name={name}
            className={styles.radio}
            checked={chosen === null}
            onChange={() => chooseColour(entry.id, null)}
          />
          <span className={styles.derivedText}>Automatic</span>
        </label>
      </div>
    </fieldset>
  )
}

interface ProtectionProps {
  readonly entry: ContextEntry
  /** The pattern in the settings that makes this context read-only, if any. */
  readonly pattern: string | undefined
}

function Protection({ entry, pattern }: ProtectionProps) {
  const isAlone = useSettings()?.protectedIds.some(id => idsOfContext(entry).includes(id)) ?? false
  return (
    <div className={styles.option}>
      <span className={styles.label}>Writes</span>
      <Checkbox
        isChecked={entry.isProtected}
        isDisabled={pattern !== undefined || entry.writeBlock !== undefined}
        onChange={isProtected => protect(entry, isProtected)}
      >
        Read-only
      </Checkbox>
      {entry.writeBlock !== undefined && (
        <p className={styles.note}>All contexts are read-only until the settings file is repaired.</p>
      )}
      {pattern !== undefined && (
        <p className={styles.note}>
          The context name matches the read-only pattern <code>{visibleText(pattern)}</code>.{' '}
          {isAlone && 'The context is also marked read-only individually. '}{' '}
          <a href={addressOf.settings('contexts')}>Edit patterns</a>
        </p>
      )}
    </div>
  )
}

function DefaultNamespaces({ entry }: { readonly entry: ContextEntry }) {
  const settings = useSettings()
  const isReady = useSession(entry.id)?.phase === 'ready'
  const { value } = useStream('resources.namespaces', isReady ? { context: entry.id } : null)
  const named = ownValue(settings?.namespaces, entry.id) ?? []
  const used = ownValue(settings?.usedNamespaces, entry.id) ?? []
  const own = entry.namespace === '' ? [] : [entry.namespace]
  const known = [...new Set([...own, ...named, ...used, ...(value?.names ?? [])])].sort()
  return (
    <div className={styles.option}>
      <span className={styles.label}>Default namespaces</span>
      <div>
        <MultiSelect
          label="Namespaces"
          noneText="all"
          options={known.map(id => ({ id, label: id }))}
          selected={defaultNamespacesOf(entry.id)}
          onChange={namespaces => chooseNamespaces(entry.id, namespaces)}
          allowsOthers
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
