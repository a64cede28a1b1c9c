import { SaveMenu } from '#renderer/components/panels/SaveMenu.tsx'
import { announceError, copyText, Icon } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

const formats = [
  { format: 'csv', label: 'CSV…' },
  { format: 'json', label: 'JSON…' },
  { format: 'patch', label: 'Unified diff…' },
] as const

/** A menu that saves the comparison to a file or copies it to the clipboard. */
export function DriftSaveMenu({ id }: { readonly id: string }) {
  const copy = () =>
    engine
      .call('compare.exportDrift', { id, format: 'patch' })
      .then(({ text }) => copyText(text, 'the diff'), announceError)
  return (
    <SaveMenu
      label="Save comparison"
      formats={formats.map(({ format, label }) => ({
        label,
        title: 'Save comparison',
        save: folder => engine.call('compare.saveDrift', { id, format, folder }),
      }))}
      copy={{ id: 'copy', label: 'Copy diff', icon: <Icon name="copy" />, run: () => void copy() }}
    />
  )
}
