import { Checkbox, Chip, Section } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { listIgnoredPaths, withoutPath } from './ignoredPaths.ts'
import { Note, RemoveButton, SettingsList, SettingsRow } from './SettingsList.tsx'

/** Settings for the fields that comparisons hide or ignore. */
export function CompareSection() {
  const compare = useSettings()?.compare
  if (compare === undefined) return null
  const update = (change: Partial<Settings['compare']>) =>
    saveSettings({ compare: { ...compare, ...change } })
  const ignoredPaths = listIgnoredPaths(compare.paths)
  return (
    <>
      <Section title="Hidden fields">
        <Note>These options apply to all comparisons. You can also change them on the Compare page.</Note>
        <Checkbox isChecked={compare.serverFields} onChange={serverFields => update({ serverFields })}>
          Hide server-set fields
        </Checkbox>
        <Checkbox isChecked={compare.defaults} onChange={defaults => update({ defaults })}>
          Hide defaults
        </Checkbox>
      </Section>
      <Section title="Ignored fields" subtitle={String(ignoredPaths.length)}>
        <Note>
          {ignoredPaths.length === 0
            ? 'No fields are ignored. To ignore a field, select “Ignored fields…” on the Compare page.'
            : 'Differences in these fields are hidden. To ignore more fields, select “Ignored fields…” on the Compare page.'}
        </Note>
        <SettingsList label="Ignored fields">
          {ignoredPaths.map(entry => {
            const kind = entry.kind === '' ? 'all kinds' : entry.kind
            return (
              <SettingsRow
                key={JSON.stringify(entry)}
                action={
                  <RemoveButton
                    label={`Remove ${entry.path} for ${kind}`}
                    onPress={() => update({ paths: withoutPath(compare.paths, entry) })}
                  />
                }
              >
                <code>{entry.path}</code>
                <Chip>{kind}</Chip>
              </SettingsRow>
            )
          })}
        </SettingsList>
      </Section>
    </>
  )
}
