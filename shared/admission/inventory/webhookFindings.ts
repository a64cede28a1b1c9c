import { entryFinding, unchecked } from '#shared/admission/findings/entryFinding.ts'
import type { FindingId } from '#shared/admission/findings/ids.ts'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import {
  bundleEnd,
  bundleState,
  type CertificateBundle,
  commonName,
  spanInWords,
} from '#shared/admission/model/certificates.ts'
import { isEmptySelector, type Labels, selectorMatches } from '#shared/admission/model/selectors.ts'
import { serviceOf, type Webhook } from '#shared/admission/model/webhooks.ts'
import { namesInWords } from '#shared/admission/model/words.ts'
import { isNotInDump } from '#shared/errors/index.ts'
import type { CallPath, ServicePath } from './callPath.ts'
import { actsOn, requestLimitSeconds, type SlowChain } from './chains.ts'

/** An admission webhook, or another backend that the API server calls the same way. */
export interface Callee extends Pick<Webhook, 'client' | 'caInjector' | 'failurePolicy' | 'reviewVersions'> {
  /** Describes the effect of a failed call, for backends without a failurePolicy. */
  readonly consequence?: string
}

function whenCallsFail(webhook: Callee): string {
  if (webhook.consequence !== undefined) return webhook.consequence
  return webhook.failurePolicy.value === 'Ignore'
    ? 'With failurePolicy Ignore, requests skip the webhook.'
    : 'With failurePolicy Fail, every matching request is denied.'
}

function failing(webhook: Callee, id: FindingId, label: string, what: string): EntryFinding {
  const severity = webhook.failurePolicy.value === 'Ignore' ? 'medium' : 'high'
  const finding = entryFinding(id, label, `${what} ${whenCallsFail(webhook)}`, { severity })
  return { ...finding, failure: finding.title.replace(/^(Webhook|No) /, word => word.toLowerCase()) }
}

/** Checks the webhook's Service and endpoints. */
export function problemsOfPath(webhook: Callee, path: CallPath): readonly EntryFinding[] {
  if (webhook.client.type === 'neither') {
    return [failing(webhook, 'no-target', 'no Service or URL', 'clientConfig has neither service nor url.')]
  }
  return path.service === null ? [] : problemsOfService(webhook, path.service)
}

function problemsOfService(webhook: Callee, service: ServicePath): readonly EntryFinding[] {
  const name = `${service.ref.namespace}/${service.ref.name}`
  if (service.state === 'unreadable') {
    const detail = service.error?.message ?? ''
    return [
      unchecked(
        isNotInDump(service.error) ? 'not in snapshot' : 'Service unknown',
        'Cannot check that the Service exists',
        detail,
      ),
    ]
  }
  if (service.state === 'missing') {
    return [failing(webhook, 'service-missing', 'no Service', `Service ${name} does not exist.`)]
  }
  if (service.state === 'loading') return []
  const port =
    service.servicePort === null
      ? [
          failing(
            webhook,
            'service-port-missing',
            'port not found',
            `Service ${name} does not expose port ${service.port}${service.portGiven ? '' : ' (the default)'}.`,
          ),
        ]
      : []
  return [...port, ...problemsOfEndpoints(webhook, service, name)]
}

function problemsOfEndpoints(webhook: Callee, service: ServicePath, name: string): readonly EntryFinding[] {
  if (service.externalName !== '') return []
  if (service.slicesState === 'missing') {
    const what = `Service ${service.ref.name} has no EndpointSlice in namespace ${service.ref.namespace}.`
    return [failing(webhook, 'service-no-endpoints', 'no endpoints', what)]
  }
  if (service.slicesState !== 'exists' || service.ready > 0) return []
  if (service.total === 0 && service.pods.length > 0) {
    const failure = `targetPort ${service.servicePort?.target} of Service ${name} is not a port of its Pods`
    return [{ ...failing(webhook, 'service-not-ready', 'unknown targetPort', `${failure}.`), failure }]
  }
  const what =
    service.total === 0
      ? `Service ${name} has no endpoints.`
      : `Service ${name} has 0 of ${service.total} endpoints ready.`
  return [failing(webhook, 'service-not-ready', 'no ready endpoints', what)]
}

/**
 * @param now Milliseconds since the epoch.
 * @param canBeInjectedLater True for a manifest in a snapshot, whose bundle may be set in the cluster.
 */
export function problemsOfBundle(
  webhook: Callee,
  bundle: CertificateBundle | null,
  now: number,
  canBeFilled = false,
): readonly EntryFinding[] {
  const end = bundleEnd(bundle)
  const subject = commonName(bundle?.certificates.find(each => each.notAfter === end)?.subject ?? '')
  switch (bundleState(bundle, now)) {
    case 'valid':
      return []
    case 'missing':
      return missingBundle(webhook, canBeFilled)
    case 'undecodable':
      return [failing(webhook, 'ca-bundle-unreadable', 'CA invalid', undecodable(bundle))]
    case 'expired':
      return [
        failing(
          webhook,
          'ca-bundle-expired',
          'CA expired',
          `${subject} expired ${spanInWords(end, now)}. Certificates that it signed are no longer trusted.`,
        ),
      ]
    case 'notYetValid':
      return [
        failing(
          webhook,
          'ca-bundle-not-yet-valid',
          'CA not yet valid',
          `${subject} is not valid yet according to this computer’s clock.`,
        ),
      ]
    case 'notAuthority':
      return [
        entryFinding(
          'ca-bundle-no-authority',
          'not a CA',
          `${subject} is not a CA. The webhook is trusted only if it presents this exact certificate.`,
        ),
      ]
    case 'expiresWithinWeek':
    case 'expiresWithinMonth':
      return [expiring(webhook, subject, end, now)]
  }
}

