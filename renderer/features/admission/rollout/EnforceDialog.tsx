import { type ReactNode, useState } from 'react'
import { showRollout } from '#renderer/components/panels/rollout.ts'
import { Banner, Checkbox, DataTable, RadioGroup, SearchSelect } from '#renderer/components/ui/index.ts'
import { Status, type StatusProps } from '#renderer/components/view/Status.tsx'
import { useCall, useStream } from '#renderer/platform/live/index.ts'
import type { NamespaceReadiness, RolloutRequest } from '#shared/ipc/index.ts'
import { toListEntries } from '#shared/policy/catalog/catalog.ts'
import { coverageLabels } from '#shared/policy/catalog/coverage.ts'
import { hasRollout, toRolloutPolicy } from '#shared/policy/rollout/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { ChangeDialog } from './ChangeDialog.tsx'
import styles from './Rollout.module.css'

const modes = [
  { id: 'selected', label: 'Deny in selected namespaces' },
  { id: 'Deny', label: 'Deny everywhere', detail: 'Includes future namespaces' },
  { id: 'Warn', label: 'Warn everywhere' },
] as const

type EnforceDialogProps = Pick<RolloutRequest, 'context'> & Partial<Pick<RolloutRequest, 'policy'>>

export function EnforceDialog({ context, policy }: EnforceDialogProps): ReactNode {
  const { value, error, isLoading } = useCall('rollout.readiness', policy ? { context, policy } : null)
  const [mode, setMode] = useState<(typeof modes)[number]['id']>('selected')
  const [selection, setSelection] = useState<string[] | null>(null)
  const rows = value?.namespaces ?? []
  const namespaces =
    selection ?? rows.filter(row => row.name && getStatus(row).label === 'Ready').map(row => row.name)
  const change =
    mode === 'selected'
      ? { type: 'denyIn' as const, namespaces }
      : { type: 'setAction' as const, action: mode }
  const request =
    policy && (mode !== 'selected' || namespaces.length > 0) ? { context, policy, change } : null
  const renderName = ({ name }: NamespaceReadiness): ReactNode => (
    <Checkbox
      isDisabled={mode !== 'selected' || name === ''}
      isChecked={mode !== 'selected' || namespaces.includes(name)}
      onChange={isOn => setSelection(isOn ? [...namespaces, name] : namespaces.filter(item => item !== name))}
    >
      {name || 'Cluster-scoped objects'}
    </Checkbox>
  )
  const columns = [
    { title: 'Namespace', cell: renderName },
    { title: 'Now', cell: ({ state }: NamespaceReadiness) => state && coverageLabels[state] },
    { title: 'Existing objects', cell: (row: NamespaceReadiness) => <Status {...getStatus(row)} /> },
  ]
  const notice = error?.message ?? (isLoading ? 'Auditing…' : value?.gaps.slice(0, 3).join(' '))
  return (
    <ChangeDialog title={`Enforce ${policy?.constraint ?? policy?.name ?? 'a policy'}`} request={request}>
      {policy === undefined && <PolicySelect context={context} />}
      <RadioGroup label="Action" options={modes} value={mode} onChange={setMode} />
      {notice && <Banner tone="unknown">{notice}</Banner>}
      <div className={styles.namespaces} hidden={rows.length === 0}>
        <DataTable caption="Namespaces" columns={columns} rows={rows} />
      </div>
    </ChangeDialog>
  )
}

function getStatus({ violations, isPartial, state }: NamespaceReadiness): StatusProps {
  if (violations > 0)
    return { tone: 'warning', label: `${isPartial ? 'At least ' : ''}${pluralize(violations, 'violation')}` }
  if (isPartial) return { tone: 'unknown', label: 'Unknown' }
  return state === 'enforced' ? { tone: 'unknown', label: 'No change' } : { tone: 'good', label: 'Ready' }
}

function PolicySelect({ context }: EnforceDialogProps): ReactNode {
  const policies = useStream('admission.catalog', { context }).value?.policies ?? []
  const entries = policies.filter(({ kind }) => hasRollout(kind)).flatMap(toListEntries)
  const options = entries.map(({ key, name, policy }) => ({ id: key, label: name, detail: policy.kind }))
  const select = (id: string): void => {
    const entry = entries.find(({ key }) => key === id)
    if (entry)
      showRollout({ type: 'enforce', context, policy: toRolloutPolicy(entry.policy, entry.constraint) })
  }
  return <SearchSelect label="Policy" placeholder="Select…" value="" options={options} onChange={select} />
}
