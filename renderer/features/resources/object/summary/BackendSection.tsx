import type { ReactNode } from 'react'
import { Banner, Section } from '#renderer/components/ui/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { toneOfFinding } from '#shared/admission/findings/types.ts'
import { toBackend } from '#shared/admission/inventory/backendHealth.ts'
import { commonName } from '#shared/admission/model/certificates.ts'
import { kinds } from '#shared/kinds/index.ts'
import { type Fields, textAt } from '#shared/kube/index.ts'
import styles from '../Object.module.css'
import { useSubject } from '../subject.ts'
import { FieldList } from './FieldView.tsx'
import { chip, code, optionalLink, text, toFields } from './summaryFields.ts'

interface BackendSectionProps {
  readonly title: string
  /** A webhook's `clientConfig`, or the spec of an APIService. */
  readonly client: Fields
}

/** The address, endpoints and CA certificate of a server that the API server calls. */
export function BackendSection({ title, client }: BackendSectionProps): ReactNode {
  const { context, object } = useSubject()
  const { service, url } = client
  const backend = toBackend(object, client)
  const { value, error } = useStream('admission.backend', { context, backend })
  if (value === null)
    return (
      <Section title={title}>
        <p className="help-text">{error?.message ?? 'Checking…'}</p>
      </Section>
    )
  const { address, endpoint, certificate, certificates, problems } = value
  const fields = toFields({
    Address: address === '' ? null : code(address),
    Service: optionalLink(kinds.service, textAt(service, 'namespace'), textAt(service, 'name')),
    Endpoints:
      textAt(url) === '' ? chip(endpoint.label, endpoint.tone) : chip('Not checked for a URL', 'unknown'),
    'CA certificate': [
      chip(certificate.label, certificate.tone),
      ...certificates
        .slice(0, 3)
        .map(cert =>
          text(
            `${commonName(cert.subject)}, valid until ${new Date(cert.notAfter).toISOString().slice(0, 10)}`,
          ),
        ),
    ],
  })
  return (
    <Section title={title}>
      {problems.map(({ title, detail, ...finding }) => (
        <Banner key={title} tone={toneOfFinding(finding)}>{`${title}. ${detail}`}</Banner>
      ))}
      <div className={styles.facts}>
        <FieldList fields={fields} />
      </div>
    </Section>
  )
}
