import type { ReactNode } from 'react'
import { Chip, type Meaning } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ServicePath } from '#shared/admission/inventory/callPath.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { type Certificate, commonName, spanInWords } from '#shared/admission/model/certificates.ts'
import { type AppErrorBody, isNotInDump } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import styles from './CallStations.module.css'

export interface CallStationsProps {
  readonly context: ContextId
  readonly entry: WebhookEntry
}

/** Shows each hop of a webhook call: URL, CA bundle, Service, EndpointSlices and Pods. */
export function CallStations({ context, entry }: CallStationsProps) {
  const { path, webhook } = entry
  const { service } = path
  if (path.address === '')
    return <p className={styles.note}>Neither clientConfig.service nor clientConfig.url is set.</p>
  return (
    <ol className={styles.stations}>
      <Station>
        <span className={styles.address}>{path.address}</span>
      </Station>
      <li className={styles.between}>
        the serving certificate must be valid for <code>{path.serverName}</code>
      </li>
      <BundleStation entry={entry} />
      {service !== null && <ServiceStations context={context} service={service} />}
      {webhook.client.type === 'both' && (
        <li className={styles.between}>clientConfig sets both url and service, but only one is allowed</li>
      )}
    </ol>
  )
}

function Station({
  children,
  state,
  meaning,
}: {
  readonly children: ReactNode
  readonly state?: string
  readonly meaning?: Meaning | undefined
}) {
  return (
    <li className={styles.station}>
      <span className={styles.what}>{children}</span>
      {state !== undefined && <Chip meaning={meaning}>{state}</Chip>}
    </li>
  )
}

function BundleStation({ entry }: { readonly entry: WebhookEntry }) {
  const { bundle, certificate, webhook } = entry
  if (bundle === null) {
    return (
      <Station state={certificate.label} meaning={certificate.meaning}>
        CA bundle{' '}
        <span className={styles.aside}>
          {' '}
          {webhook.client.type === 'url' ? 'none (uses the API server’s system roots)' : 'none'}{' '}
        </span>
      </Station>
    )
  }
  const now = Date.now()
  const { certificates } = bundle
  return (
    <li className={styles.station}>
      <div className={styles.bundle}>
        <div className={styles.head}>
          <span className={styles.what}>
            CA bundle{' '}
            <span className={styles.aside}>
              {' '}
              {certificates.length === 0 ? 'cannot be decoded' : counted(certificates.length, 'certificate')}{' '}
              {bundle.rejected > 0 && `, ${counted(bundle.rejected, 'invalid PEM block')}`}{' '}
            </span>
          </span>
          <Chip meaning={certificate.meaning === 'good' ? undefined : certificate.meaning}>
            {certificate.label}
          </Chip>
        </div>
        {certificates.slice(0, 5).map(each => (
          <CertificateLine key={each.fingerprint} certificate={each} now={now} />
        ))}
        {certificates.length > 5 && <span className={styles.aside}>and {certificates.length - 5} more</span>}
      </div>
    </li>
  )
}

const dates = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium' })

function CertificateLine({ certificate, now }: { readonly certificate: Certificate; readonly now: number }) {
  const issuer =
    certificate.issuer === certificate.subject ? 'self-signed' : `issued by ${commonName(certificate.issuer)}`
  const left =
    certificate.notAfter > now
      ? `${spanInWords(certificate.notAfter, now)} left`
      : spanInWords(certificate.notAfter, now)
  return (
    <div
      className={styles.certificate}
      title={`serial ${certificate.serial}\nSHA-256 ${certificate.fingerprint}`}
    >
      <span className={styles.name}>{certificate.subject}</span>
      <span className={styles.aside}>
        {issuer}
        {certificate.isCertificateAuthority ? '' : ' · not a CA'} · {dates.format(certificate.notBefore)} –{' '}
        {dates.format(certificate.notAfter)} · {left}
      </span>
    </div>
  )
}

const stateWords = {
  exists: 'exists',
  missing: 'does not exist',
  unreadable: 'unknown',
  loading: 'loading…',
} as const
function wordsOf(state: keyof typeof stateWords, error: AppErrorBody | null): string {
  return state === 'unreadable' && isNotInDump(error) ? 'not in snapshot' : stateWords[state]
}

const stateMeanings = {
  exists: undefined,
  missing: 'bad',
  unreadable: 'unknown',
  loading: undefined,
} as const

function ServiceStations({
  context,
  service,
}: {
  readonly context: ContextId
  readonly service: ServicePath
}) {
  const { servicePort } = service
  return (
    <>
      <Station state={wordsOf(service.state, service.error)} meaning={stateMeanings[service.state]}>
        Service <ServiceName context={context} service={service} />{' '}
        <span className={styles.aside}>
          port {service.port}
          {service.portGiven ? '' : ' (default)'}
          {servicePort !== null && ` → ${servicePort.target}`}
        </span>
      </Station>
      {service.state === 'exists' && servicePort === null && (
        <Station state="port not found" meaning="bad">
          Port {service.port}
        </Station>
      )}
      {service.externalName !== '' && <Station>ExternalName {service.externalName}</Station>}
      {service.state === 'exists' && service.externalName === '' && (
        <Slices context={context} service={service} />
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

function Slices({ context, service }: { readonly context: ContextId; readonly service: ServicePath }) {
  if (service.slices.length === 0) {
    return (
      <Station state={stateWords[service.slicesState]} meaning={stateMeanings[service.slicesState]}>
        EndpointSlice <span className={styles.aside}>for this Service</span>
      </Station>
    )
  }
  return (
    <>
      {service.slices.map(({ ref, ready, total }) => (
        <Station
          key={ref.name}
          state={`${ready}/${total} ready`}
          meaning={ready === 0 ? 'bad' : ready < total ? 'warning' : undefined}
        >
          EndpointSlice{' '}
          <ObjectLink context={context} target={ref}>
            {ref.name}
          </ObjectLink>
        </Station>
      ))}
      {service.pods.slice(0, 6).map(pod => (
        <Station
          key={pod.ref.name}
          state={pod.isTerminating ? 'terminating' : pod.isReady ? 'ready' : 'not ready'}
          meaning={pod.isReady && !pod.isTerminating ? undefined : 'bad'}
        >
          Pod{' '}
          <ObjectLink context={context} target={pod.ref}>
            {pod.ref.name}
          </ObjectLink>
        </Station>
      ))}
      {service.pods.length > 6 && <li className={styles.between}>and {service.pods.length - 6} more Pods</li>}
    </>
  )
}
