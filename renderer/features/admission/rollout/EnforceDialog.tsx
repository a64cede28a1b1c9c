import { type ReactNode, useState } from 'react'
import { showRollout } from '#renderer/components/panels/rollout.ts'
import {
  Banner,
  Button,
  Checkbox,
  DataTable,
  RadioGroup,
  ScrollRegion,
  SearchSelect,
} from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toGap } from '#renderer/components/view/CaveatScope.tsx'
import { Status } from '#renderer/components/view/Status.tsx'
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
  { id: 'Deny', label: 'Deny everywhere', detail: 'Wherever the policy applies' },
  { id: 'Warn', label: 'Warn everywhere' },
] as const

type EnforceDialogProps = Pick<RolloutRequest, 'context'> & Partial<Pick<RolloutRequest, 'policy'>>

export function EnforceDialog({ context, policy }: EnforceDialogProps): ReactNode {
  const { value, error, isLoading } = useCall('rollout.readiness', policy ? { context, policy } : null)
  const [mode, setMode] = useState<(typeof modes)[number]['id']>('selected')
  const [selection, setSelection] = useState<string[] | null>(null)
  const rows = value?.namespaces ?? []
  const ready = rows.filter(isReady).map(row => row.name)
  const namespaces = selection ?? ready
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
    { title: 'Now', cell: formatState },
    { title: 'Readiness', cell: renderStatus },
  ]
  const notice = error?.message ?? (isLoading && 'Auditing…')
  const gaps = value?.gaps ?? []
  return (
    <ChangeDialog title={`Enforce ${policy?.constraint ?? policy?.name ?? 'a policy'}`} request={request}>
      {policy === undefined && <PolicySelect context={context} />}
      <RadioGroup label="Action" options={modes} value={mode} onChange={setMode} />
      {notice && <Banner tone="unknown">{notice}</Banner>}
      <div className="row" hidden={mode !== 'selected' || rows.length === 0}>
        <span className="hint-text grow">{`${namespaces.length} of ${rows.filter(row => row.name).length} selected`}</span>
        <Button onPress={() => setSelection(ready)}>Select ready</Button>
        <Button onPress={() => setSelection([])}>Select none</Button>
      </div>
      <ScrollRegion className={styles.namespaces} aria-label="Readiness" hidden={rows.length === 0}>
        <DataTable caption="Namespaces" columns={columns} rows={rows} />
      </ScrollRegion>
      {gaps.length > 0 && (
        <div className="row">
          <span className="hint-text">The audit is incomplete.</span>
          <CaveatChip caveats={gaps.map(toGap)} />
        </div>
      )}
    </ChangeDialog>
  )
}

const isReady = ({ name, violations, isPartial, state, blocker }: NamespaceReadiness): boolean =>
  name !== '' &&
  violations === 0 &&
  !isPartial &&
  state !== 'enforced' &&
  state !== 'failing' &&
  blocker === undefined

function formatState({ state }: NamespaceReadiness): string | null {
  return state === 'partlyEnforced' ? 'Partly enforced' : state && coverageLabels[state]
}

function renderStatus({ violations, isPartial, state, blocker }: NamespaceReadiness): ReactNode {
  if (blocker !== undefined)
    return (
      <>
        <Status tone="bad" label="Blocked" />
        <div className="hint-text">{blocker}</div>
      </>
    )
  const count = pluralize(violations, 'violation')
  if (violations > 0) return <Status tone="warning" label={isPartial ? `At least ${count}` : count} />
  if (isPartial || state === 'failing') return <Status tone="unknown" label="Unknown" />
  return state === 'enforced' ? 'No change' : <Status tone="good" label="Ready" />
}

function PolicySelect({ context }: EnforceDialogProps): ReactNode {
  const policies = useStream('admission.catalog', { context }).value?.policies ?? []
  const entries = policies
    .filter(({ kind, bindings }) => hasRollout(kind) && bindings.length > 0)
    .flatMap(toListEntries)
  const options = entries.map(({ key, name, policy, constraint }) => {
    return { id: key, label: name, detail: constraint?.caption ?? policy.kind }
  })
  const select = (id: string): void => {
    const entry = entries.find(({ key }) => key === id)
    if (entry)
      showRollout({ type: 'enforce', context, policy: toRolloutPolicy(entry.policy, entry.constraint) })
  }
  return <SearchSelect label="Policy" placeholder="Select…" value="" options={options} onChange={select} />
}
