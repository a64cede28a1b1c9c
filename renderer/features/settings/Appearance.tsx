import { RadioGroup, Section } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { useSettings } from '#renderer/platform/live/index.ts'

const themes = [
  { id: 'system', label: 'System', detail: 'follows the operating system' },
  { id: 'light', label: 'Light' },
  { id: 'dark', label: 'Dark' },
] as const

const densities = [
  { id: 'compact', label: 'Compact', detail: '26 px rows' },
  { id: 'comfortable', label: 'Comfortable', detail: '32 px rows' },
] as const

/** Theme and density. */
export function Appearance() {
  const settings = useSettings()
  if (settings === null) return null
  return (
    <>
      <Section title="Theme">
        <RadioGroup
          label="Theme"
          isLabelHidden
          options={themes}
          value={settings.theme}
          onChange={theme => saveSettings({ theme })}
        />
      </Section>
      <Section title="Density">
        <RadioGroup
          label="Density"
          isLabelHidden
          options={densities}
          value={settings.density}
          onChange={density => saveSettings({ density })}
        />
      </Section>
    </>
  )
}
