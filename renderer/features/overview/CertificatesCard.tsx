import { useState } from 'react'
import { Button, MeaningMark, momentText } from '#renderer/components/ui/index.ts'
import { useCall, useStream } from '#renderer/platform/live/index.ts'
import { addressOf } from '#renderer/routing/index.ts'
import { commonName, spanInWords } from '#shared/admission/model/certificates.ts'
import type { CertificatePlace, ControlPlane, TlsSecretCertificates } from '#shared/ipc/index.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { authorityCertificates, meaningOf, placeWords } from './certificates.ts'
import styles from './Overview.module.css'
import { AppLink, Card, Remark } from './parts.tsx'

export interface CertificatesCardProps {
  readonly context: ContextId
  readonly certificates: ControlPlane['certificates']
}

/** All certificates by expiry date, collapsed at first. TLS Secrets are read only on request. */
export function CertificatesCard({ context, certificates }: CertificatesCardProps) {
  const [isAsked, setIsAsked] = useState(false)
  const [isExpanded, setIsExpanded] = useState(false)
  const asked = useCall('overview.tlsSecrets', isAsked ? { context } : null)
  const webhooks = useStream('admission.webhooks', { context }).value
  const all = [...certificates.items, ...authorityCertificates(webhooks), ...(asked.value?.items ?? [])].sort(
    (a, b) => a.notAfter - b.notAfter,
  )
  const checkSecrets = () => {
    setIsExpanded(true)
    if (isAsked) asked.again()
    else setIsAsked(true)
  }
  return (
    <Card title="Certificates" sources={certificates.sources}>
      {isExpanded && all.length > 0 && (
        <table className={styles.table}>
          <caption className="visually-hidden">Certificates by expiry date</caption>
          <thead className="visually-hidden">
            <tr>
              <th scope="col">Expires</th>
              <th scope="col">Certificate</th>
            </tr>
          </thead>
          <tbody>
            {all.map((certificate, index) => (
              <CertificateLine
                // biome-ignore lint/suspicious/noArrayIndexKey: an object can contain duplicate certificates
                key={`${certificate.place} ${certificate.name} ${certificate.ref?.namespace} ${index}`}
                context={context}
                certificate={certificate}
              />
            ))}
          </tbody>
        </table>
      )}
      <ConnectionRemark connection={certificates.connection} />
      {certificates.undecodable.length > 0 && (
        <Remark meaning="warning">{`No valid certificate in the CA bundle of ${certificates.undecodable.join(', ')}.`}</Remark>
      )}
      {asked.error !== null && <Remark meaning="unknown">{asked.error.message}</Remark>}
      {asked.value !== null && <Secrets asked={asked.value} />}
      <div className={styles.wrap}>
        {all.length > 0 && (
          <Button onPress={() => setIsExpanded(!isExpanded)}>
            {isExpanded ? 'Hide certificates' : `Show ${counted(all.length, 'certificate')}`}
          </Button>
        )}
        <Button isDisabled={asked.isLoading} onPress={checkSecrets}>
          {asked.isLoading ? 'Checking TLS Secrets…' : isAsked ? 'Recheck TLS Secrets' : 'Check TLS Secrets'}
        </Button>
      </div>
      {isExpanded && !isAsked && (
        <p className={styles.hint}>
          TLS Secrets are not loaded automatically. “Check TLS Secrets” uses only the <code>tls.crt</code> key
          of each Secret.
        </p>
      )}
    </Card>
  )
}

function CertificateLine({
  context,
  certificate,
}: {
  readonly context: ContextId
  readonly certificate: CertificatePlace
}) {
  const { ref, name, subject, issuer, notAfter, notBefore } = certificate
  const now = Date.now()
  const span = spanInWords(notAfter, now)
  const ends = notBefore > now ? 'not yet valid' : notAfter <= now ? `expired ${span}` : `in ${span}`
  const where = ref !== null && ref.namespace !== '' ? `${ref.namespace}/${name}` : name
  const title = `${subject}\nIssuer: ${issuer}\nExpires: ${momentText(notAfter)}`
  return (
    <tr title={title}>
      <td className={styles.ends}>
        <span className={styles.line}>
          <MeaningMark meaning={meaningOf(certificate, now)} />
          {ends}
        </span>
      </td>
      <td className={styles.clipped}>
        {ref === null ? (
          visibleText(commonName(subject))
        ) : (
          <AppLink to={addressOf.object(context, ref)}>{visibleText(where)}</AppLink>
        )}
        <div className={styles.quiet}>{placeWords(certificate)}</div>
      </td>
    </tr>
  )
}

function ConnectionRemark({
  connection,
}: {
  readonly connection: ControlPlane['certificates']['connection']
}) {
  switch (connection) {
    case '':
    case 'plain':
      return null
    case 'notVerified':
      return (
        <Remark meaning="warning">
          The API server's certificate is unknown because the kubeconfig disables TLS verification.
        </Remark>
      )
    case 'notYetSeen':
      return <Remark>The API server's certificate will be shown after the next TLS handshake.</Remark>
  }
}

function Secrets({ asked }: { readonly asked: TlsSecretCertificates }) {
  const { read, undecodable, isComplete } = asked
  const count = `Checked ${counted(read, 'TLS Secret')}`
  const bad =
    undecodable.length === 0 ? '' : `. No valid certificate in ${undecodable.map(visibleText).join(', ')}`
  return <Remark>{`${count}${bad}${isComplete ? '' : '. Some TLS Secrets were not checked'}.`}</Remark>
}
