import { useState } from 'react'
import {
  announceError,
  ConfirmDialog,
  DefinitionList,
  MessageDialog,
  Select,
  useAction,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { formatAddress, navigate } from '#renderer/routing/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { LinkOutcome } from './deepLinks.ts'
import styles from './HostRequests.module.css'
import { addKubeconfigs } from './openFiles.ts'
import { viewOf } from './viewRegistry.ts'

interface LinkDialogProps {
  readonly outcome: Extract<LinkOutcome, { readonly type: 'confirm' }>
  readonly onOpen: (entry: ContextEntry) => void
  readonly onClose: () => void
}

/** Asks for confirmation before an external link opens a context. */
export function LinkDialog({ outcome, onOpen, onClose }: LinkDialogProps) {
  const { candidates, address } = outcome
  const [selectedId, setSelectedId] = useState(candidates[0]?.id ?? '')
  const entry = candidates.find(({ id }) => id === selectedId)
  if (entry === undefined) return null
  const accept = () => {
    onClose()
    navigate(formatAddress('context' in address ? { ...address, context: entry.id } : address))
    if (entry.problem !== undefined || entry.needsConsent) onOpen(entry)
    else engine.call('contexts.open', { context: entry.id }).catch(announceError)
  }
  return (
    <ConfirmDialog
      title="Open context from link?"
      onClose={onClose}
      focusCancel
      primary={{ text: `Open ${entry.label}`, onPress: accept }}
    >
      <div className="column gap-3">
        <p>
          {candidates.length === 1
            ? 'An external link points to a context that is not open.'
            : 'An external link matches several contexts. Select one.'}{' '}
          Opening the context connects to its API server with your credentials.
        </p>
        {candidates.length > 1 && (
          <Select
            label="Context"
            options={candidates.map(({ id, name, server }) => ({
              id,
              label: `${name} · ${server}`,
            }))}
            value={selectedId}
            onChange={setSelectedId}
          />
        )}
        <DefinitionList items={getLinkDetails(entry, describeDestination(address))} />
        <p className="hint-text">If you did not open this link yourself, select Cancel.</p>
      </div>
    </ConfirmDialog>
  )
}

function getLinkDetails(entry: ContextEntry, destination: string) {
  return [
    { term: 'Context', description: <strong>{entry.name}</strong> },
    { term: 'API server', description: <code>{entry.server || 'none'}</code> },
    { term: 'Source', description: <code>{entry.source}</code> },
    { term: 'Destination', description: destination },
    ...(entry.isReadOnly ? [{ term: 'Mode', description: 'read-only' }] : []),
  ]
}

function describeDestination(address: LinkDialogProps['outcome']['address']): string {
  switch (address.view) {
    case 'list':
      return address.query.namespaces.length === 0
        ? address.resource.resource
        : `${address.resource.resource} in ${address.query.namespaces.join(', ')}`
    case 'object': {
      const { resource, namespace, name } = address.ref
      return namespace === ''
        ? `${resource.resource} ${name}`
        : `${resource.resource} ${name} in ${namespace}`
    }
    case 'start':
      return 'Last open tab'
    default:
      return viewOf(address)?.title ?? address.view
  }
}

interface BrokenLinkDialogProps {
  readonly contextName: string | null
  readonly onClose: () => void
}

/** Shown if a link refers to an unknown view or context. */
export function BrokenLinkDialog({ contextName, onClose }: BrokenLinkDialogProps) {
  return (
    <MessageDialog title="Cannot open link" onClose={onClose}>
      <p>
        {contextName === null ? (
          'This version of Gatehouse does not have the linked view.'
        ) : (
          <>
            Context <strong>{contextName}</strong> was not found. Add its kubeconfig, then open the link
            again.
          </>
        )}
      </p>
    </MessageDialog>
  )
}

interface AddFilesDialogProps {
  readonly paths: readonly string[]
  readonly onClose: () => void
}

/** Asks for confirmation before adding kubeconfig files that were opened with Gatehouse. */
export function AddFilesDialog({ paths, onClose }: AddFilesDialogProps) {
  const { run, error } = useAction()
  return (
    <ConfirmDialog
      title={paths.length === 1 ? 'Add this kubeconfig?' : `Add ${paths.length} kubeconfigs?`}
      onClose={onClose}
      primary={{ text: 'Add', onPress: () => run(() => addKubeconfigs(paths).then(onClose)) }}
    >
      <div className="column gap-3">
        <ul className={styles.paths}>
          {paths.map(path => (
            <li className="break-anywhere" key={path}>
              <code>{path}</code>
            </li>
          ))}
        </ul>
        <p>
          The contexts in the kubeconfig are added to your list and reloaded when the file changes. Gatehouse
          connects and runs credential plugins only when you open a context. It writes to the file only to
          save refreshed OIDC tokens.
        </p>
        {error !== null && (
          <p role="alert" className="tone-text" data-tone="bad">
            {error.message}
          </p>
        )}
      </div>
    </ConfirmDialog>
  )
}
