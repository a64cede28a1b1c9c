import { type ReactNode, useState } from 'react'
import { openOutage, outageLabel } from '#renderer/components/panels/outage.ts'
import { CauseNotice } from '#renderer/components/problems/CauseNotice.tsx'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { getStatusDisplay } from '#renderer/components/problems/webhookStatus.ts'
import {
  Age,
  Button,
  buildDefinitions,
  Chip,
  ConfirmDialog,
  DefinitionList,
  Section,
} from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { probeServersForFindings, useContextEntry, useFindings } from '#renderer/platform/live/index.ts'
import type { ServingCertificate, WebhookTest } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { errorMessage } from '#shared/errors/index.ts'
import styles from '../detail/Detail.module.css'
import { ReadSecretsButton } from '../findings/ReadSecretsButton.tsx'

interface WebhookStatusProps extends ContextProps {
  readonly entry: WebhookEntry
}

const outcomeLabels = { passed: 'Test passed', failed: 'Test failed', unknown: 'Test inconclusive' }

/** A webhook's status with its evidence and root cause, and the checks that the user can run. */
export function WebhookStatus({ context, entry }: WebhookStatusProps): ReactNode {
  const findingsView = useFindings(context).value
  const { origin, isReadOnly } = useContextEntry(context) ?? {}
  const [testResult, setTestResult] = useState<WebhookTest | null>(null)
  const cause = useProblems(context)?.problems.find(({ chain }) =>
    chain.some(
      ({ ref }) => ref?.name === entry.ref.name && ref.resource.resource === entry.ref.resource.resource,
    ),
  )
  const health = findingsView?.webhooks.find(({ id }) => id === entry.id)
  if (findingsView === null || health === undefined) return null
  const { tone, label } = getStatusDisplay(health)
  const { phase, configuration, name } = entry.webhook
  const [warning] = health.events
  const details = buildDefinitions({
    [outcomeLabels[testResult?.outcome ?? 'unknown']]: testResult?.message,
    'Dry run': testResult?.request && `${testResult.request} · ${testResult.durationMs}\u00a0ms`,
    'Denied calls': health.counts.denied ? health.counts.denied.toLocaleString('en') : '',
    'Serving certificate': describeCertificate(health.serving),
    'Latest warning': warning && (
      <>
        {warning.message}
        <ObservedAge at={warning.at} />
      </>
    ),
    'Metrics unavailable':
      origin === 'kubeconfig' &&
      findingsView.metrics.state === 'unreadable' &&
      findingsView.metrics.error.message,
  })
  return (
    <Section title="Status">
      <p className={styles.text}>
        <Chip tone={tone}>{label}</Chip> {health.reason}
        <ObservedAge at={health.observedAt} />
      </p>
      <div className={styles.row}>
        {origin === 'kubeconfig' && <TestButton context={context} entry={entry} onResult={setTestResult} />}
        {origin === 'kubeconfig' && !isReadOnly && (
          <span title="Performs a TLS handshake with one Pod of each webhook Service over a port forward">
            <Button onPress={() => probeServersForFindings(context)}>Check TLS</Button>
          </span>
        )}
        <Button onPress={() => openOutage(context, { type: 'webhook', phase, configuration, name })}>
          {outageLabel}
        </Button>
        <ReadSecretsButton context={context} result={findingsView} />
      </div>
      <div aria-live="polite">{details.length > 0 && <DefinitionList items={details} />}</div>
      {health.status === 'failing' && cause && <CauseNotice context={context} cause={cause} />}
    </Section>
  )
}

function ObservedAge({ at }: { readonly at: number }): ReactNode {
  if (at === 0) return null
  return (
    <span className="note-text">
      {' '}
      · <Age since={at} /> ago
    </span>
  )
}

function describeCertificate(certificate: ServingCertificate): string {
  if (certificate.state !== 'known') return certificate.state === 'unknown' ? certificate.reason : ''
  const errors = certificate.errors.map(({ text }) => text).join(' ')
  return `${errors || 'Trusted, and the DNS name matches.'} ${certificate.foundBy}`
}

function TestButton({
  context,
  entry: { ref, webhook },
  onResult,
}: WebhookStatusProps & { readonly onResult: (testResult: WebhookTest | null) => void }): ReactNode {
  const contextEntry = useContextEntry(context)
  const [state, setState] = useState<'idle' | 'confirming' | 'running'>('idle')
  const reset = (): void => setState('idle')
  const run = (): void => {
    if (state === 'running') return
    setState('running')
    onResult(null)
    void engine
      .call('admission.testWebhook', { context, ref, name: webhook.name, consented: state === 'confirming' })
      .then(onResult, (error: unknown) => onResult({ outcome: 'unknown', message: errorMessage(error) }))
      .finally(reset)
  }
  return (
    <>
      <Button onPress={contextEntry?.isReadOnly && state === 'idle' ? () => setState('confirming') : run}>
        {state === 'running' ? 'Testing…' : 'Test'}
      </Button>
      {state === 'confirming' && (
        <ConfirmDialog
          title="Test a webhook in a read-only context?"
          onClose={reset}
          primary={{ text: 'Run dry run', autoFocus: true, onPress: run }}
        >
          Gatehouse sends up to four dry-run create, update or delete requests to {contextEntry?.name ?? ''}.
          A dry run stores nothing, but it calls the cluster’s webhooks.
        </ConfirmDialog>
      )}
    </>
  )
}
