import type { ReactNode } from 'react'
import { Banner, Section } from '#renderer/components/ui/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { toneOfFinding } from '#shared/admission/findings/types.ts'
import { toBackend } from '#shared/admission/inventory/backendHealth.ts'
import { commonName } from '#shared/admission/model/certificates.ts'
import { kinds } from '#shared/kinds/index.ts'
import { type Fields, textAt } from '#shared/kube/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { FieldList } from './FieldView.tsx'
import { chipPart, codePart, optionalLink, textPart, toFields } from './summaryFields.ts'

interface BackendSectionProps {
  readonly title: string
  /** A webhook's `clientConfig`, or the spec of an APIService. */
  readonly clientConfig: Fields
}

/** The address, endpoints and CA certificate of a server that the API server calls. */
export function BackendSection({ title, clientConfig }: BackendSectionProps): ReactNode {
  const { context, object } = useCurrentObject()
  const { service, url } = clientConfig
  const backend = toBackend(object, clientConfig)
  const { value, error } = useStream('admission.backend', { context, backend })
  if (value === null)
    return (
      <Section title={title}>
        <p className="help-text">{error?.message ?? 'Checking…'}</p>
      </Section>
    )
  const { address, endpoint: endpointStatus, certificate: caStatus, certificates, problems } = value
  const fields = toFields({
    Address: address === '' ? null : codePart(address),
    Service: optionalLink(kinds.service, textAt(service, 'namespace'), textAt(service, 'name')),
    Endpoints:
      textAt(url) === ''
        ? chipPart(endpointStatus.label, endpointStatus.tone)
        : chipPart('Not checked for a URL', 'unknown'),
    'CA certificate': [
      chipPart(caStatus.label, caStatus.tone),
      ...certificates
        .slice(0, 3)
        .map(cert =>
          textPart(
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
