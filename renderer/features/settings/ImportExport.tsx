import { useId, useState } from 'react'
import { announce, Button, ConfirmDialog, copyText, Section } from '#renderer/components/ui/index.ts'
import { changeSettings } from '#renderer/platform/live/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { Note } from './parts.tsx'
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
      {isImporting && <ImportDialog onClose={() => setIsImporting(false)} />}
    </Section>
  )
}

function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const id = useId()
  const [text, setText] = useState('')
  const [error, setError] = useState<string>()
  const importSettings = async () => {
    const parsed = parseImport(text)
    if (typeof parsed === 'string') return setError(parsed)
    try {
      await changeSettings(parsed)
      announce('Settings imported')
      onClose()
    } catch (cause) {
      setError(errorBody(cause).message)
    }
  }
  return (
    <ConfirmDialog
      title="Import settings"
      isWide
      onClose={onClose}
      primary={{ text: 'Import', onPress: () => void importSettings() }}
    >
      <label htmlFor={id} className="help-text">
        Paste the settings as JSON. Settings that are not included keep their current values.
      </label>
      <textarea
        id={id}
        className="paste-area"
        rows={12}
        spellCheck={false}
        // biome-ignore lint/a11y/noAutofocus: the field is in a modal dialog
        autoFocus
        value={text}
        aria-invalid={error !== undefined}
        aria-describedby={error === undefined ? undefined : `${id}e`}
        onChange={event => {
          setText(event.target.value)
          setError(undefined)
        }}
      />
      {error !== undefined && (
        <p id={`${id}e`} role="alert" className="error-text">
          {error}
        </p>
      )}
    </ConfirmDialog>
  )
}
