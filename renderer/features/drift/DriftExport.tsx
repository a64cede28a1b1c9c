import { type ReactNode, useState } from 'react'
import { createSaveProps } from '#renderer/components/panels/saving.ts'
import {
  announceError,
  Button,
  copyText,
  DropdownButton,
  Menu,
  SaveToFolderDialog,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

const formatNames = { csv: 'CSV', markdown: 'Markdown' } as const
type Format = keyof typeof formatNames

/** Exports the whole comparison, whatever the filters show. */
export function DriftExport(props: { readonly contexts: readonly ContextId[] }): ReactNode {
  const contexts = [...props.contexts]
  const [saveFormat, setSaveFormat] = useState<Format | null>(null)
  const copy = (format: Format): void =>
    void engine
      .call('drift.export', { contexts, format })
      .then(text => copyText(text, `the comparison as ${formatNames[format]}`), announceError)
  return (
    <>
      <Button onPress={() => copy('markdown')}>Copy Markdown</Button>
      <Menu
        label="Export drift"
        trigger={<DropdownButton>Export</DropdownButton>}
        entries={[
          { id: 'csv', label: 'Save as CSV…', run: () => setSaveFormat('csv') },
          { id: 'markdown', label: 'Save as Markdown…', run: () => setSaveFormat('markdown') },
          { id: 'copy', label: 'Copy as CSV', run: () => copy('csv') },
        ]}
      />
      {saveFormat !== null && (
        <SaveToFolderDialog
          title={`Save drift as ${formatNames[saveFormat]}`}
          {...createSaveProps(async folder => {
            const text = await engine.call('drift.export', { contexts, format: saveFormat })
            return engine.call('clusters.saveDrift', { text, format: saveFormat, folder })
          })}
          onClose={() => setSaveFormat(null)}
        />
      )}
    </>
  )
}
