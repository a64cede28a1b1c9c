import { useState } from 'react'
import {
  announce,
  announceError,
  Button,
  ConfirmDialog,
  CopyButton,
  Section,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useCall, useContextList, useSettingsProblem, useStream } from '#renderer/platform/live/index.ts'
import type { StorageCategory, StoredItem } from '#shared/ipc/index.ts'
import { SettingsList, SettingsRow } from './SettingsList.tsx'
import { formatStorageUsage, type StorageCounts } from './storageUsage.ts'

interface StorageLabels {
  readonly title: string
  readonly buttonText: string
  /** Null if clearing needs no confirmation. */
  readonly confirmTitle: string | null
  /** Describes the data that is lost. */
  readonly consequence: string
}

const storageLabels: Readonly<Record<StorageCategory, StorageLabels>> = {
  settings: {
    title: 'Settings',
    buttonText: 'Reset…',
    confirmTitle: 'Reset all settings?',
    consequence:
      'Every read-only context becomes writable, and saved tabs are removed. This also resets the confirmations, theme, colors, added kubeconfig paths, snapshot list, shortcuts and pinned kinds. Kubeconfig and snapshot files are not deleted. An invalid settings file is kept as a backup in the same folder.',
  },
  log: { title: 'Log', buttonText: 'Clear', confirmTitle: null, consequence: '' },
  pasted: {
    title: 'Pasted kubeconfigs',
    buttonText: 'Delete…',
    confirmTitle: 'Delete the pasted kubeconfigs?',
    consequence: 'Their contexts are removed. Gatehouse has no other copy of these kubeconfigs.',
  },
  drafts: {
    title: 'Drafts',
    buttonText: 'Delete…',
    confirmTitle: 'Delete all drafts?',
    consequence:
      'Unapplied drafts in all contexts are deleted, including Secret drafts, which exist only in memory. Drafts that are being applied are kept.',
  },
  history: {
    title: 'Change history',
    buttonText: 'Delete…',
    confirmTitle: 'Delete the change history?',
    consequence:
      'The change history of all contexts is deleted, so you can no longer undo those changes. Clusters are not affected.',
  },
  timeline: {
    title: 'Timeline',
    buttonText: 'Delete…',
    confirmTitle: 'Delete the recorded timeline?',
    consequence:
      'The recorded changes and earlier versions of all contexts are deleted. If recording is on, it starts again from the current state of each open context. Clusters are not affected.',
  },
}

const historyCountQuery = { search: '', context: '', from: 0, count: 1 }

/** Lists the stored files with their sizes and a button to clear each one. */
export function StoredFiles() {
  const pastedKubeconfigs = useContextList()?.files.filter(file => file.from === 'pasted').length ?? 0
  const drafts = useStream('writes.drafts', {}).value ?? []
  const history = useCall('writes.history', historyCountQuery)
  const { value, error, refetch } = useCall('settings.stored', {})
  const draftsOnDisk = drafts.filter(({ isOnDisk }) => isOnDisk).length
  const counts: StorageCounts = {
    pastedKubeconfigs,
    drafts: draftsOnDisk,
    draftsInMemory: drafts.length - draftsOnDisk,
    historyEntries: history.value?.total ?? 0,
  }
  const onCleared = () => {
    refetch()
    history.refetch()
  }
  return (
    <Section title="Files">
      {error !== null && <p role="alert">{error.message}</p>}
      <SettingsList label="Files">
        {(value ?? []).map(item => (
          <StoredFileRow key={item.category} item={item} counts={counts} onCleared={onCleared} />
        ))}
      </SettingsList>
    </Section>
  )
}

interface StoredFileRowProps {
  readonly item: StoredItem
  readonly counts: StorageCounts
  readonly onCleared: () => void
}

function StoredFileRow({ item, counts, onCleared }: StoredFileRowProps) {
  const [isConfirming, setIsConfirming] = useState(false)
  const settingsProblem = useSettingsProblem()
  const { category, path, files, bytes } = item
  const { title, buttonText, confirmTitle, consequence } = storageLabels[category]
  const clear = async () => {
    setIsConfirming(false)
    await engine.call('settings.clear', { category }).then(() => announce(`${title}: cleared`), announceError)
    onCleared()
  }
  // An empty or unreadable settings file is invalid, and must be resettable.
  const isEmpty =
    category === 'settings'
      ? files === 0 && settingsProblem === null
      : bytes === 0 && (category !== 'drafts' || counts.draftsInMemory === 0)
  return (
    <SettingsRow
      action={
        <Button
          label={`${buttonText.replace('…', '')} ${title}`}
          isDisabled={isEmpty}
          onPress={() => (confirmTitle === null ? void clear() : setIsConfirming(true))}
        >
          {buttonText}
        </Button>
      }
    >
      <strong className="medium no-shrink">{title}</strong>
      <code>{path}</code>
      <CopyButton label={`Copy path: ${title}`} text={path} subject="path" />
      <span className="help-text">{formatStorageUsage(item, counts)}</span>
      {isConfirming && confirmTitle !== null && (
        <ConfirmDialog
          title={confirmTitle}
          onClose={() => setIsConfirming(false)}
          primary={{ text: buttonText.replace('…', ''), onPress: () => void clear() }}
        >
          <p>{consequence}</p>
        </ConfirmDialog>
      )}
    </SettingsRow>
  )
}
