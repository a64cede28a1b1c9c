import {
  Banner,
  buildDefinitions,
  Checkbox,
  DefinitionList,
  TextField,
} from '#renderer/components/ui/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { GracePeriodField } from './deletionFields.tsx'
import { bindFields, type FormProps, trim } from './form.ts'
import { NumberField } from './NumberField.tsx'

export function ScaleForm(props: FormProps<'scale'>) {
  const { object, request } = props
  const bind = bindFields(props)
  const current = numberAt(object, 'spec', 'replicas')
  return (
    <NumberField
      label="Replicas"
      {...bind.number('replicas')}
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
    />
  )
}

export function EvictForm(props: FormProps<'evict'>) {
  const bind = bindFields(props)
  return (
    <GracePeriodField
      {...bind.number('grace')}
      autoFocus
      unsetLabel="Pod default"
      description="A PodDisruptionBudget can block the eviction."
    />
  )
}

export function BindPodForm(props: FormProps<'bind'>) {
  const bind = bindFields(props)
  return (
    <TextField
      label="Node"
      {...bind.text('node', trim)}
      isMono
      autoFocus
      description="Binding a Pod to a node bypasses the scheduler and cannot be undone."
    />
  )
}

export function TriggerCronJobForm(props: FormProps<'trigger'>) {
  const bind = bindFields(props)
  return <TextField label="Job name" {...bind.text('jobName', trim)} isMono autoFocus />
}

export function TokenForm(props: FormProps<'token'>) {
  const { operation, onChange, onSubmit } = props
  const bind = bindFields(props)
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
        {...bind.number('seconds')}
        min={0}
        max={1_000_000_000}
        unsetLabel="API server default"
        description="Minimum 600 seconds."
      />
      <TextField
        label="Bound Pod"
        {...bind.text('boundPod', trim)}
        isMono
        description="Optional. The token becomes invalid when this Pod is deleted."
      />
    </>
  )
}

export function CsrDecisionForm(props: FormProps<'approve' | 'deny'>) {
  const { request, object } = props
  const bind = bindFields(props)
  return (
    <>
      {request.targets.length === 1 && (
        <DefinitionList
          items={buildDefinitions({
            'Requested by': textAt(object, 'spec', 'username') || 'unknown',
            Signer: textAt(object, 'spec', 'signerName') || 'unknown',
            Usages: listAt(object, 'spec', 'usages').join(', ') || 'none',
          })}
        />
      )}
      <TextField label="Reason" {...bind.text('reason')} autoFocus />
      <TextField label="Message" {...bind.text('message')} />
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
