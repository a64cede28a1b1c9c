import { Banner, Checkbox, DefinitionList, TextField } from '#renderer/components/ui/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { listAt, numberAt, textAt } from '#shared/kube/index.ts'
import type { FormProps } from './form.ts'
import { NumberField } from './NumberField.tsx'

export function ScaleForm({ object, request, operation, onChange, onProblem, onSubmit }: FormProps<'scale'>) {
  const current = numberAt(object, 'spec', 'replicas')
  return (
    <NumberField
      label="Replicas"
      value={operation.replicas}
      min={0}
      max={1_000_000}
      autoFocus
      description={
        request.targets.length > 1
          ? `Applies to each of the ${request.targets.length} objects.`
          : current === null
            ? 'The next step shows the current replica count.'
            : `Current replicas: ${current}.`
      }
      onChange={replicas => onChange({ ...operation, replicas })}
      {...{ onProblem, onSubmit }}
    />
  )
}

export function EvictForm({ operation, onChange, onProblem, onSubmit }: FormProps<'evict'>) {
  return (
    <NumberField
      label="Grace period (seconds)"
      value={operation.grace}
      min={-1}
      max={86_400}
      autoFocus
      unsetLabel="Pod default"
      description="A PodDisruptionBudget can block the eviction."
      onChange={grace => onChange({ ...operation, grace })}
      {...{ onProblem, onSubmit }}
    />
  )
}

export function BindForm({ operation, onChange, onSubmit }: FormProps<'bind'>) {
  return (
    <TextField
      label="Node"
      value={operation.node}
      isMono
      autoFocus
      description="Binding a Pod to a node bypasses the scheduler and cannot be undone."
      onChange={node => onChange({ ...operation, node: node.trim() })}
      onSubmit={onSubmit}
    />
  )
}

export function TriggerForm({ operation, onChange, onSubmit }: FormProps<'trigger'>) {
  return (
    <TextField
      label="Job name"
      value={operation.jobName}
      isMono
      autoFocus
      onChange={jobName => onChange({ ...operation, jobName: jobName.trim() })}
      onSubmit={onSubmit}
    />
  )
}

export function TokenForm({ operation, onChange, onProblem, onSubmit }: FormProps<'token'>) {
  return (
    <>
      <TextField
        label="Audiences"
        value={operation.audiences.join(' ')}
        autoFocus
        isMono
        description="Separate audiences with spaces. If empty, the API server's default audience is used."
        onChange={text => onChange({ ...operation, audiences: text === '' ? [] : text.split(' ') })}
        onSubmit={onSubmit}
      />
      <NumberField
        label="Duration (seconds)"
        value={operation.seconds}
        min={0}
        max={1_000_000_000}
        unsetLabel="API server default"
        description="Minimum 600 seconds."
        onChange={seconds => onChange({ ...operation, seconds })}
        {...{ onProblem, onSubmit }}
      />
      <TextField
        label="Bound Pod"
        value={operation.boundPod}
        isMono
        description="Optional. The token becomes invalid when this Pod is deleted."
        onChange={boundPod => onChange({ ...operation, boundPod: boundPod.trim() })}
        onSubmit={onSubmit}
      />
    </>
  )
}

export function DecisionForm({
  request,
  object,
  operation,
  onChange,
  onSubmit,
}: FormProps<'approve' | 'deny'>) {
  return (
    <>
      {request.targets.length === 1 && (
        <DefinitionList
          items={[
            {
              term: 'Requested by',
              description: textAt(object, 'spec', 'username') || 'unknown',
            },
            { term: 'Signer', description: textAt(object, 'spec', 'signerName') || 'unknown' },
            {
              term: 'Usages',
              description: listAt(object, 'spec', 'usages').join(', ') || 'none',
            },
          ]}
        />
      )}
      <TextField
        label="Reason"
        value={operation.reason}
        autoFocus
        onChange={reason => onChange({ ...operation, reason })}
        onSubmit={onSubmit}
      />
      <TextField
        label="Message"
        value={operation.message}
        onChange={message => onChange({ ...operation, message })}
        onSubmit={onSubmit}
      />
    </>
  )
}

export function FinalizersForm({ object, operation, onChange }: FormProps<'removeFinalizers'>) {
  return (
    <>
      <Banner tone="warning">
        Removing finalizers skips cleanup. Volumes, load balancers and other external resources may be left
        behind.
      </Banner>
      {finalizersOf(object).map(name => (
        <Checkbox
          key={name}
          isChecked={operation.finalizers.includes(name)}
          onChange={isChecked =>
            onChange({
              ...operation,
              finalizers: isChecked
                ? [...operation.finalizers, name]
                : operation.finalizers.filter(finalizer => finalizer !== name),
            })
          }
        >
          <code>{name}</code>
        </Checkbox>
      ))}
    </>
  )
}
