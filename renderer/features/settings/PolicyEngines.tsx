import { useState } from 'react'
import { Button, Section, TextField } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { Note } from './SettingsList.tsx'
import styles from './SettingsView.module.css'

export function PolicyEngines() {
  const savedPath = useSettings()?.opaPath ?? ''
  const [draft, setDraft] = useState<string | null>(null)
  const text = draft ?? savedPath
  const path = text.trim()
  const isRelative = path !== '' && !/^(\/|\\\\|[a-z]:[\\/])/i.test(path)
  const canSave = path !== savedPath && !isRelative
  const submit = () => {
    if (canSave) saveSettings({ opaPath: path })
  }
  return (
    <Section title="opa">
      <Note>
        Gatehouse evaluates Gatekeeper’s Rego templates with opa 1.0 or later. Leave the path empty to use opa
        from PATH.
      </Note>
      <div className={styles.entry}>
        <TextField
          label="Path to opa"
          isLabelHidden
          placeholder="/usr/local/bin/opa"
          isMono
          value={text}
          onChange={setDraft}
          onSubmit={submit}
        />
        <Button onPress={submit} isDisabled={!canSave}>
          Save
        </Button>
      </div>
      <p className={styles.preview} role="status">
        {isRelative ? 'Enter an absolute path.' : draft !== null && path === savedPath && 'Saved'}
      </p>
    </Section>
  )
}
