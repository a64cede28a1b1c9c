import { announce, announceError, Button, Checkbox, Section } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useSettings, useSnapshots } from '#renderer/platform/live/index.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { ImportExport } from './ImportExport.tsx'
import { Note, RemoveButton, SettingsList, SettingsRow } from './SettingsList.tsx'
import { StoredFiles } from './StoredFiles.tsx'

/** Shows the data stored on this machine and lets the user delete it. */
export function Storage() {
  const settings = useSettings()
  if (settings === null) return null
  return (
    <>
      <Note>
        Drafts, the change history and the timeline are the only cluster content saved to disk. They contain
        no Secret values. The Gatehouse log contains no credentials. Only you can read these files.
      </Note>
      <StoredFiles />
      <Section title="Timeline">
        <Checkbox
          isChecked={settings.recordTimeline}
          onChange={recordTimeline => saveSettings({ recordTimeline })}
          description="Keeps up to 30 days, 5,000 changes and 100 MB for each context. Turning this off does not delete the recorded changes."
        >
          Record changes to admission policies, webhooks, CRDs, RBAC and namespaces while a context is open
        </Checkbox>
      </Section>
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
      subtitle={String(snapshots.length)}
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
              <RemoveButton
                label={`Remove ${name}`}
                onPress={() => void remove(context).catch(announceError)}
              />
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

const savedData = [
  { title: 'Last opened times', key: 'lastOpened', empty: {} },
  { title: 'Recently used namespaces', key: 'usedNamespaces', empty: {} },
  { title: 'Manually added namespaces', key: 'namespaces', empty: {} },
  { title: 'Context confirmations', key: 'consents', empty: [] },
  { title: 'Pinned kinds', key: 'pinned', empty: [] },
] as const

/** Lists the state that is saved alongside the preferences. */
function SavedData({ settings }: { readonly settings: Settings }) {
  return (
    <Section title="Other saved data">
      <SettingsList label="Other saved data">
        {savedData.map(({ title, key, empty }) => (
          <SettingsRow
            key={title}
            action={
              <Button
                label={`Clear: ${title}`}
                isDisabled={Object.keys(settings[key]).length === 0}
                onPress={() => {
                  saveSettings({ [key]: empty })
                  announce(`${title}: cleared`)
                }}
              >
                Remove
              </Button>
            }
          >
            {title}
            <span className="help-text">{Object.keys(settings[key]).length}</span>
          </SettingsRow>
        ))}
      </SettingsList>
    </Section>
  )
}
