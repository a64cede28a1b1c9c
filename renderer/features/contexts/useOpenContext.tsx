import { useState } from 'react'
import { announceError, CodeBlock, ConfirmDialog, Dialog } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { isCanceled } from '#shared/errors/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import styles from './Contexts.module.css'

export interface ContextOpener {
  /** Opens a context, or first shows a dialog if it is invalid or needs the user's consent. */
  readonly open: (entry: ContextEntry) => void
  readonly pendingEntry: ContextEntry | null
  readonly consent: () => void
  readonly cancel: () => void
}

/**
 * Opens contexts, handling invalid entries and consent prompts. Navigates to the opened context unless
 * `skipNavigation` is set.
 */
export function useOpenContext({ skipNavigation = false } = {}): ContextOpener {
  const [pendingEntry, setPendingEntry] = useState<ContextEntry | null>(null)
  const openContext = async (entry: ContextEntry, hasConsent: boolean) => {
    try {
      if (hasConsent) await engine.call('contexts.consent', { context: entry.id })
      const opened = engine.call('contexts.open', { context: entry.id })
      // A snapshot can be slow to load, so navigate first to show its progress.
      if (entry.origin === 'snapshot' && !skipNavigation) navigate(urlFor.context(entry.id))
      await opened
      if (!skipNavigation) navigate(urlFor.context(entry.id))
    } catch (error) {
      if (!isCanceled(error)) announceError(error)
    }
  }
  return {
    pendingEntry,
    open: entry => {
      if (entry.problem !== undefined || entry.needsConsent) setPendingEntry(entry)
      else void openContext(entry, false)
    },
    consent: () => {
      if (pendingEntry !== null) void openContext(pendingEntry, true)
      setPendingEntry(null)
    },
    cancel: () => setPendingEntry(null),
  }
}

export function OpenContextDialog({ opener }: { readonly opener: ContextOpener }) {
  const { pendingEntry } = opener
  if (pendingEntry === null) return null
  return pendingEntry.problem === undefined ? (
    <ConsentDialog {...opener} entry={pendingEntry} />
  ) : (
    <InvalidContextDialog {...opener} entry={pendingEntry} />
  )
}

type PromptProps = Pick<ContextOpener, 'consent' | 'cancel'> & { readonly entry: ContextEntry }

/** Asks for one-time consent to use credentials from another file or to run a credential plugin. */
export function ConsentDialog({ entry, cancel, consent }: PromptProps) {
  const usesOtherFiles = entry.mergeNotes.length > 0
  return (
    <ConfirmDialog
      title={
        usesOtherFiles
          ? 'Use credentials from another file?'
          : 'Run the credential plugin in this kubeconfig?'
      }
      onClose={cancel}
      primary={{ text: 'Allow and open', onPress: consent }}
    >
      <p>
        Context <strong>{entry.name}</strong> is defined in <code>{entry.source}</code>.{' '}
        {usesOtherFiles && 'It uses entries from another file. '} {entry.consentPrompt ?? ''}
      </p>
      {usesOtherFiles && (
        <ul className={styles.lines}>
          {entry.mergeNotes.map(line => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
      <p className="hint-text">
        Select “Allow and open” only if you trust the kubeconfig file. If someone sent you the file, select
        Cancel. Gatehouse saves your confirmation. You can revoke it in the context details or in Settings.
      </p>
    </ConfirmDialog>
  )
}

function InvalidContextDialog({ entry, cancel }: PromptProps) {
  const { problem } = entry
  return (
    <Dialog
      title={`Cannot open ${entry.label}`}
      onClose={cancel}
      primary={{ text: 'Close', onPress: cancel }}
    >
      <p>{problem?.message}</p>
      {problem?.causes !== undefined && <CodeBlock label="Details">{problem.causes.join('\n')}</CodeBlock>}
      <p className="hint-text">
        Fix the context in <code>{entry.source}</code>, then open it again. The file is reloaded
        automatically.
      </p>
    </Dialog>
  )
}
