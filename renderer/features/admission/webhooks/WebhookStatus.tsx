import type { ReactNode } from 'react'
import { CauseNotice } from '#renderer/components/problems/CauseNotice.tsx'
import { getStatusDisplay } from '#renderer/components/problems/webhookStatus.ts'
import { Age, buildDefinitions, Chip, DefinitionList, Section } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { ServingCertificate, WebhookHealth, WebhookTest } from '#shared/admission/health/types.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import styles from '../detail/Detail.module.css'

interface WebhookStatusProps extends ContextProps {
  readonly health: WebhookHealth
  readonly cause: ClusterProblem | undefined
  readonly testResult: WebhookTest | null
}

const outcomeLabels = { passed: 'Test passed', failed: 'Test failed', unknown: 'Test inconclusive' }

/** A webhook's status with its evidence and root cause. */
export function WebhookStatus({ context, health, cause, testResult }: WebhookStatusProps): ReactNode {
  const { tone, label } = getStatusDisplay(health)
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
  })
  return (
    <Section title="Status">
      <p className={styles.text}>
        <Chip tone={tone}>{label}</Chip> {health.reason}
        <ObservedAge at={health.observedAt} />
      </p>
      <div aria-live="polite" className="hide-empty">
        {details.length > 0 && <DefinitionList items={details} />}
      </div>
      {cause && <CauseNotice context={context} cause={cause} />}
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
