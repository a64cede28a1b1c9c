import { useState } from 'react'
import { announce, Button, copyText, PasteTextDialog, Section } from '#renderer/components/ui/index.ts'
import { changeSettings } from '#renderer/platform/live/index.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { Note } from './SettingsList.tsx'
import { exportSettings, parseImport } from './settingsExport.ts'

/** Exports and imports settings as JSON. */
export function ImportExport({ settings }: { readonly settings: Settings }) {
  const [isImporting, setIsImporting] = useState(false)
  return (
    <Section title="Export and import">
      <Note>
        The exported JSON contains only preferences. It has no credentials, confirmations, open tabs or
        recently used items.
      </Note>
      <div className="button-row">
        <Button onPress={() => void copyText(exportSettings(settings), 'settings')}>Copy as JSON</Button>
        <Button onPress={() => setIsImporting(true)}>Import settings…</Button>
      </div>
      {isImporting && (
        <PasteTextDialog
          title="Import settings"
          label="Paste the settings as JSON. Settings that are not included keep their current values."
          labelClassName="help-text"
          rows={12}
          submitText="Import"
          onSubmit={importSettings}
          onClose={() => setIsImporting(false)}
        />
      )}
    </Section>
  )
}

async function importSettings(text: string) {
  const parsed = parseImport(text)
  if (typeof parsed === 'string') return parsed // An error message for the dialog.
  await changeSettings(parsed)
  announce('Settings imported')
  return undefined
}
