import { announce, announceError, Button, Section } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useSettings, useSnapshots } from '#renderer/platform/live/index.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { ImportExport } from './ImportExport.tsx'
import { Note, SettingsList, SettingsRow } from './SettingsList.tsx'
import { StoredFiles } from './StoredFiles.tsx'

/** Shows the data stored on this machine and lets the user delete it. */
export function Storage() {
  const settings = useSettings()
  if (settings === null) return null
  return (
    <>
      <Note>
        Drafts and the change history are the only cluster content saved to disk. They contain no Secret
        values. The Gatehouse log contains no credentials. Only you can read these files.
      </Note>
      <StoredFiles />
      <Snapshots />
      <SavedData settings={settings} />
      <ImportExport settings={settings} />
    </>
  )
}

function Snapshots() {
  const snapshots = useSnapshots() ?? []
  const remove = (context: string) => engine.call('snapshots.remove', { context })
  return (
    <Section
      title="Snapshots"
      aside={String(snapshots.length)}
      actions={
        snapshots.length > 1 ? (
          <Button
            onPress={() =>
              void Promise.all(snapshots.map(({ context }) => remove(context))).catch(announceError)
            }
          >
            Remove all
          </Button>
        ) : undefined
      }
    >
      <Note>Gatehouse saves only the paths of snapshots. It never copies or changes the snapshot files.</Note>
      <SettingsList label="Snapshots">
        {snapshots.map(({ context, name, paths }) => (
          <SettingsRow
            key={context}
            action={
              <Button label={`Remove ${name}`} onPress={() => void remove(context).catch(announceError)}>
                Remove
              </Button>
            }
          >
            <strong className="medium no-shrink">{name}</strong>
            <code>{paths.join(', ')}</code>
          </SettingsRow>
        ))}
      </SettingsList>
    </Section>
  )
}

/** Lists the state that is saved alongside the preferences. */
function SavedData({ settings }: { readonly settings: Settings }) {
  const categories: readonly {
    readonly title: string
    readonly count: number
    readonly empty: Partial<Settings>
  }[] = [
    { title: 'Last opened times', count: countKeys(settings.lastOpened), empty: { lastOpened: {} } },
    {
      title: 'Recently used namespaces',
      count: countKeys(settings.usedNamespaces),
      empty: { usedNamespaces: {} },
    },
    { title: 'Manually added namespaces', count: countKeys(settings.namespaces), empty: { namespaces: {} } },
    { title: 'Context confirmations', count: settings.consents.length, empty: { consents: [] } },
    { title: 'Pinned kinds', count: settings.pinned.length, empty: { pinned: [] } },
  ]
  return (
    <Section title="Other saved data">
      <SettingsList label="Other saved data">
        {categories.map(({ title, count: itemCount, empty }) => (
          <SettingsRow
            key={title}
            action={
              <Button
                label={`Clear: ${title}`}
                isDisabled={itemCount === 0}
                onPress={() => {
                  saveSettings(empty)
                  announce(`${title}: cleared`)
                }}
              >
                Remove
              </Button>
            }
          >
            {title}
            <span className="help-text">{itemCount}</span>
          </SettingsRow>
        ))}
      </SettingsList>
    </Section>
  )
}

function countKeys(record: Readonly<Record<string, unknown>>): number {
  return Object.keys(record).length
}