function undecodable(bundle: CertificateBundle | null): string {
  switch (bundle?.failure) {
    case 'notBase64':
      return 'caBundle is not valid base64.'
    case 'notPem':
      return 'caBundle contains no PEM block.'
    default:
      return 'caBundle contains PEM blocks, but no certificate.'
  }
}

function expiring(webhook: Callee, subject: string, end: number, now: number): EntryFinding {
  const isSoon = end - now < 7 * 86_400_000
  return entryFinding(
    'ca-bundle-expires',
    `expires in ${spanInWords(end, now)}`,
    `${subject} expires in ${spanInWords(end, now)}. After that, calls to the webhook will fail. ${whenCallsFail(webhook)}`,
    { severity: isSoon && webhook.failurePolicy.value !== 'Ignore' ? 'high' : 'medium' },
  )
}

function missingBundle(webhook: Callee, canBeFilled: boolean): readonly EntryFinding[] {
  if (canBeFilled && webhook.client.type === 'service') {
    const detail =
      'The manifest has no caBundle. A controller may inject the CA bundle after the manifest is applied.'
    return [unchecked('CA not in snapshot', 'CA bundle is unknown', detail)]
  }
  // A URL can have a certificate from a public CA, but a Service name cannot.
  if (webhook.client.type !== 'service') return []
  const awaited =
    webhook.caInjector === '' ? '' : ` ${webhook.caInjector} has not injected the CA bundle yet.`
  const what = `caBundle is not set, and public CAs do not issue certificates for Service names.${awaited}`
  return [failing(webhook, 'ca-bundle-missing', 'no CA', what)]
}

/** Checks the webhook's rules, side effects and review versions. */
export function problemsOfDeclaration(webhook: Webhook): readonly EntryFinding[] {
  const problems: EntryFinding[] = []
  if (webhook.rules.length === 0) {
    problems.push(
      entryFinding('no-rules', 'no rules', 'The webhook has no rules. Some controllers add them at startup.'),
    )
  }
  if (webhook.sideEffects.value !== 'None' && webhook.sideEffects.value !== 'NoneOnDryRun') {
    const said = webhook.sideEffects.value === '' ? 'not set' : webhook.sideEffects.value
    problems.push(
      entryFinding(
        'blocks-dry-run',
        'blocks dry runs',
        `sideEffects is ${said}. The API server rejects every matching dry run regardless of failurePolicy.`,
      ),
    )
  }
  return [...problems, ...problemsOfVersions(webhook)]
}

/** @param reviewKind The kind that the API server sends. */
export function problemsOfVersions(webhook: Callee, reviews = 'AdmissionReview'): readonly EntryFinding[] {
  const versions = webhook.reviewVersions.value
  if (versions.includes('v1') || versions.includes('v1beta1')) return []
  const what = `The API server sends ${reviews} v1 or v1beta1, but the webhook accepts ${versions.join(', ') || 'no version'}.`
  return [
    {
      ...failing(webhook, 'review-versions', 'unsupported version', what),
      title: `No supported ${reviews} version`,
    },
  ]
}

/**
 * Detects a webhook that must admit its own Pods, and so cannot recover if none is ready.
 * @param getLabels Returns a namespace's labels, or null if they are unknown.
 */
export function selfBlocking(
  webhook: Webhook,
  path: CallPath,
  labelsOf: (namespace: string) => Labels | null,
): EntryFinding | null {
  const service = serviceOf(webhook)
  if (service === null || path.service === null || webhook.failurePolicy.value === 'Ignore') return null
  const pods = {
    operation: 'CREATE',
    group: '',
    version: 'v1',
    resource: 'pods',
    subresource: '',
    namespaced: true,
  }
  if (!actsOn(webhook, pods)) return null
  const labels = labelsOf(service.namespace)
  if (labels === null || selectorMatches(webhook.namespaceSelector, labels) !== true) return null
  if (
    !isEmptySelector(webhook.objectSelector) &&
    selectorMatches(webhook.objectSelector, path.service.podLabels) !== true
  ) {
    return null
  }
  const conditions = webhook.matchConditions.length > 0 ? ', unless a match condition excludes them' : ''
  const isDown =
    path.service.slicesState === 'missing' ||
    (path.service.slicesState === 'exists' && path.service.ready === 0)
  if (isDown && path.service.externalName === '') {
    return entryFinding(
      'webhook-deadlock',
      'webhook-deadlock',
      `The webhook matches Pods in its own namespace ${service.namespace} with failurePolicy Fail, and has no ready endpoints. Matching Pods, including its own, cannot be created${conditions}.`,
      { severity: 'high' },
    )
  }
  return entryFinding(
    'blocks-own-namespace',
    'deadlock risk',
    `The webhook matches Pods in its own namespace ${service.namespace} with failurePolicy Fail. If all its Pods stop, they cannot be recreated${conditions}.`,
  )
}

const writtenOut = 20

export function slowChainProblem(chain: SlowChain): EntryFinding {
  const summed = chain.webhooks.slice(0, writtenOut).map(each => each.timeoutSeconds.value)
  const sum = [...summed, ...(chain.webhooks.length > writtenOut ? ['…'] : [])].join(' + ')
  return entryFinding(
    'slow-chain',
    `up to ${chain.seconds} s`,
    `The API server calls ${chain.webhooks.length} webhooks in sequence to ${chain.request}. Their timeouts add up to ${chain.seconds} s (${sum}), but the request times out after ${requestLimitSeconds} s regardless of failurePolicy. Call order: ${namesInWords(
      chain.webhooks.map(each => each.name),
      6,
    )}.`,
    { title: `Requests can wait up to ${chain.seconds} s` },
  )
}
