import { useState } from 'react'
import { Button, DataTable, formatTimestamp, StatusIcon } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useCall, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { commonName, formatTimeUntil } from '#shared/admission/model/certificates.ts'
import type { ClusterCertificate, ControlPlane, TlsSecretCertificates } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { explainForbidden } from '#shared/rbac/forbidden.ts'
import { pluralize } from '#shared/text/index.ts'
import { Card, CardLink, CardNote } from './Card.tsx'
import { getCertificateLabel, getExpiryTone, getWebhookCaCertificates } from './certificates.ts'
import styles from './Overview.module.css'

export interface CertificatesCardProps extends ContextProps {
  readonly certificates: ControlPlane['certificates']
}

/** All certificates by expiry date, collapsed at first. TLS Secrets are read only on request. */
export function CertificatesCard({ context, certificates }: CertificatesCardProps) {
  const [includeSecrets, setIncludeSecrets] = useState(false)
  const [isExpanded, setIsExpanded] = useState(false)
  const secrets = useCall('overview.tlsSecrets', includeSecrets ? { context } : null)
  const webhooks = useStream('admission.webhooks', { context }).value
  const allCertificates = [
    ...certificates.items,
    ...getWebhookCaCertificates(webhooks),
    ...(secrets.value?.items ?? []),
  ].sort((a, b) => a.notAfter - b.notAfter)
  const checkSecrets = () => {
    setIsExpanded(true)
    if (includeSecrets) secrets.refetch()
    else setIncludeSecrets(true)
  }
  return (
    <Card title="Certificates" sources={certificates.sources}>
      {isExpanded && allCertificates.length > 0 && (
        <DataTable
          className={styles.table}
          caption="Certificates by expiry date"
          isHeaderHidden
          rows={allCertificates}
          columns={[
            { title: 'Expires', className: styles.expiry, cell: renderExpiry },
            { title: 'Certificate', className: styles.clipped, cell: row => renderName(context, row) },
          ]}
          getTooltip={row =>
            `${row.subject}\nIssuer: ${row.issuer}\nExpires: ${formatTimestamp(row.notAfter)}`
          }
        />
      )}
      <ConnectionNote connection={certificates.connection} />
      {certificates.undecodable.length > 0 && (
        <CardNote tone="warning">{`No valid certificate in the CA bundle of ${certificates.undecodable.join(', ')}.`}</CardNote>
      )}
      {secrets.error !== null && (
        <CardNote tone="unknown">{explainForbidden(secrets.error.message)}</CardNote>
      )}
      {secrets.value !== null && <SecretsSummary result={secrets.value} />}
      <div className={styles.wrap}>
        {allCertificates.length > 0 && (
          <Button onPress={() => setIsExpanded(!isExpanded)}>
            {isExpanded ? 'Hide certificates' : `Show ${pluralize(allCertificates.length, 'certificate')}`}
          </Button>
        )}
        <Button isDisabled={secrets.isLoading} onPress={checkSecrets}>
          {secrets.isLoading
            ? 'Checking TLS Secrets…'
            : includeSecrets
              ? 'Recheck TLS Secrets'
              : 'Check TLS Secrets'}
        </Button>
      </div>
      {isExpanded && !includeSecrets && (
        <p className="faint-text">
          TLS Secrets are not loaded automatically. “Check TLS Secrets” uses only the <code>tls.crt</code> key
          of each Secret.
        </p>
      )}
    </Card>
  )
}

function renderExpiry(certificate: ClusterCertificate) {
  const { notAfter, notBefore } = certificate
  const now = Date.now()
  const duration = formatTimeUntil(notAfter, now)
  const expiry =
    notBefore > now ? 'not yet valid' : notAfter <= now ? `expired ${duration}` : `in ${duration}`
  return (
    <span className={styles.line}>
      <StatusIcon tone={getExpiryTone(certificate, now)} />
      {expiry}
    </span>
  )
}

function renderName(context: ContextId, certificate: ClusterCertificate) {
  const { ref, name, subject } = certificate
  const qualifiedName = ref !== null && ref.namespace !== '' ? `${ref.namespace}/${name}` : name
  return (
    <>
      {ref === null ? (
        commonName(subject)
      ) : (
        <CardLink to={urlFor.object(context, ref)}>{qualifiedName}</CardLink>
      )}
      <div className="secondary-text">{getCertificateLabel(certificate)}</div>
    </>
  )
}

function ConnectionNote({ connection }: Pick<ControlPlane['certificates'], 'connection'>) {
  switch (connection) {
    case '':
    case 'plain': // HTTP without TLS.
      return null
    case 'notVerified':
      return (
        <CardNote tone="warning">
          The API server's certificate is unknown because the kubeconfig disables TLS verification.
        </CardNote>
      )
    case 'pending':
      return <CardNote>The API server's certificate will be shown after the next TLS handshake.</CardNote>
  }
}

function SecretsSummary({ result }: { readonly result: TlsSecretCertificates }) {
  const { secretCount, undecodable, isComplete } = result
  const summary = `Checked ${pluralize(secretCount, 'TLS Secret')}`
  const invalidText = undecodable.length === 0 ? '' : `. No valid certificate in ${undecodable.join(', ')}`
  return (
    <CardNote>{`${summary}${invalidText}${isComplete ? '' : '. Some TLS Secrets were not checked'}.`}</CardNote>
  )
}
