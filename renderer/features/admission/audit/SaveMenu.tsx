import { SaveMenu as FormatMenu } from '#renderer/components/panels/SaveMenu.tsx'
import { announceError, copyText, Icon } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

const formats = [
  { id: 'csv', title: 'CSV', description: 'one row per listed violation' },
  { id: 'json', title: 'JSON', description: 'the audit, for scripts' },
  { id: 'sarif', title: 'SARIF', description: 'the audit, for code scanning' },
] as const

export interface SaveMenuProps {
  readonly tableId: string
  readonly runId: string | undefined
}

/** Saves the filtered table as CSV, or the whole audit as JSON or SARIF. */
export function SaveMenu({ tableId, runId }: SaveMenuProps) {
  return (
    <FormatMenu
      label="Save results"
      formats={formats
        .filter(({ id }) => id === 'csv' || runId !== undefined)
        .map(({ id, title, description }) => ({
          label: `${title}: ${description}…`,
          title: `Save results as ${title}`,
          save: folder =>
            id === 'csv' || runId === undefined
              ? engine.call('violations.save', { id: tableId, folder })
              : engine.call('admission.saveAudit', { run: runId, format: id, folder }),
        }))}
      copy={{ id: 'copy', label: 'Copy as CSV', icon: <Icon name="copy" />, run: () => void copy(tableId) }}
    />
  )
}

async function copy(id: string): Promise<void> {
  await engine.call('violations.export', { id }).then(text => copyText(text, 'the results'), announceError)
}
