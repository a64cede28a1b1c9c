import { useState } from 'react'
import { Button, CodeBlock, copyText, DefinitionList, Section } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { Note } from './SettingsList.tsx'
import styles from './SettingsView.module.css'

/** Version and platform details, for copying into a bug report. */
export function About() {
  const { value, error } = useCall('diagnostics.info', {})
  if (error !== null) return <p role="alert">{error.message}</p>
  if (value === null) return null
  const host = value.host === 'electron' ? 'Desktop app' : 'Browser (local server)'
  const details = [
    { term: 'Version', description: `Gatehouse ${value.version}` },
    { term: 'Mode', description: host },
    { term: 'Node.js', description: value.node },
    { term: 'Platform', description: value.platform },
    { term: 'Browser', description: navigator.userAgent },
  ]
  const text = details.map(({ term, description }) => `${term}: ${description}`).join('\n')
  return (
    <Section title="About Gatehouse">
      <DefinitionList items={details} />
      <div className="button-row">
        <Button onPress={() => void copyText(`${text}\n`, 'version details')}>Copy</Button>
        <Button onPress={() => navigate(urlFor.diagnostics())}>Open diagnostics</Button>
      </div>
      <Licenses />
      <Note>
        Gatehouse connects only to the contexts you open and to services specified in their kubeconfigs. It
        sends no telemetry and checks for updates only when you ask.
      </Note>
    </Section>
  )
}

/** The license text is large, so it is loaded on demand. */
function Licenses() {
  const [isShown, setIsShown] = useState(false)
  const { value, error, isLoading } = useCall('settings.licenses', isShown ? {} : null)
  return (
    <>
      <div className="button-row">
        <Button isPressed={isShown} onPress={() => setIsShown(!isShown)}>
          Third-party licenses
        </Button>
      </div>
      {error !== null && <p role="alert">{error.message}</p>}
      {isShown && !isLoading && value === null && error === null && (
        <Note>Gatehouse is running from source. See node_modules for the licenses.</Note>
      )}
      {value !== null && (
        <div className={styles.longText}>
          <CodeBlock label="Licenses">{value}</CodeBlock>
        </div>
      )}
    </>
  )
}
