import { useState } from 'react'
import { openInDock } from '#renderer/components/panels/dock.ts'
import {
  announce,
  Banner,
  Button,
  ConfirmDialog,
  ContextName,
  Dialog,
  EmptyState,
  ErrorState,
  FormError,
  Select,
  useAction,
} from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useCall, useContextEntry } from '#renderer/platform/live/index.ts'
import type { ForwardChoices } from '#shared/ipc/index.ts'
import { type ObjectRef, toResource } from '#shared/kube/index.ts'
import { createDraft, isDraftValid, toPortRequests, validateDraft } from './draft.ts'
import styles from './Forwards.module.css'
import { PortFields } from './PortFields.tsx'

export interface ForwardDialogProps extends ContextProps {
  /** A pod, a Service or a workload. */
  readonly objectRef: ObjectRef
  readonly onClose: () => void
}

/** Lets the user map a target's ports to local ports, and starts the port forward. */
export function ForwardDialog({ context, objectRef, onClose }: ForwardDialogProps) {
  const { namespace, name } = objectRef
  const ref = { resource: toResource(objectRef.resource), namespace, name }
  const { value, error } = useCall('forwards.choices', { context, ref })
  const title = `Port forward to ${name}`
  if (value === null)
    return (
      <Dialog title={title} onClose={onClose} actions={<Button onPress={onClose}>Close</Button>}>
        {error === null ? (
          <EmptyState title="Loading ports…" />
        ) : (
          <ErrorState
            tone={error.kind === 'invalid' ? 'unknown' : 'bad'}
            title="Cannot forward a port"
            error={error}
          />
        )}
      </Dialog>
    )
  return <Form context={context} objectRef={ref} choices={value} title={title} onClose={onClose} />
}

type Address = '127.0.0.1' | '::1' | '0.0.0.0'

const addresses: readonly { readonly id: Address; readonly label: string; readonly detail: string }[] = [
  { id: '127.0.0.1', label: '127.0.0.1', detail: 'Local connections only' },
  { id: '::1', label: '::1', detail: 'Local connections only (IPv6)' },
  { id: '0.0.0.0', label: '0.0.0.0', detail: 'Connections from any host on your network' },
]

interface FormProps extends ForwardDialogProps {
  readonly choices: ForwardChoices
  readonly title: string
}

function Form({ context, objectRef, choices, title, onClose }: FormProps) {
  const [draft, setDraft] = useState(() => createDraft(choices))
  const [address, setAddress] = useState<Address>('127.0.0.1')
  const { run, isBusy, error, clearError } = useAction()
  const problems = validateDraft(draft)
  const canStart = isDraftValid(problems) && !isBusy
  const startForward = async () => {
    const ports = toPortRequests(draft)
    const forward = await engine.call('forwards.start', { context, ref: objectRef, ports, address })
    announce(
      `Forwarding local port ${forward.ports.map(({ local }) => local).join(', ')} to ${objectRef.name}`,
    )
    onClose()
    openInDock({ kind: 'forwards' })
  }
  const start = () => canStart && run(startForward)
  return (
    <ConfirmDialog
      title={title}
      onClose={onClose}
      primary={{ text: 'Forward', isDisabled: !canStart, onPress: start }}
    >
      <TargetSummary context={context} namespace={objectRef.namespace} choices={choices} />
      <PortFields
        choices={choices}
        draft={draft}
        problems={problems}
        allowCustomPort={objectRef.resource.resource !== 'services'}
        onChange={next => {
          setDraft(next)
          clearError()
        }}
        onSubmit={start}
      />
      <div>
        <Select label="Address" options={addresses} value={address} onChange={setAddress} />
      </div>
      {address === '0.0.0.0' && (
        <Banner tone="warning">
          Anyone who can reach your computer over the network can connect to the Pod without cluster
          credentials.
        </Banner>
      )}
      {error !== null && <FormError error={error} />}
    </ConfirmDialog>
  )
}

interface TargetSummaryProps extends ContextProps {
  readonly namespace: string
  readonly choices: ForwardChoices
}

/** Shows the context, the namespace and the first Pod that would receive connections. */
function TargetSummary({ context, namespace, choices }: TargetSummaryProps) {
  const entry = useContextEntry(context)
  const [first, ...others] = choices.pods
  return (
    <p className={styles.targetSummary}>
      <ContextName entry={entry} />
      <span>
        namespace {namespace}.{' '}
        {first === undefined ? (
          'No Pods yet. Connections wait for a ready Pod.'
        ) : (
          <>
            {' '}
            {first.isReady ? 'Target Pod:' : 'No Pod is ready. Connections wait for one, such as'}{' '}
            <span className={styles.mono}>{first.name}</span>{' '}
            {others.length > 0 && ` (1 of ${others.length + 1}, with automatic failover)`}.{' '}
          </>
        )}
      </span>
    </p>
  )
}
