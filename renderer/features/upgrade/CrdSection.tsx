import { type ReactNode, useState } from 'react'
import { Button, FormError, PasteTextDialog, PathField, Section } from '#renderer/components/ui/index.ts'
import { CrdReportView } from '#renderer/components/upgrade/CrdReportView.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { usePathCompletions, useStream } from '#renderer/platform/live/index.ts'
import type { Contract, ParamsOf } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'

type Input = ParamsOf<Contract['upgrade.crds']>['input']

/** The browser host accepts messages of up to 1 MiB. */
const maxPasteBytes = 1_000_000

export function CrdSection({ context }: ContextProps): ReactNode {
  const [path, setPath] = useState('')
  const [isPasting, setIsPasting] = useState(false)
  const [run, setRun] = useState<{ readonly id: number; readonly input: Input } | null>(null)
  const start = (input: Input): void => setRun({ id: (run?.id ?? 0) + 1, input })
  const checkPath = (): void => (path.trim() === '' ? setRun(null) : start({ path: path.trim() }))
  const checkText = async (text: string): Promise<string | undefined> => {
    if (new Blob([JSON.stringify(text)]).size > maxPasteBytes)
      return 'Pasted text is limited to 1 MB. Save it as a file and enter its path.'
    start({ files: [{ file: 'Pasted text', text }] })
    return undefined
  }
  const source = run && ('path' in run.input ? run.input.path : 'Pasted text')
  return (
    <Section title="CRD upgrade" subtitle={source}>
      <div className="row">
        <div className="grow">
          <PathField
            label="File or folder with the new CRDs"
            value={path}
            completions={usePathCompletions(path).filter(entry => entry !== path)}
            placeholder="~/Downloads/install.yaml"
            hint="An install manifest, or the output of helm template --include-crds. Nothing is applied."
            isCompact
            opensBelow
            onChange={setPath}
            onSubmit={checkPath}
          />
        </div>
        <Button isDisabled={path.trim() === ''} onPress={checkPath}>
          Check CRDs
        </Button>
        <Button onPress={() => setIsPasting(true)}>Paste YAML…</Button>
      </div>
      {isPasting && (
        <PasteTextDialog
          title="Check CRDs"
          label="Manifest with the new CRDs"
          labelClassName="note-text"
          rows={14}
          submitText="Check"
          onSubmit={checkText}
          onClose={() => setIsPasting(false)}
        />
      )}
      {run !== null && <Result key={run.id} context={context} input={run.input} />}
    </Section>
  )
}

function Result({ context, input }: ContextProps & { readonly input: Input }): ReactNode {
  const { value, error } = useStream('upgrade.crds', { context, namespace: '', input })
  if (error !== null) return <FormError error={error} />
  if (value?.isDone) return <CrdReportView context={context} report={value} />
  return (
    <p className="row">
      <progress aria-label="Objects checked" value={value?.checked} max={value?.total} />
      {value ? `Checked ${pluralize(value.checked, 'object')}…` : 'Reading CRDs…'}
    </p>
  )
}
