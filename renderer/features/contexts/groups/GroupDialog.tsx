import { type ReactNode, useState } from 'react'
import {
  announce,
  Button,
  ConfirmDialog,
  FormError,
  MultiSelect,
  Select,
  TextField,
  useAction,
} from '#renderer/components/ui/index.ts'
import {
  changeSettings,
  useContextLabels,
  useContextList,
  useSettings,
} from '#renderer/platform/live/index.ts'
import type { Settings } from '#shared/ipc/index.ts'

export type ClusterGroup = Settings['clusterGroups'][number]

interface GroupDialogProps {
  /** A new group has no name. */
  readonly group: ClusterGroup
  /** Receives the name of the saved group, or an empty name after a deletion. */
  readonly onSaved: (name: string) => void
  readonly onClose: () => void
}

const maxNameLength = 100

export function GroupDialog({ group, onSaved, onClose }: GroupDialogProps): ReactNode {
  const [name, setName] = useState(group.name)
  const [contexts, setContexts] = useState<readonly string[]>(group.contexts)
  const { run, error, fail } = useAction()
  const getLabel = useContextLabels()
  const entries = useContextList()?.contexts ?? []
  const others = (useSettings()?.clusterGroups ?? []).filter(other => other.name !== group.name)
  const store = async (saved: ClusterGroup | null): Promise<void> => {
    const clusterGroups = [...others, ...(saved ? [saved] : [])].sort((a, b) => a.name.localeCompare(b.name))
    await changeSettings({ clusterGroups })
    announce(saved ? `Saved group ${saved.name}` : `Deleted group ${group.name}`)
    onSaved(saved?.name ?? '')
    onClose()
  }
  const save = async (): Promise<void> => {
    const trimmed = name.trim()
    if (trimmed === '' || trimmed.length > maxNameLength)
      fail(`Enter a name of 1 to ${maxNameLength} characters.`)
    else if (others.some(other => other.name === trimmed)) fail(`A group named ${trimmed} already exists.`)
    else if (contexts.length === 0) fail('Select at least one context.')
    else await store({ name: trimmed, contexts: [...contexts] })
  }
  return (
    <ConfirmDialog
      title={group.name === '' ? 'New group' : 'Edit group'}
      onClose={onClose}
      actions={group.name !== '' && <Button onPress={() => run(() => store(null))}>Delete group</Button>}
      primary={{ text: 'Save', onPress: () => run(save) }}
    >
      <TextField label="Name" value={name} onChange={setName} onSubmit={() => run(save)} autoFocus />
      <div className="button-row">
        <MultiSelect
          label="Contexts"
          placeholder="none"
          options={entries}
          selected={contexts}
          onChange={setContexts}
        />
        {contexts[0] !== undefined && (
          <Select
            label="Drift reference"
            options={contexts.map(id => ({ id, label: getLabel(id) }))}
            value={contexts[0]}
            onChange={id => setContexts([...new Set([id, ...contexts])])}
          />
        )}
      </div>
      {error !== null && <FormError error={error} />}
    </ConfirmDialog>
  )
}
