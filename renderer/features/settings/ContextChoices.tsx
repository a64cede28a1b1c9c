import { Button, Chip, Section } from '#renderer/components/ui/index.ts'
import { useContextList, useSettings } from '#renderer/platform/live/index.ts'
import { addressOf } from '#renderer/routing/index.ts'
import { type ContextEntry, idsOfContext, type Settings, withProtection } from '#shared/ipc/index.ts'
import { type ContextId, ownValue, visibleText } from '#shared/kube/index.ts'
import { Patterns } from './Patterns.tsx'
import { Line, Lines, Note } from './parts.tsx'
import styles from './SettingsView.module.css'
import { save, without } from './save.ts'

/** Read-only patterns, typed-confirmation patterns and per-context settings. */
export function ContextChoices() {
  const settings = useSettings()
  const contexts = useContextList()?.contexts ?? []
  if (settings === null) return null
  return (
    <>
      <Patterns
        title="Read-only contexts"
        labels={{ field: 'Read-only pattern', list: 'Read-only patterns' }}
        patterns={settings.protectedContexts}
        contexts={contexts}
        onChange={protectedContexts => save({ protectedContexts })}
      >
        Writes are blocked in contexts whose name matches one of these patterns.
      </Patterns>
      <Patterns
        title="Contexts that require typed confirmation"
        labels={{ field: 'Pattern that requires confirmation', list: 'Patterns that require confirmation' }}
        patterns={settings.confirmTyping}
        contexts={contexts}
        onChange={confirmTyping => save({ confirmTyping })}
      >
        If a context name matches one of these patterns, you must type the name to confirm each change.
      </Patterns>
      <SingleContexts settings={settings} contexts={contexts} />
    </>
  )
}

interface SingleContextsProps {
  readonly settings: Settings
  readonly contexts: readonly ContextEntry[]
}

function SingleContexts({ settings, contexts }: SingleContextsProps) {
  const entries = new Map(contexts.map(entry => [entry.id, entry]))
  const listedIds = new Map(contexts.flatMap(({ id, aliases = [] }) => aliases.map(alias => [alias, id])))
  const ids = new Set([
    ...settings.protectedIds.map(id => (entries.has(id) ? id : (listedIds.get(id) ?? id))),
    ...Object.keys(settings.contextAliases),
    ...Object.keys(settings.colours),
    ...Object.keys(settings.defaultNamespaces),
    ...settings.consents,
  ])
  const nameOf = (id: ContextId) => entries.get(id)?.label ?? id
  const order = new Intl.Collator(undefined, { numeric: true })
  const sorted = [...ids].sort((a, b) => order.compare(nameOf(a), nameOf(b)))
  return (
    <Section title="Per-context settings" aside={String(ids.size)}>
      <Note>
        Set a context's alias, color, read-only mode and default namespaces in its details on the{' '}
        <a href={addressOf.contexts()}>Contexts page</a>.
      </Note>
      <Lines label="Per-context settings">
        {sorted.map(id => (
          <ContextLine key={id} id={id} entry={entries.get(id)} settings={settings} />
        ))}
      </Lines>
    </Section>
  )
}

interface ContextLineProps {
  readonly id: ContextId
  readonly entry: ContextEntry | undefined
  readonly settings: Settings
}

function ContextLine({ id, entry, settings }: ContextLineProps) {
  const { colours, defaultNamespaces, protectedIds, consents } = settings
  const colour = ownValue(colours, id)
  const namespaces = ownValue(defaultNamespaces, id)?.join(', ')
  const name = entry?.label ?? id
  const reset = () =>
    save({
      contextAliases: without(settings.contextAliases, id),
      colours: without(colours, id),
      defaultNamespaces: without(defaultNamespaces, id),
      protectedIds: withProtection(protectedIds, entry ?? { id }, false),
      consents: consents.filter(other => other !== id),
    })
  return (
    <Line
      action={
        <>
          {consents.includes(id) && (
            <Button
              label={`Revoke confirmation for ${name}`}
              onPress={() => save({ consents: consents.filter(other => other !== id) })}
            >
              Revoke confirmation
            </Button>
          )}
          <Button label={`Reset ${name}`} onPress={reset}>
            Reset
          </Button>
        </>
      }
    >
      <span className={styles.dot} data-context-colour={colour ?? entry?.colour ?? 11} />
      <span className={styles.name} title={entry?.source}>
        {visibleText(name)}
      </span>
      {entry === undefined && <span className={styles.note}>context not found</span>}
      {Object.hasOwn(settings.contextAliases, id) && <Chip title={entry?.name ?? id}>alias</Chip>}
      {colour !== undefined && <Chip>{`color ${colour + 1}`}</Chip>}
      {idsOfContext(entry ?? { id }).some(one => protectedIds.includes(one)) && <Chip>read-only</Chip>}
      {namespaces !== undefined && <Chip title={namespaces}>{`Namespaces: ${namespaces || 'all'}`}</Chip>}
      {consents.includes(id) && <Chip>confirmed</Chip>}
    </Line>
  )
}
