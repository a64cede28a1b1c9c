import { type ReactNode, useState } from 'react'
import { Checkbox, ConfirmDialog } from '#renderer/components/ui/index.ts'
import { useSession, useStream } from '#renderer/platform/live/index.ts'
import { explainNotCallable } from '#shared/admission/trace/directCall.ts'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './DryRunConsent.module.css'
import { describeWebhookCalls } from './dryRunSummary.ts'
import type { RequestProps } from './useTraceRequest.ts'

interface CallWebhooksConsentProps extends RequestProps {
  /** The steps of the mutating webhooks that can match the request. */
  readonly steps: readonly TraceStep[]
  readonly onClose: () => void
}

/** Asks which webhooks to call, and says what they receive. */
export function CallWebhooksConsent({
  context,
  request,
  steps,
  onClose,
}: CallWebhooksConsentProps): ReactNode {
  const { resolved, state, dryRun } = request
  const currentUser = useSession(context)?.userName ?? ''
  const { value: inventory, error } = useStream('admission.webhooks', { context })
  const [excluded, setExcluded] = useState<readonly string[]>([])
  if (resolved.type !== 'complete') return null
  const kind = resolved.kind?.kind ?? resolved.request.resource.resource
  const choices = (inventory?.webhooks ?? []).flatMap(entry => {
    const { phase, configuration, name } = entry.webhook
    if (phase !== 'mutating' || !steps.some(step => step.name === configuration && step.webhook === name))
      return []
    const id = `${configuration}/${name}`
    const obstacle = explainNotCallable(entry)
    const consent = { configuration, name, address: entry.path.address }
    return { id, obstacle, consent, isSelected: obstacle === null && !excluded.includes(id) }
  })
  const consents = choices.filter(({ isSelected }) => isSelected).map(({ consent }) => consent)
  const confirm = (): void => {
    dryRun.callWebhooks(consents)
    onClose()
  }
  return (
    <ConfirmDialog
      title="Call mutating webhooks?"
      onClose={onClose}
      primary={{
        text: `Call ${pluralize(consents.length, 'webhook')}`,
        isDisabled: consents.length === 0,
        onPress: confirm,
      }}
    >
      <p>{describeWebhookCalls(resolved.request, { kind, currentUser })}</p>
      {state.lastTrace?.trace.pods && (
        <p>Webhooks that match the workload’s Pod receive the Pod, as a request from its controller.</p>
      )}
      {choices.length === 0 && <p className="hint-text">{error?.message ?? 'Loading…'}</p>}
      <ul className={styles.lines}>
        {choices.map(({ id, obstacle, consent, isSelected }) => (
          <li key={id}>
            <Checkbox
              isChecked={isSelected}
              description={obstacle ?? consent.address}
              isDisabled={obstacle !== null}
              onChange={isOn => setExcluded(isOn ? excluded.filter(item => item !== id) : [...excluded, id])}
            >
              {consent.name}
            </Checkbox>
          </li>
        ))}
      </ul>
      <p className="hint-text">
        A server dry run checks the combined result. In a dry run, the API server calls every matching webhook
        and stores nothing.
      </p>
    </ConfirmDialog>
  )
}
