import { createEntryFinding, createUncheckedFinding } from '#shared/admission/findings/entryFinding.ts'
import type { FindingId } from '#shared/admission/findings/ids.ts'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import {
  type CertificateBundle,
  commonName,
  formatTimeUntil,
  getBundleExpiry,
  getBundleState,
} from '#shared/admission/model/certificates.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { serviceOf, type Webhook } from '#shared/admission/model/webhooks.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { Labels } from '#shared/kube/index.ts'
import { blocksPodWhenDown } from './blocksPod.ts'
import type { CallPath, ServicePath } from './callPath.ts'
import { requestDeadlineSeconds, type SlowChain } from './chains.ts'

/** An admission webhook, or another backend that the API server calls the same way. */
export interface WebhookTarget
  extends Pick<Webhook, 'client' | 'caInjector' | 'failurePolicy' | 'reviewVersions'> {
  /** Describes the effect of a failed call, for backends without a failurePolicy. */
  readonly consequence?: string
}

function describeFailureEffect(webhook: WebhookTarget): string {
  if (webhook.consequence !== undefined) return webhook.consequence
  return webhook.failurePolicy.value === 'Ignore'
    ? 'With failurePolicy Ignore, requests skip the webhook.'
    : 'With failurePolicy Fail, every matching request is denied.'
}

/** Returns a function that creates a finding for a problem that makes every webhook call fail. */
const createFailureReporter =
  (webhook: WebhookTarget) =>
  (id: FindingId, label: string, message: string, overrides?: Partial<EntryFinding>): EntryFinding[] => {
    const severity = webhook.failurePolicy.value === 'Ignore' ? 'medium' : 'high'
    const finding = createEntryFinding(id, label, `${message} ${describeFailureEffect(webhook)}`, {
      severity,
    })
    const failure = finding.title.replace(/^(Webhook|No) /, word => word.toLowerCase())
    return [{ ...finding, failure, ...overrides }]
  }

/** Checks the webhook's Service and endpoints. */
export function checkCallPath(webhook: WebhookTarget, { service }: CallPath): readonly EntryFinding[] {
  const fail = createFailureReporter(webhook)
  if (webhook.client.type === 'neither')
    return fail('no-target', 'no Service or URL', 'clientConfig has neither service nor url.')
  if (service === null || service.state === 'loading') return []
  if (service.state === 'unreadable') {
    const label = isNotInSnapshot(service.error) ? 'not in snapshot' : 'Service unknown'
    return [
      createUncheckedFinding(label, 'Cannot check that the Service exists', service.error?.message ?? ''),
    ]
  }
  const name = `${service.ref.namespace}/${service.ref.name}`
  if (service.state === 'missing')
    return fail('service-missing', 'no Service', `Service ${name} does not exist.`)
  const endpointFindings = checkEndpoints(webhook, service, name)
  if (service.servicePort !== null) return endpointFindings
  const message = `Service ${name} does not expose port ${service.port}${service.isPortExplicit ? '' : ' (the default)'}.`
  return [...fail('service-port-missing', 'port not found', message), ...endpointFindings]
}

function checkEndpoints(webhook: WebhookTarget, service: ServicePath, name: string): readonly EntryFinding[] {
  const fail = createFailureReporter(webhook)
  if (service.externalName !== '') return []
  if (service.slicesState === 'missing') {
    const message = `Service ${service.ref.name} has no EndpointSlice in namespace ${service.ref.namespace}.`
    return fail('service-no-endpoints', 'no endpoints', message)
  }
  if (service.slicesState !== 'exists' || service.ready > 0) return []
  if (service.total === 0 && service.pods.length > 0) {
    const failure = `targetPort ${service.servicePort?.target} of Service ${name} is not a port of its Pods`
    return fail('service-not-ready', 'unknown targetPort', `${failure}.`, { failure })
  }
  const message =
    service.total === 0
      ? `Service ${name} has no endpoints.`
      : `Service ${name} has 0 of ${service.total} endpoints ready.`
  return fail('service-not-ready', 'no ready endpoints', message)
}

/**
 * @param now Milliseconds since the epoch.
 * @param canBeInjectedLater True for a manifest in a snapshot, whose bundle may be set in the cluster.
 */
export function checkCaBundle(
  webhook: WebhookTarget,
  bundle: CertificateBundle | null,
  now: number,
  canBeInjectedLater = false,
): readonly EntryFinding[] {
  const fail = createFailureReporter(webhook)
  const expiry = getBundleExpiry(bundle)
  const subject = commonName(bundle?.certificates.find(item => item.notAfter === expiry)?.subject ?? '')
  switch (getBundleState(bundle, now)) {
    case 'valid':
      return []
    case 'missing':
      return checkMissingBundle(webhook, canBeInjectedLater)
    case 'undecodable':
      return fail('ca-bundle-unreadable', 'CA invalid', describeDecodeFailure(bundle))
    case 'expired':
      return fail(
        'ca-bundle-expired',
        'CA expired',
        `${subject} expired ${formatTimeUntil(expiry, now)}. Certificates that it signed are no longer trusted.`,
      )
    case 'notYetValid':
      return fail(
        'ca-bundle-not-yet-valid',
        'CA not yet valid',
        `${subject} is not valid yet according to this computer’s clock.`,
      )
    case 'notCa':
      return [
        createEntryFinding(
          'ca-bundle-no-authority',
          'not a CA',
          `${subject} is not a CA. The webhook is trusted only if it presents this exact certificate.`,
        ),
      ]
    case 'expiresWithinWeek':
    case 'expiresWithinMonth':
      return [createExpiryFinding(webhook, subject, expiry, now)]
  }
}

