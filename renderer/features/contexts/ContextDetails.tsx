import type { ReactNode } from 'react'
import { requestClose } from '#renderer/components/panels/closeRequest.ts'
import {
  Button,
  buildDefinitions,
  Checkbox,
  Chip,
  CopyButton,
  type Definition,
  DefinitionList,
  DropdownButton,
  Icon,
  Menu,
  Section,
  TimeAgo,
} from '#renderer/components/ui/index.ts'
import { ReportMenu } from '#renderer/components/view/ReportMenu.tsx'
import { useSnapshot } from '#renderer/platform/live/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import styles from './ContextDetails.module.css'
import { ContextOptions } from './ContextOptions.tsx'
import { type ContextActionOptions, getContextActions, setAssumeComplete } from './contextActions.ts'
import { AnotherClusterButton } from './Repository.tsx'
import { getAuthLabel, getContextStatus } from './rows.ts'

/** Shows a context's details and settings without connecting to it. */
export function ContextDetails({ selection }: { readonly selection: ContextActionOptions | undefined }) {
  if (selection === undefined) {
    return (
      <aside className={styles.details} aria-label="Context details">
        <p className="hint-text">Select a context to see its details.</p>
      </aside>
    )
  }
  const { entry, session, open } = selection
  const isOpen = session !== undefined && session.phase !== 'closed'
  const status = getContextStatus(entry, session)
  const originLabel = { kubeconfig: null, sample: 'sample', snapshot: 'snapshot, read-only' }[entry.origin]
  return (
    <aside className={styles.details} aria-label="Context details" data-context-color={entry.color}>
      <div className="spaced-column">
        <h2 className={styles.title}>{entry.label}</h2>
        <div className={styles.chips}>
          {originLabel !== null && <Chip>{originLabel}</Chip>}
          {entry.isReadOnly && (
            <Chip>
              <Icon name="lock" /> read-only
            </Chip>
          )}
          {entry.isCurrent && <Chip>current</Chip>}
          {status !== null && entry.problem === undefined && <Chip tone={status.tone}>{status.text}</Chip>}
        </div>
      </div>
      <div className="button-row">
        <Button variant="primary" keys="↵" onPress={() => open(entry)}>
          {isOpen ? 'Switch to context' : entry.problem === undefined ? 'Open' : 'Show error'}
        </Button>
        {isOpen && <Button onPress={() => requestClose(entry.id)}>Close</Button>}
        {isOpen && <ReportMenu contexts={[entry.id]} />}
        <Menu
          label={`Actions for ${entry.label}`}
          trigger={<DropdownButton>More</DropdownButton>}
          entries={getContextActions(selection)}
        />
      </div>
      {entry.problem !== undefined && <p className={styles.problem}>{entry.problem.message}</p>}
      <DefinitionList items={getDetails(entry)} />
      {entry.mergeNotes.length > 0 && (
        <Section title="Entries from other kubeconfig files">
          <ul className={styles.lines}>
            {entry.mergeNotes.map(line => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </Section>
      )}
      {entry.origin === 'snapshot' && <SnapshotDetails entry={entry} isOpen={isOpen} />}
      <Section title="Context settings">
        <ContextOptions entry={entry} />
      </Section>
    </aside>
  )
}

function getDetails(entry: ContextEntry): readonly Definition[] {
  const isKubeconfig = entry.origin === 'kubeconfig'
  return buildDefinitions({
    'Full name': entry.name !== entry.label && <CopyableValue text={entry.name} label="context name" />,
    'API server': entry.server && <CopyableValue text={entry.server} label="API server URL" />,
    Cluster: isKubeconfig && <code>{entry.cluster}</code>,
    User: isKubeconfig && <code>{entry.user}</code>,
    Authentication: isKubeconfig && getAuthLabel(entry),
    Namespace: entry.namespace && <code>{entry.namespace}</code>,
    File: isKubeconfig && <CopyableValue text={entry.source} label="path" />,
    'Needs confirmation': entry.needsConsent && entry.consentPrompt,
    'Last opened': entry.lastOpened === undefined ? 'never' : <TimeAgo since={entry.lastOpened} />,
  })
}

function SnapshotDetails({ entry, isOpen }: { readonly entry: ContextEntry; readonly isOpen: boolean }) {
  const snapshot = useSnapshot(entry.id)
  if (snapshot === null) return null
  return (
    <Section title="Source files">
      <ul className={styles.lines}>
        {snapshot.paths.map(path => (
          <li key={path}>{path}</li>
        ))}
      </ul>
      <Checkbox
        isChecked={snapshot.assumeComplete === true}
        onChange={isChecked => setAssumeComplete(entry.id, isChecked, isOpen)}
        description="Treat the files as the whole cluster. Kinds without objects are empty instead of unknown."
      >
        Assume complete
      </Checkbox>
      <AnotherClusterButton snapshot={snapshot} />
    </Section>
  )
}

/** A monospace value with a copy button. */
function CopyableValue({ text, label }: { readonly text: string; readonly label: string }): ReactNode {
  return (
    <span className={styles.copyable}>
      <code className="fill">{text}</code>
      <CopyButton label={`Copy ${label}`} text={text} subject={label} />
    </span>
  )
}
