import type { ReactNode } from 'react'
import { Chip, type Tone } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { ServicePath } from '#shared/admission/inventory/callPath.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { type Certificate, commonName, formatTimeUntil } from '#shared/admission/model/certificates.ts'
import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './ConnectionPath.module.css'

export interface ConnectionPathProps extends ContextProps {
  readonly entry: WebhookEntry
}

/** Shows each hop of a webhook call: URL, CA bundle, Service, EndpointSlices and Pods. */
export function ConnectionPath({ context, entry }: ConnectionPathProps) {
  const { path, webhook } = entry
  const { service } = path
  if (path.address === '')
    return <p className="hint-text">Neither clientConfig.service nor clientConfig.url is set.</p>
  return (
    <ol className="stack">
      <Hop>
        <span className="mono-name">{path.address}</span>
      </Hop>
      <li className={styles.connector}>
        the serving certificate must be valid for <code>{path.serverName}</code>
      </li>
      <CaBundleHop entry={entry} />
      {service !== null && <ServiceHops context={context} service={service} />}
      {webhook.client.type === 'both' && (
        <li className={styles.connector}>clientConfig sets both url and service, but only one is allowed</li>
      )}
    </ol>
  )
}

interface HopProps {
  readonly children: ReactNode
  readonly state?: string
  readonly tone?: Tone | undefined
}

function Hop({ children, state, tone }: HopProps) {
  return (
    <li className={styles.hop}>
      <span className="growing-cell">{children}</span>
      {state !== undefined && <Chip tone={tone}>{state}</Chip>}
    </li>
  )
}

function CaBundleHop({ entry }: { readonly entry: WebhookEntry }) {
  const { bundle, certificate: status, webhook } = entry
  if (bundle === null) {
    return (
      <Hop state={status.label} tone={status.tone}>
        CA bundle{' '}
        <span className="secondary-text">
          {' '}
          {webhook.client.type === 'url' ? 'none (uses the API server’s system roots)' : 'none'}{' '}
        </span>
      </Hop>
    )
  }
  const now = Date.now()
  const { certificates } = bundle
  return (
    <li className={styles.hop}>
      <div className="pane gap-1">
        <div className="row">
          <span className="growing-cell">
            CA bundle{' '}
            <span className="secondary-text">
              {' '}
              {certificates.length === 0
                ? 'cannot be decoded'
                : pluralize(certificates.length, 'certificate')}{' '}
              {bundle.invalidCount > 0 && `, ${pluralize(bundle.invalidCount, 'invalid PEM block')}`}{' '}
            </span>
          </span>
          <Chip tone={status.tone === 'good' ? undefined : status.tone}>{status.label}</Chip>
        </div>
        {certificates.slice(0, 5).map(cert => (
          <CertificateLine key={cert.fingerprint} certificate={cert} now={now} />
        ))}
        {certificates.length > 5 && (
          <span className="secondary-text">and {certificates.length - 5} more</span>
        )}
      </div>
    </li>
  )
}

const dateFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium' })

function CertificateLine({ certificate, now }: { readonly certificate: Certificate; readonly now: number }) {
  const issuer =
    certificate.issuer === certificate.subject ? 'self-signed' : `issued by ${commonName(certificate.issuer)}`
  const expiryText =
    certificate.notAfter > now
      ? `${formatTimeUntil(certificate.notAfter, now)} left`
      : formatTimeUntil(certificate.notAfter, now)
  return (
    <div
      className={styles.certificate}
      title={`serial ${certificate.serial}\nSHA-256 ${certificate.fingerprint}`}
    >
      <span className="mono-name">{certificate.subject}</span>
      <span className="secondary-text">
        {issuer}
        {certificate.isCertificateAuthority ? '' : ' · not a CA'} · {dateFormat.format(certificate.notBefore)}{' '}
        – {dateFormat.format(certificate.notAfter)} · {expiryText}
      </span>
    </div>
  )
}

const stateLabels = {
  exists: 'exists',
  missing: 'does not exist',
  unreadable: 'unknown',
  loading: 'loading…',
} as const
function getStateLabel(state: keyof typeof stateLabels, error: AppErrorBody | null): string {
  return state === 'unreadable' && isNotInSnapshot(error) ? 'not in snapshot' : stateLabels[state]
}

const stateTones = {
  exists: undefined,
  missing: 'bad',
  unreadable: 'unknown',
  loading: undefined,
} as const

function ServiceHops({ context, service }: { readonly context: ContextId; readonly service: ServicePath }) {
  const { servicePort } = service
  return (
    <>
      <Hop state={getStateLabel(service.state, service.error)} tone={stateTones[service.state]}>
        Service <ServiceName context={context} service={service} />{' '}
        <span className="secondary-text">
          port {service.port}
          {service.isPortExplicit ? '' : ' (default)'}
          {servicePort !== null && ` → ${servicePort.target}`}
        </span>
      </Hop>
      {service.state === 'exists' && servicePort === null && (
        <Hop state="port not found" tone="bad">
          Port {service.port}
        </Hop>
      )}
      {service.externalName !== '' && <Hop>ExternalName {service.externalName}</Hop>}
      {service.state === 'exists' && service.externalName === '' && (
        <EndpointHops context={context} service={service} />
      )}
    </>
  )
}

function ServiceName({ context, service }: { readonly context: ContextId; readonly service: ServicePath }) {
  if (service.state === 'exists') return <ObjectLink context={context} target={service.ref} />
  return (
    <code>
      {service.ref.namespace || '(no namespace)'}/{service.ref.name}
    </code>
  )
}

function EndpointHops({ context, service }: { readonly context: ContextId; readonly service: ServicePath }) {
  if (service.slices.length === 0) {
    return (
      <Hop state={stateLabels[service.slicesState]} tone={stateTones[service.slicesState]}>
        EndpointSlice <span className="secondary-text">for this Service</span>
      </Hop>
    )
  }
  return (
    <>
      {service.slices.map(({ ref, ready, total }) => (
        <Hop
          key={ref.name}
          state={`${ready}/${total} ready`}
          tone={ready === 0 ? 'bad' : ready < total ? 'warning' : undefined}
        >
          EndpointSlice{' '}
          <ObjectLink context={context} target={ref}>
            {ref.name}
          </ObjectLink>
        </Hop>
      ))}
      {service.pods.slice(0, 6).map(pod => (
        <Hop
          key={pod.ref.name}
          state={pod.isTerminating ? 'terminating' : pod.isReady ? 'ready' : 'not ready'}
          tone={pod.isReady && !pod.isTerminating ? undefined : 'bad'}
        >
          Pod{' '}
          <ObjectLink context={context} target={pod.ref}>
            {pod.ref.name}
          </ObjectLink>
        </Hop>
      ))}
      {service.pods.length > 6 && (
        <li className={styles.connector}>and {service.pods.length - 6} more Pods</li>
      )}
    </>
  )
}
