import { type ReactNode, useState } from 'react'
import { SaveToFolderDialog } from '#renderer/components/panels/SaveToFolderDialog.tsx'
import { Banner, Dialog, DropdownButton, Menu } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import type { Contract, ParamsOf } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

type ReportParams = ParamsOf<Contract['report.build']>

/** The main process accepts messages of up to 16 MiB, including JSON escapes. */
const maxLength = 12_000_000

/** Builds and saves one report for the contexts. The first is the reference for drift. */
export function ReportMenu({
  contexts,
  include,
}: { readonly contexts: readonly ContextId[] } & Pick<ReportParams, 'include'>): ReactNode {
  const [params, setParams] = useState<ReportParams | null>(null)
  const entries = (['html', 'markdown'] as const).map(format => ({
    id: format,
    label: format === 'html' ? 'HTML page…' : 'Markdown…',
    run: () => setParams({ contexts: [...contexts], format, ...(include && { include }) }),
  }))
  const trigger = <DropdownButton isDisabled={contexts.length === 0}>Report</DropdownButton>
  return (
    <>
      <Menu label="Report format" trigger={trigger} entries={entries} />
      {params && <ReportDialog params={params} onClose={() => setParams(null)} />}
    </>
  )
}

function ReportDialog({ params, onClose }: Readonly<{ params: ReportParams; onClose(): void }>): ReactNode {
  const { value, error } = useStream('report.build', params)
  if (value?.file && value.file.text.length <= maxLength) {
    const { name, text, incomplete } = value.file
    const title = incomplete.length > 0 ? 'Save incomplete report' : 'Save report'
    const save = (folder: string) => engine.call('report.save', { folder, name, text })
    return <SaveToFolderDialog title={title} save={save} onClose={onClose} />
  }
  const failure = value?.file
    ? 'The report exceeds 12 MB. Use the report command of the CLI instead.'
    : error?.message
  const progress = value ? `Read ${value.done} of ${value.total} sections…` : 'Reading…'
  return (
    <Dialog title="Create report" onClose={onClose} primary={{ text: 'Cancel', onPress: onClose }}>
      {failure ? <Banner tone="bad">{failure}</Banner> : <p role="status">{progress}</p>}
    </Dialog>
  )
}
