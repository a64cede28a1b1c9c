import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { formatTimeUntil } from '#shared/admission/model/certificates.ts'
import { serviceOf } from '#shared/admission/model/webhooks.ts'
import { setFieldOperation } from '../change.ts'
import {
  type CheckInput,
  type FindingDraft,
  failsClosed,
  getWebhookConfiguration,
  serviceRef,
  webhookLabel,
  webhookRef,
} from '../checkInput.ts'

/** Checks each webhook's URL, Service, AdmissionReview versions and serving certificate. */
export function checkConnectivity(input: CheckInput): readonly FindingDraft[] {
  const paths = groupPathsByService(input)
  return input.webhooks.webhooks.flatMap(entry => [
    ...checkUrl(entry),
    ...checkServicePath(entry, paths),
    ...checkSingleEndpoint(entry),
    ...checkDeprecatedReviewVersion(input, entry),
    ...checkServingCertificate(input, entry),
  ])
}

// Upstream: apiserver, util/webhook ValidateWebhookURL. Also flags loopback URLs.
function checkUrl(entry: WebhookEntry): readonly FindingDraft[] {
  const { client } = entry.webhook
  if (client.type !== 'url' && client.type !== 'both') return []
  const errors: string[] = []
  if (client.type === 'both') errors.push('clientConfig sets both url and service. Only one is allowed.')
  const url = parseUrl(client.url)
  if (url === null) errors.push(`“${client.url.slice(0, 200)}” is not a valid URL.`)
  else {
    if (url.scheme !== 'https')
      errors.push(`clientConfig.url uses ${url.scheme}://, but only https:// is allowed.`)
    if (url.user !== '') errors.push('clientConfig.url must not contain a username or password.')
    if (url.query !== '') errors.push('clientConfig.url must not contain a query string.')
    if (url.fragment !== '') errors.push('clientConfig.url must not contain a fragment (#).')
  }
  const objects = [webhookRef(entry, 'clientConfig.url')]
  // `address-refused` is the released finding ID for an invalid or loopback URL.
  if (errors.length > 0) return [{ id: 'address-refused', objects, evidence: errors }]
  if (url === null || !/^(localhost$|127\.|\[::1\])/.test(url.host)) return []
  const evidence = [`${url.host} is a loopback address, so each API server replica calls its own host.`]
  return [
    {
      id: 'address-refused',
      severity: 'low',
      title: 'Webhook URL points to localhost',
      objects,
      evidence,
    },
  ]
}

function parseUrl(text: string) {
  const match =
    /^([a-z][a-z0-9+.-]*):\/\/(?:([^@/?#]*)@)?(\[[^\]]*\]|[^:/?#]+)(?::\d+)?[^?#]*(\?[^#]*)?(#.*)?$/i.exec(
      text,
    )
  if (match === null) return null
  const [, scheme = '', user = '', host = '', query = '', fragment = ''] = match
  return { scheme: scheme.toLowerCase(), user, host: host.toLowerCase(), query, fragment }
}

// Path validation follows apiserver, util/webhook ValidateWebhookService.
function checkServicePath(
  entry: WebhookEntry,
  paths: ReadonlyMap<string, ReadonlySet<string>>,
): readonly FindingDraft[] {
  const service = serviceOf(entry.webhook)
  if (service === null) return []
  const objects = [webhookRef(entry, 'clientConfig.service.path')]
  const error = validatePath(service.path)
  if (error !== '')
    return [
      { id: 'service-path-odd', objects, evidence: [`clientConfig.service.path ${service.path}: ${error}`] },
    ]
  if (service.path !== '' && service.path !== '/') return []
  const otherPaths = [...(paths.get(`${service.namespace}/${service.name}`) ?? [])]
  if (otherPaths.length === 0) return []
  const message = `This webhook has no clientConfig.service.path. Other webhooks that call Service ${service.namespace}/${service.name} use these paths: ${otherPaths.slice(0, 4).join(', ')}.`
  return [{ id: 'service-path-odd', severity: 'low', objects, evidence: [message] }]
}

/** Returns the webhook paths in use for each Service. */
function groupPathsByService(input: CheckInput): ReadonlyMap<string, ReadonlySet<string>> {
  const paths = new Map<string, Set<string>>()
  for (const { webhook } of input.webhooks.webhooks) {
    const service = serviceOf(webhook)
    if (service === null || service.path.length < 2) continue
    const key = `${service.namespace}/${service.name}`
    paths.set(key, (paths.get(key) ?? new Set()).add(service.path))
  }
  return paths
}

function validatePath(path: string): string {
  if (path === '' || path === '/') return ''
  if (!path.startsWith('/')) return 'must start with a slash.'
  const segments = path.slice(1).split('/')
  // A trailing slash is allowed.
  if (segments.at(-1) === '') segments.pop()
  if (segments.includes('')) return 'must not contain an empty segment.'
  const invalid = segments.find(segment => !/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(segment))
  return invalid === undefined ? '' : `segment “${invalid}” must be a valid DNS name.`
}

function checkSingleEndpoint(entry: WebhookEntry): readonly FindingDraft[] {
  const service = entry.path.service
  if (!failsClosed(entry) || service?.slicesState !== 'exists' || service.ready !== 1 || service.total !== 1)
    return []
  return [
    {
      id: 'service-single-endpoint',
      objects: [webhookRef(entry, 'clientConfig.service'), serviceRef(service.ref)],
      evidence: [
        `Service ${service.ref.namespace}/${service.ref.name} has only one endpoint, and the webhook’s failurePolicy is Fail.`,
      ],
    },
  ]
}

function checkDeprecatedReviewVersion(input: CheckInput, entry: WebhookEntry): readonly FindingDraft[] {
  const { value: versions } = entry.webhook.reviewVersions
  if (!versions.includes('v1beta1') || versions.includes('v1')) return []
  const target = getWebhookConfiguration(input, entry)
  const path = ['webhooks', entry.webhook.index, 'admissionReviewVersions']
  return [
    {
      id: 'review-version-deprecated',
      objects: [webhookRef(entry, 'admissionReviewVersions')],
      evidence: [
        `${webhookLabel(entry)} accepts only these AdmissionReview versions: ${versions.join(', ')}.`,
      ],
      change: { target, operations: [setFieldOperation(target, path, ['v1', ...versions])] },
    },
  ]
}

const weekMs = 7 * 86_400_000

function checkServingCertificate(input: CheckInput, entry: WebhookEntry): readonly FindingDraft[] {
  const servingCert = input.sources.getServingCertificate(entry)
  if (servingCert.state !== 'known') return []
  const { now } = input.sources
  const { certificate, source, errors, foundBy } = servingCert
  const objects = [webhookRef(entry, 'clientConfig.caBundle'), source]
  const severity = failsClosed(entry) ? 'high' : 'medium'
  const drafts = errors.map((error): FindingDraft => {
    const id = error.type === 'untrusted' ? 'serving-certificate-untrusted' : 'serving-certificate-name'
    return { id, severity, objects, evidence: [error.text, foundBy] }
  })
  if (certificate.notAfter - now >= weekMs) return drafts
  const isExpired = certificate.notAfter <= now
  const relativeTime = formatTimeUntil(certificate.notAfter, now)
  const text = isExpired ? `expired ${relativeTime}.` : `expires in ${relativeTime}.`
  return [
    ...drafts,
    {
      id: 'serving-certificate-expires',
      severity: isExpired ? severity : 'medium',
      objects: [source, webhookRef(entry)],
      evidence: [`Certificate ${certificate.subject}: ${text}`, foundBy],
    },
  ]
}
