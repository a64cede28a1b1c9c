import { useState } from 'react'
import { createSaveProps } from '#renderer/components/panels/saving.ts'
import {
  announceError,
  copyText,
  DropdownButton,
  Icon,
  Menu,
  SaveInFolder,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

const formats = [
  { id: 'csv', title: 'CSV', description: 'one row per listed violation' },
  { id: 'json', title: 'JSON', description: 'the audit, for scripts' },
  { id: 'sarif', title: 'SARIF', description: 'the audit, for code scanning' },
] as const
type Format = (typeof formats)[number]

export interface SaveMenuProps {
  readonly table: string
  readonly run: string | undefined
}

/** Saves the filtered table as CSV, or the whole audit as JSON or SARIF. */
export function SaveMenu({ table, run }: SaveMenuProps) {
  const [saving, setSaving] = useState<Format | null>(null)
  return (
    <>
      <Menu
        label="Save results"
        trigger={<DropdownButton>Save</DropdownButton>}
        entries={[
          ...formats
            .filter(({ id }) => id === 'csv' || run !== undefined)
            .map(format => ({
              id: format.id,
              label: `${format.title}: ${format.description}…`,
              run: () => setSaving(format),
            })),
          { id: 'copy', label: 'Copy as CSV', icon: <Icon name="copy" />, run: () => void copy(table) },
        ]}
      />
      {saving !== null && (
        <SaveInFolder
          title={`Save results as ${saving.title}`}
          {...createSaveProps(folder =>
            saving.id === 'csv' || run === undefined
              ? engine.call('violations.save', { id: table, folder })
              : engine.call('admission.saveAudit', { run, format: saving.id, folder }),
          )}
          onClose={() => setSaving(null)}
        />
      )}
    </>
  )
}

async function copy(id: string): Promise<void> {
  await engine.call('violations.export', { id }).then(text => copyText(text, 'the results'), announceError)
}
