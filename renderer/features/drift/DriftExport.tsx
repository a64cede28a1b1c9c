import type { ReactNode } from 'react'
import { type SaveFormat, SaveMenu } from '#renderer/components/panels/SaveMenu.tsx'
import { announceError, Button, copyText } from '#renderer/components/ui/index.ts'
import { ReportMenu } from '#renderer/components/view/ReportMenu.tsx'
import { engine } from '#renderer/platform/bridge/index.ts'
import { driftInclusions } from '#shared/drift/types.ts'
import type { ContextId } from '#shared/kube/index.ts'

const formats = [
  { format: 'csv', title: 'CSV', name: 'drift.csv' },
  { format: 'markdown', title: 'Markdown', name: 'drift.md' },
] as const

/** Exports the whole comparison, whatever the filters show. */
export function DriftExport({ contexts }: { readonly contexts: readonly ContextId[] }): ReactNode {
  const getText = (format: 'csv' | 'markdown'): Promise<string> =>
    engine.call('drift.export', { contexts: [...contexts], format, include: driftInclusions })
  const copy = (): void =>
    void getText('markdown').then(text => copyText(text, 'the comparison'), announceError)
  const saveFormats = formats.map(
    ({ format, title, name }): SaveFormat => ({
      label: `${title}…`,
      title: `Save drift as ${title}`,
      save: async folder => engine.call('report.save', { folder, name, text: await getText(format) }),
    }),
  )
  return (
    <div className="row push-right">
      <Button onPress={copy}>Copy Markdown</Button>
      <SaveMenu label="Save drift" formats={saveFormats} />
      <ReportMenu contexts={contexts} include={driftInclusions} />
    </div>
  )
}
