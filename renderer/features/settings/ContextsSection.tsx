import { Button, Chip, Section } from '#renderer/components/ui/index.ts'
import { omitKeys } from '#renderer/components/view/omitKeys.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { useContextList, useSettings } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { type ContextEntry, getContextIds, type Settings, withReadOnly } from '#shared/ipc/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'
import { Patterns } from './Patterns.tsx'
import { Note, SettingsList, SettingsRow } from './SettingsList.tsx'

/** Edits name patterns and per-context settings. The stored `protected*` keys mean read-only. */
export function ContextsSection() {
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
        onChange={patterns => saveSettings({ protectedContexts: patterns })}
      >
        Writes are blocked in contexts whose name matches one of these patterns.
      </Patterns>
      <Patterns
        title="Contexts that require typed confirmation"
        labels={{ field: 'Pattern that requires confirmation', list: 'Patterns that require confirmation' }}
        patterns={settings.confirmTyping}
        contexts={contexts}
        onChange={confirmTyping => saveSettings({ confirmTyping })}
      >
        If a context name matches one of these patterns, you must type the name to confirm each change.
      </Patterns>
      <PerContextSettings settings={settings} contexts={contexts} />
    </>
  )
}

interface PerContextSettingsProps {
  readonly settings: Settings
  readonly contexts: readonly ContextEntry[]
}

function PerContextSettings({ settings, contexts }: PerContextSettingsProps) {
  const contextsById = new Map(contexts.map(entry => [entry.id, entry]))
  const idsByAlias = new Map(contexts.flatMap(({ id, aliases = [] }) => aliases.map(alias => [alias, id])))
  const ids = new Set([
    ...settings.protectedIds.map(id => (contextsById.has(id) ? id : (idsByAlias.get(id) ?? id))),
    ...Object.keys(settings.contextAliases),
    ...Object.keys(settings.colours),
    ...Object.keys(settings.defaultNamespaces),
    ...settings.consents, // Contexts allowed to use credentials from another file.
  ])
  const nameOf = (id: ContextId) => contextsById.get(id)?.label ?? id
  const collator = new Intl.Collator(undefined, { numeric: true })
  const sortedIds = [...ids].sort((a, b) => collator.compare(nameOf(a), nameOf(b)))
  return (
    <Section title="Per-context settings" subtitle={String(ids.size)}>
      <Note>
        Set a context's alias, color, read-only mode and default namespaces in its details on the{' '}
        <a href={urlFor.contexts()}>Clusters page</a>.
      </Note>
      <SettingsList label="Per-context settings">
        {sortedIds.map(id => (
          <ContextRow key={id} id={id} entry={contextsById.get(id)} settings={settings} />
        ))}
      </SettingsList>
    </Section>
  )
}

interface ContextRowProps {
  readonly id: ContextId
  readonly entry: ContextEntry | undefined
  readonly settings: Settings
}

function ContextRow({ id, entry, settings }: ContextRowProps) {
  const { colours, defaultNamespaces, protectedIds, consents } = settings
  const color = ownValue(colours, id)
  const namespaces = ownValue(defaultNamespaces, id)?.join(', ')
  const name = entry?.label ?? id
  const reset = () =>
    saveSettings({
      contextAliases: omitKeys(settings.contextAliases, id),
      colours: omitKeys(colours, id),
      defaultNamespaces: omitKeys(defaultNamespaces, id),
      protectedIds: withReadOnly(protectedIds, entry ?? { id }, false),
      consents: consents.filter(other => other !== id),
    })
  return (
    <SettingsRow
      action={
        <>
          {consents.includes(id) && (
            <Button
              label={`Revoke confirmation for ${name}`}
              onPress={() => saveSettings({ consents: consents.filter(other => other !== id) })}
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
      <span className="context-dot" data-context-color={color ?? entry?.color ?? 11} />
      <span className="medium" title={entry?.source}>
        {name}
      </span>
      {entry === undefined && <span className="help-text">context not found</span>}
      {Object.hasOwn(settings.contextAliases, id) && <Chip title={entry?.name ?? id}>alias</Chip>}
      {color !== undefined && <Chip>{`color ${color + 1}`}</Chip>}
      {getContextIds(entry ?? { id }).some(contextId => protectedIds.includes(contextId)) && (
        <Chip>read-only</Chip>
      )}
      {namespaces !== undefined && <Chip title={namespaces}>{`Namespaces: ${namespaces || 'all'}`}</Chip>}
      {consents.includes(id) && <Chip>confirmed</Chip>}
    </SettingsRow>
  )
}
