import { useState } from 'react'
import { commonName, spanInWords } from '../../shared/admission/index.ts'
import type {
  CertificatePlace,
  Overview,
  TlsSecretCertificates,
  WebhookInventory,
} from '../../shared/ipc/index.ts'
import { type ContextId, visibleText } from '../../shared/kube/index.ts'
import { counted } from '../../shared/words/index.ts'
import { useCall } from '../live/index.ts'
import { addressOf } from '../routing/index.ts'
import { Button, MeaningMark, momentText } from '../ui/index.ts'
import { authorityCertificates, bySoonness, meaningOf, placeWords } from './certificates.ts'
import styles from './Overview.module.css'
import { AppLink, Card, numberText, Remark } from './parts.tsx'

export interface CertificatesCardProps {
  readonly context: ContextId
  readonly certificates: Overview['certificates']
  readonly webhooks: WebhookInventory | null
}

/** Certificates that run out, the nearest first; those of TLS Secrets only when asked for. */
export function CertificatesCard({ context, certificates, webhooks }: CertificatesCardProps) {
  const [isAsked, setIsAsked] = useState(false)
  const [isWhole, setIsWhole] = useState(false)
  const asked = useCall('overview.tlsSecrets', isAsked ? { context } : null)
  const all = [
    ...certificates.items,
    ...authorityCertificates(webhooks),
    ...(asked.value === null ? [] : asked.value.items),
  ]
  const { soon, later } = bySoonness(all, Date.now())
  const shown = isWhole ? [...soon, ...later] : soon
  return (
    <Card title="Certificates" sources={certificates.sources} aside={numberText(all.length)}>
      {shown.length > 0 ? (
        <table className={styles.table}>
          <caption className="visually-hidden">Certificates by expiry date</caption>
          <thead className="visually-hidden">
            <tr>
              <th scope="col">Expires</th>
              <th scope="col">Certificate</th>
            </tr>
          </thead>
          <tbody>
            {shown.map((certificate, index) => (
              <CertificateLine
                // biome-ignore lint/suspicious/noArrayIndexKey: one object may hold several equal ones
                key={`${certificate.place} ${certificate.name} ${certificate.ref?.namespace} ${index}`}
                context={context}
                certificate={certificate}
              />
            ))}
          </tbody>
        </table>
      ) : (
        all.length > 0 && <Remark meaning="good">No certificate expires within 90 days.</Remark>
      )}
      <ConnectionRemark connection={certificates.connection} />
      {certificates.undecodable.length > 0 && (
        <Remark meaning="warning">{`No valid certificate in the CA bundle of ${certificates.undecodable.join(', ')}.`}</Remark>
      )}
      {asked.error !== null && <Remark meaning="unknown">{asked.error.message}</Remark>}
      {asked.value !== null && <Secrets asked={asked.value} />}
      <div className={styles.wrap}>
        {later.length > 0 && (
          <Button isPressed={isWhole} onPress={() => setIsWhole(!isWhole)}>
            {laterText(soon.length, later.length, isWhole)}
          </Button>
        )}
        <Button isDisabled={asked.isLoading} onPress={() => (isAsked ? asked.again() : setIsAsked(true))}>
          {asked.isLoading ? 'Checking TLS Secrets…' : isAsked ? 'Recheck TLS Secrets' : 'Check TLS Secrets'}
        </Button>
      </div>
      {!isAsked && (
        <p className={styles.hint}>
          TLS Secrets are not loaded automatically. “Check TLS Secrets” uses only the <code>tls.crt</code> key
          of each Secret.
        </p>
      )}
    </Card>
  )
}

function laterText(soon: number, later: number, isWhole: boolean): string {
  if (isWhole) return soon === 0 ? 'Hide' : 'Show fewer'
  return soon === 0 ? `Show ${counted(later, 'certificate')}` : `Show ${numberText(later)} more`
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

function ConnectionRemark({ connection }: { readonly connection: Overview['certificates']['connection'] }) {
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
