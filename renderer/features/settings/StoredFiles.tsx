import { useState } from 'react'
import { Button, ConfirmDialog, copyText, Icon, Section } from '#renderer/components/ui/index.ts'
import { useCall, useContextList, useSettingsProblem, useStream } from '#renderer/platform/live/index.ts'
import type { StoredItem, StoredWhat } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { Line, Lines } from './parts.tsx'
import styles from './SettingsView.module.css'
import { clear } from './save.ts'
import { type Counts, storedText } from './storedText.ts'

interface Words {
  readonly title: string
  readonly clear: string
  /** Null if clearing needs no confirmation. */
  readonly ask: string | null
  /** Describes the data that is lost. */
  readonly consequence: string
}

const words: Readonly<Record<StoredWhat, Words>> = {
  settings: {
    title: 'Settings',
    clear: 'Reset…',
    ask: 'Reset all settings?',
    consequence:
      'Every read-only context becomes writable, and saved tabs are removed. This also resets the confirmations, theme, colors, added kubeconfig paths, snapshot list, shortcuts and pinned kinds. Kubeconfig and snapshot files are not deleted. An invalid settings file is kept as a backup in the same folder.',
  },
  log: { title: 'Log', clear: 'Clear', ask: null, consequence: '' },
  pasted: {
    title: 'Pasted kubeconfigs',
    clear: 'Delete…',
    ask: 'Delete the pasted kubeconfigs?',
    consequence: 'Their contexts are removed. Gatehouse has no other copy of these kubeconfigs.',
  },
  drafts: {
    title: 'Drafts',
    clear: 'Delete…',
    ask: 'Delete all drafts?',
    consequence:
      'Unapplied drafts in all contexts are deleted, including Secret drafts, which exist only in memory. Drafts that are being applied are kept.',
  },
  journal: {
    title: 'Change history',
    clear: 'Delete…',
    ask: 'Delete the change history?',
    consequence:
      'The change history of all contexts is deleted, so you can no longer undo those changes. Clusters are not affected.',
  },
}

const anyEntry = { search: '', context: '', from: 0, count: 1 }

/** Lists the stored files with their sizes and a button to clear each one. */
export function StoredFiles() {
  const pasted = useContextList()?.files.filter(file => file.from === 'pasted').length ?? 0
  const drafts = useStream('writes.drafts', {}).value ?? []
  const journal = useCall('writes.journal', anyEntry)
  const { value, error, again } = useCall('settings.stored', {})
  const onDisk = drafts.filter(({ isOnDisk }) => isOnDisk).length
  const counts: Counts = {
    ...{ pasted, drafts: onDisk, draftsInMemory: drafts.length - onDisk },
    entries: journal.value?.total ?? 0,
  }
  const onCleared = () => {
    again()
    journal.again()
  }
  return (
    <Section title="Files">
      {error !== null && <p role="alert">{error.message}</p>}
      <Lines label="Files">
        {(value ?? []).map(item => (
          <StoredLine key={item.what} item={item} counts={counts} onCleared={onCleared} />
        ))}
      </Lines>
    </Section>
  )
}

interface StoredLineProps {
  readonly item: StoredItem
  readonly counts: Counts
  readonly onCleared: () => void
}

function StoredLine({ item, counts, onCleared }: StoredLineProps) {
  const [isAsking, setIsAsking] = useState(false)
  const problem = useSettingsProblem()
  const { what, path, files, bytes } = item
  const { title, clear: verb, ask, consequence } = words[what]
  const run = async () => {
    setIsAsking(false)
    await clear(what, `${title}: cleared`)
    onCleared()
  }
  // An empty or unreachable settings file is invalid, and must be resettable.
  const isEmpty =
    what === 'settings'
      ? files === 0 && problem === null
      : bytes === 0 && (what !== 'drafts' || counts.draftsInMemory === 0)
  return (
    <Line
      action={
        <Button
          label={`${verb.replace('…', '')} ${title}`}
          isDisabled={isEmpty}
          onPress={() => (ask === null ? void run() : setIsAsking(true))}
        >
          {verb}
        </Button>
      }
    >
      <strong className={styles.term}>{title}</strong>
      <code>{visibleText(path)}</code>
      <Button look="quiet" label={`Copy path: ${title}`} onPress={() => void copyText(path, 'path')}>
        <Icon name="copy" />
      </Button>
      <span className={styles.note}>{storedText(item, counts)}</span>
      {isAsking && ask !== null && (
        <ConfirmDialog
          title={ask}
          onClose={() => setIsAsking(false)}
          primary={{ text: verb.replace('…', ''), onPress: () => void run() }}
        >
          <p>{consequence}</p>
        </ConfirmDialog>
      )}
    </Line>
  )
}