function describeDecodeFailure(bundle: CertificateBundle | null): string {
  switch (bundle?.failure) {
    case 'notBase64':
      return 'caBundle is not valid base64.'
    case 'notPem':
      return 'caBundle contains no PEM block.'
    default:
      return 'caBundle contains PEM blocks, but no certificate.'
  }
}

function createExpiryFinding(
  webhook: WebhookTarget,
  subject: string,
  expiry: number,
  now: number,
): EntryFinding {
  const expiresWithinWeek = expiry - now < 7 * 86_400_000
  return createEntryFinding(
    'ca-bundle-expires',
    `expires in ${formatTimeUntil(expiry, now)}`,
    `${subject} expires in ${formatTimeUntil(expiry, now)}. After that, calls to the webhook will fail. ${describeFailureEffect(webhook)}`,
    { severity: expiresWithinWeek && webhook.failurePolicy.value !== 'Ignore' ? 'high' : 'medium' },
  )
}

function checkMissingBundle(webhook: WebhookTarget, canBeInjectedLater: boolean): readonly EntryFinding[] {
  if (canBeInjectedLater && webhook.client.type === 'service') {
    const detail =
      'The manifest has no caBundle. A controller may inject the CA bundle after the manifest is applied.'
    return [createUncheckedFinding('CA not in snapshot', 'CA bundle is unknown', detail)]
  }
  // A URL can have a certificate from a public CA, but a Service name cannot.
  if (webhook.client.type !== 'service') return []
  const injectorNote =
    webhook.caInjector === '' ? '' : ` ${webhook.caInjector} has not injected the CA bundle yet.`
  const message = `caBundle is not set, and public CAs do not issue certificates for Service names.${injectorNote}`
  return createFailureReporter(webhook)('ca-bundle-missing', 'no CA', message)
}

/** Checks the webhook's rules, side effects and review versions. */
export function checkWebhookSpec(webhook: Webhook): readonly EntryFinding[] {
  const findings: EntryFinding[] = []
  if (webhook.rules.length === 0) {
    findings.push(
      createEntryFinding(
        'no-rules',
        'no rules',
        'The webhook has no rules. Some controllers add them at startup.',
      ),
    )
  }
  if (webhook.sideEffects.value !== 'None' && webhook.sideEffects.value !== 'NoneOnDryRun') {
    const sideEffects = webhook.sideEffects.value === '' ? 'not set' : webhook.sideEffects.value
    findings.push(
      createEntryFinding(
        'blocks-dry-run',
        'blocks dry runs',
        `sideEffects is ${sideEffects}. The API server rejects every matching dry run regardless of failurePolicy.`,
      ),
    )
  }
  return [...findings, ...checkReviewVersions(webhook)]
}

/** @param reviewKind The kind that the API server sends. */
export function checkReviewVersions(
  webhook: WebhookTarget,
  reviewKind = 'AdmissionReview',
): readonly EntryFinding[] {
  const versions = webhook.reviewVersions.value
  if (versions.includes('v1') || versions.includes('v1beta1')) return []
  const message = `The API server sends ${reviewKind} v1 or v1beta1, but the webhook accepts ${versions.join(', ') || 'no version'}.`
  const title = `No supported ${reviewKind} version`
  return createFailureReporter(webhook)('review-versions', 'unsupported version', message, { title })
}

/**
 * Detects a webhook that must admit its own Pods, and so cannot recover if none is ready.
 * @param getLabels Returns a namespace's labels, or null if they are unknown.
 */
export function checkDeadlock(
  webhook: Webhook,
  path: CallPath,
  getLabels: (namespace: string) => Labels | null,
): EntryFinding | null {
  const service = serviceOf(webhook)
  if (service === null || path.service === null) return null
  if (!blocksPodWhenDown(webhook, path.service.podLabels, getLabels(service.namespace))) return null
  const conditionNote = webhook.matchConditions.length > 0 ? ', unless a match condition excludes them' : ''
  const isDown =
    path.service.slicesState === 'missing' ||
    (path.service.slicesState === 'exists' && path.service.ready === 0)
  if (isDown && path.service.externalName === '') {
    return createEntryFinding(
      'webhook-deadlock',
      'deadlock',
      `The webhook matches Pods in its own namespace ${service.namespace} with failurePolicy Fail, and has no ready endpoints. Matching Pods, including its own, cannot be created${conditionNote}.`,
      { severity: 'high' },
    )
  }
  return createEntryFinding(
    'blocks-own-namespace',
    'deadlock risk',
    `The webhook matches Pods in its own namespace ${service.namespace} with failurePolicy Fail. If all its Pods stop, they cannot be recreated${conditionNote}.`,
  )
}

const maxListedTimeouts = 20

export function createSlowChainFinding(chain: SlowChain): EntryFinding {
  const timeouts = chain.webhooks.slice(0, maxListedTimeouts).map(item => item.timeoutSeconds.value)
  const timeoutList = [...timeouts, ...(chain.webhooks.length > maxListedTimeouts ? ['…'] : [])].join(' + ')
  return createEntryFinding(
    'slow-chain',
    `timeouts total ${chain.seconds} s`,
    `The API server calls ${chain.webhooks.length} webhooks in sequence to ${chain.request}. Their timeouts add up to ${chain.seconds} s (${timeoutList}), but the request times out after ${requestDeadlineSeconds} s regardless of failurePolicy. Call order: ${formatNameList(
      chain.webhooks.map(item => item.name),
      6,
    )}.`,
    { title: `Requests can wait up to ${chain.seconds} s` },
  )
}
