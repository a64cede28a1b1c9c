import { useEffect, useRef, useState } from 'react'
import { announce, Button, SearchSelect, useLatest } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { printYaml, withoutServerFields } from '#shared/diff/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import styles from './Audit.module.css'

export interface DraftToolsProps extends ContextProps {
  readonly text: string
  readonly onChange: (text: string) => void
}

/** Matches the audit's size limit for drafts. */
const maxFileBytes = 3_000_000

/** Loads a draft from a file, or from a policy or webhook configuration in the cluster. */
export function DraftTools({ context, text, onChange }: DraftToolsProps) {
  const fileInput = useRef<HTMLInputElement>(null)
  const open = async (selectedFile: File | undefined) => {
    if (selectedFile === undefined) return
    if (selectedFile.size > maxFileBytes)
      announce('The file is too large to load as a draft. Select a smaller file.')
    else onChange(await selectedFile.text())
  }
  return (
    <div className={styles.draftHeader}>
      <span className="section-title">Draft</span>
      <ImportFromCluster context={context} onImport={onChange} />
      <Button onPress={() => fileInput.current?.click()}>Open file…</Button>
      <input
        ref={fileInput}
        type="file"
        accept=".yaml,.yml,.json"
        hidden
        onChange={event => {
          void open(event.target.files?.[0])
          event.target.value = ''
        }}
      />
      {text !== '' && (
        <Button variant="quiet" onPress={() => onChange('')}>
          Clear
        </Button>
      )}
    </div>
  )
}

interface ImportFromClusterProps extends ContextProps {
  readonly onImport: (text: string) => void
}

function ImportFromCluster({ context, onImport }: ImportFromClusterProps) {
  const policies = useStream('admission.policies', { context }).value
  const webhooks = useStream('admission.webhooks', { context }).value
  const [pendingRef, setPendingRef] = useState<ObjectRef | null>(null)
  const refs = new Map<string, ObjectRef>()
  for (const { ref } of [
    ...(policies?.policies ?? []),
    ...(policies?.bindings ?? []),
    ...(webhooks?.webhooks ?? []),
  ])
    refs.set(`${ref.resource.resource} ${ref.name}`, ref)
  const { value, error } = useStream(
    'objects.watch',
    pendingRef === null ? null : { context, ref: pendingRef },
  )
  const onImportRef = useLatest(onImport)
  const object = value?.object ?? null
  useEffect(() => {
    if (pendingRef === null || (object === null && error === null && value?.status.phase !== 'failed')) return
    setPendingRef(null)
    if (object !== null) onImportRef.current(printYaml(withoutServerFields(object)))
    else announce(error?.message ?? 'Could not load the object.')
  }, [pendingRef, object, error, value])
  return (
    <SearchSelect
      label="Import"
      options={[...refs].map(([id, ref]) => ({
        id,
        label: ref.name,
        detail: resourceLabels[ref.resource.resource] ?? '',
      }))}
      value=""
      placeholder="from cluster"
      onChange={id => setPendingRef(refs.get(id) ?? null)}
    />
  )
}

const resourceLabels: Readonly<Record<string, string>> = {
  validatingadmissionpolicies: 'validating policy',
  mutatingadmissionpolicies: 'mutating policy',
  validatingadmissionpolicybindings: 'binding',
  mutatingadmissionpolicybindings: 'mutating binding',
  validatingwebhookconfigurations: 'validating webhooks',
  mutatingwebhookconfigurations: 'mutating webhooks',
}
