import { requestClose } from '#renderer/components/panels/closeRequest.ts'
import { copyLink } from '#renderer/components/panels/copyLink.ts'
import { announce, announceError, copyText, type MenuEntry } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { currentSettings } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { type ContextEntry, type SessionState, withReadOnly } from '#shared/ipc/index.ts'
import { type ContextId, matchesContextName } from '#shared/kube/index.ts'

export interface ContextActionOptions {
  readonly entry: ContextEntry
  readonly session: SessionState | undefined
  readonly open: (entry: ContextEntry) => void
  /** Opens the context's settings: color, read-only mode and default namespaces. */
  readonly configure: (entry: ContextEntry) => void
}

export function getContextActions(options: ContextActionOptions): readonly MenuEntry[] {
  const { entry, session, open, configure } = options
  const settings = currentSettings()
  const isOpen = session !== undefined && session.phase !== 'closed'
  const hasConsent = settings?.consents.includes(entry.id) ?? false
  const canBeReadOnly = entry.origin === 'kubeconfig'
  const readOnlyPatterns = settings?.protectedContexts ?? []
  const isReadOnlyByPattern = readOnlyPatterns.some(pattern => matchesContextName(pattern, entry.name))
  return [
    { id: 'open', label: isOpen ? 'Switch to context' : 'Open', keys: '↵', run: () => open(entry) },
    { id: 'close', label: 'Close context', isDisabled: !isOpen, run: () => requestClose(entry.id) },
    { id: 'configure', label: 'Context settings…', run: () => configure(entry) },
    canBeReadOnly && {
      id: 'protect',
      label: entry.isReadOnly ? 'Allow writes' : 'Make read-only',
      // A pattern can match other contexts too, so it can only be changed in Settings.
      isDisabled: isReadOnlyByPattern || entry.readOnlyReason !== undefined,
      run: () => setContextReadOnly(entry, !entry.isReadOnly),
    },
    hasConsent && { id: 'forget', label: 'Revoke confirmation', run: () => revokeConsent(entry.id) },
    {
      id: 'address',
      label: 'Copy link',
      run: () => copyLink(urlFor.context(entry.id)),
    },
    {
      id: 'server',
      label: 'Copy API server URL',
      isDisabled: entry.server === '',
      run: () => void copyText(entry.server, 'API server URL'),
    },
    entry.origin === 'kubeconfig' && {
      id: 'file',
      label: 'Copy kubeconfig path',
      run: () => void copyText(entry.source, 'path'),
    },
    entry.origin === 'snapshot' && {
      id: 'remove',
      label: 'Remove snapshot',
      run: () => removeSnapshot(entry),
    },
  ].filter(item => item !== false)
}

export function closeContext(context: ContextId): void {
  engine.call('contexts.close', { context }).catch(announceError)
}

export function removeSnapshot(entry: ContextEntry): void {
  engine
    .call('snapshots.remove', { context: entry.id })
    .then(() => announce(`Removed ${entry.label} from the list. Its files were not deleted.`), announceError)
}

/** Marks a snapshot as complete or not. This closes the snapshot, so reopen it if it was open. */
export function setAssumeComplete(context: ContextId, isComplete: boolean, isOpen: boolean): void {
  engine
    .call('snapshots.assumeComplete', { context, assumeComplete: isComplete })
    .then(() => (isOpen ? engine.call('contexts.open', { context }) : null))
    .catch(announceError)
}

export function setContextReadOnly(entry: ContextEntry, isReadOnly: boolean): void {
  const readOnlyIds = currentSettings()?.protectedIds ?? []
  saveSettings({ protectedIds: withReadOnly(readOnlyIds, entry, isReadOnly) })
  announce(isReadOnly ? `${entry.label} is read-only` : `Writes to ${entry.label} are allowed`)
}

export function revokeConsent(context: ContextId): void {
  saveSettings({ consents: (currentSettings()?.consents ?? []).filter(id => id !== context) })
  announce('Confirmation revoked. Gatehouse will ask for confirmation the next time you open this context.')
}

export function setContextAlias(context: ContextId, alias: string): void {
  const { [context]: _removed, ...others } = currentSettings()?.contextAliases ?? {}
  saveSettings({ contextAliases: alias === '' ? others : { ...others, [context]: alias } })
}

/** A null `color` derives it from the context name. The stored key `colours` keeps its released spelling. */
export function setContextColor(context: ContextId, color: number | null): void {
  const { [context]: _removed, ...others } = currentSettings()?.colours ?? {}
  saveSettings({ colours: color === null ? others : { ...others, [context]: color } })
}

/** An empty list is stored too: it overrides the kubeconfig's namespace with all namespaces. */
export function setDefaultNamespaces(context: ContextId, namespaces: readonly string[]): void {
  saveSettings({ defaultNamespaces: { ...currentSettings()?.defaultNamespaces, [context]: [...namespaces] } })
}
