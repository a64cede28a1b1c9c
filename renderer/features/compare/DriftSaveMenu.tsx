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
  { id: 'csv', label: 'CSV…' },
  { id: 'json', label: 'JSON…' },
  { id: 'patch', label: 'Unified diff…' },
] as const
type Format = (typeof formats)[number]['id']

/** A menu that saves the comparison to a file or copies it to the clipboard. */
export function DriftSaveMenu({ id }: { readonly id: string }) {
  const [saveFormat, setSaveFormat] = useState<Format | null>(null)
  const copy = () =>
    engine
      .call('compare.exportDrift', { id, format: 'patch' })
      .then(({ text }) => copyText(text, 'the diff'), announceError)
  return (
    <>
      <Menu
        label="Save comparison"
        trigger={<DropdownButton>Save</DropdownButton>}
        entries={[
          ...formats.map(format => ({ ...format, run: () => setSaveFormat(format.id) })),
          { id: 'copy', label: 'Copy diff', icon: <Icon name="copy" />, run: () => void copy() },
        ]}
      />
      {saveFormat !== null && (
        <SaveToFolderDialog
          title="Save comparison"
          {...createSaveProps(folder => engine.call('compare.saveDrift', { id, format: saveFormat, folder }))}
          onClose={() => setSaveFormat(null)}
        />
      )}
    </>
  )
}
