import { useState } from 'react'
import { createSaveProps } from '#renderer/components/panels/saving.ts'
import {
  announceError,
  copyText,
  DropdownButton,
  Icon,
  Menu,
  SaveToFolderDialog,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

const formats = [
  { id: 'csv', title: 'CSV', description: 'one row per listed violation' },
  { id: 'json', title: 'JSON', description: 'the audit, for scripts' },
  { id: 'sarif', title: 'SARIF', description: 'the audit, for code scanning' },
] as const
type Format = (typeof formats)[number]

export interface SaveMenuProps {
  readonly tableId: string
  readonly runId: string | undefined
}

/** Saves the filtered table as CSV, or the whole audit as JSON or SARIF. */
export function SaveMenu({ tableId, runId }: SaveMenuProps) {
  const [saveFormat, setSaveFormat] = useState<Format | null>(null)
  return (
    <>
      <Menu
        label="Save results"
        trigger={<DropdownButton>Save</DropdownButton>}
        entries={[
          ...formats
            .filter(({ id }) => id === 'csv' || runId !== undefined)
            .map(format => ({
              id: format.id,
              label: `${format.title}: ${format.description}…`,
              run: () => setSaveFormat(format),
            })),
          { id: 'copy', label: 'Copy as CSV', icon: <Icon name="copy" />, run: () => void copy(tableId) },
        ]}
      />
      {saveFormat !== null && (
        <SaveToFolderDialog
          title={`Save results as ${saveFormat.title}`}
          {...createSaveProps(folder =>
            saveFormat.id === 'csv' || runId === undefined
              ? engine.call('violations.save', { id: tableId, folder })
              : engine.call('admission.saveAudit', { run: runId, format: saveFormat.id, folder }),
          )}
          onClose={() => setSaveFormat(null)}
        />
      )}
    </>
  )
}

async function copy(id: string): Promise<void> {
  await engine.call('violations.export', { id }).then(text => copyText(text, 'the results'), announceError)
}
