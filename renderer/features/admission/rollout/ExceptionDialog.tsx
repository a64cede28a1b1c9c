import { type ReactNode, useState } from 'react'
import {
  type ExceptionSubject,
  showRollout,
  toExceptionSubject,
} from '#renderer/components/panels/rollout.ts'
import { RadioGroup, SearchSelect, TextField } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { ruleLabel } from '#shared/policy/audit/labels.ts'
import { isAuditRunning } from '../audit/auditSummary.ts'
import { ChangeDialog } from './ChangeDialog.tsx'

export function ExceptionDialog({
  context,
  subject,
}: ContextProps & { subject?: ExceptionSubject | undefined }): ReactNode {
  const [scope, setScope] = useState<'workload' | 'namespace'>('workload')
  const [reason, setReason] = useState('')
  if (subject === undefined)
    return (
      <ChangeDialog title="Add exception" request={null}>
        <ViolationSelect context={context} />
      </ChangeDialog>
    )
  const { policy, ...target } = subject
  const { kind, namespace, name } = target.object
  const scopes = [
    { id: 'workload', label: `${kind} ${name}`, detail: 'Includes its Pods, if it has any' },
    { id: 'namespace', label: `Namespace ${namespace}` },
  ] as const
  const change = { ...target, type: 'exempt', scope, reason } as const
  return (
    <ChangeDialog
      title={`Add exception to ${policy.constraint ?? policy.name}`}
      request={{ context, policy, change }}
    >
      <RadioGroup
        label="Exempt"
        options={scopes.slice(0, namespace ? 2 : 1)}
        value={scope}
        onChange={setScope}
      />
      <TextField label="Reason" autoFocus value={reason} onChange={text => setReason(text.slice(0, 1000))} />
    </ChangeDialog>
  )
}

/** Runs an audit and offers its violations. */
function ViolationSelect({ context }: ContextProps): ReactNode {
  const [text, setText] = useState('')
  const audit = useStream('admission.audit', { context, isPrivate: true }).value
  const request = audit && { context, run: audit.runId, query: { start: 0, count: 1000, text } }
  const view = useStream('violations.view', request, { updateWith: 'query' }).value
  const subjects = new Map(
    view?.rows.filter(toExceptionSubject).map(row => {
      const { kind, namespace, name } = row.object
      return [`${kind} ${namespace}/${name} · ${ruleLabel(row)}`, toExceptionSubject(row)]
    }),
  )
  const options = [...subjects.keys()].map(id => ({ id, label: id }))
  return (
    <SearchSelect
      {...{ label: 'Violation', value: '', options, onInputChange: setText }}
      placeholder={audit === null || isAuditRunning(audit.state) ? 'Auditing…' : 'Select…'}
      onChange={id => showRollout({ type: 'exempt', context, subject: subjects.get(id) })}
    />
  )
}
