/** The hops of a webhook call, with the one that is broken. */
import type { Tone } from '#renderer/components/ui/index.ts'
import type { ServicePath } from '#shared/admission/inventory/callPath.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { commonName } from '#shared/admission/model/certificates.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { isWorkloadKind } from '#shared/policy/audit/owners.ts'
import { capitalize, pluralize } from '#shared/text/index.ts'
import type { Assessment } from './assessWebhook.ts'

export interface Hop {
  readonly caption: string
  readonly title: string
  readonly ref?: ObjectRef | null | undefined
  /** Absent if the hop's configuration is in order, but no call has proved that it works. */
  readonly tone?: Tone | undefined
  readonly status: string
}

export interface Connection {
  readonly hops: readonly Hop[]
  /** The index of the hop that calls fail to reach or pass. Null unless the webhook is failing. */
  readonly brokenIndex: number | null
}

export function getConnection(assessment: Assessment, cause: ClusterProblem | undefined): Connection {
  const { entry, health } = assessment
  const { service, address, serverName } = entry.path
  const backend: readonly Hop[] =
    service === null
      ? [
          {
            caption: 'URL',
            title: serverName || 'Not set',
            ...(address === ''
              ? { tone: 'bad', status: 'No Service or URL' }
              : { status: 'Outside the cluster' }),
          },
        ]
      : [getServiceHop(service), ...getPodHops(service, cause)]
  const isWorking = health?.status === 'working' || health?.status === 'slow'
  const links = [getCaHop(assessment), ...backend].map(hop =>
    hop.tone === 'good' && !isWorking ? { ...hop, tone: undefined } : hop,
  )
  const hops = [getServerHop(assessment), ...links]
  if (health?.status !== 'failing') return { hops, brokenIndex: null }
  const index = links.findIndex(({ tone }) => tone === 'bad')
  // Calls reach a Service without endpoints, and fail after it.
  const isLastLink = index < 0 || (index > 0 && service?.servicePort != null && service.total === 0)
  return { hops, brokenIndex: isLastLink ? hops.length - 1 : index + 1 }
}

function getServerHop({ entry, health, latency, tone, state, label }: Assessment): Hop {
  const { calls = 0, failed = 0 } = health?.counts ?? {}
  const hop = { caption: 'API server calls', title: entry.webhook.name }
  const total = pluralize(Math.max(calls, failed), 'call')
  const isFailing = health?.status === 'failing'
  if (failed > 0)
    return {
      ...hop,
      tone: isFailing ? 'bad' : 'unknown',
      status: `${failed.toLocaleString('en')} of ${total} failed`,
    }
  if (calls === 0)
    return {
      ...hop,
      tone: state === 'working' ? tone : undefined,
      status: state === 'working' ? label : 'No calls observed',
    }
  if (isFailing) return { ...hop, status: `${total} before the failure` }
  const statusTone = health?.status === 'working' ? 'good' : health?.status === 'slow' ? 'warning' : 'unknown'
  return { ...hop, tone: statusTone, status: latency ? `${total}, ${latency.text} each` : total }
}

/** Go's TLS errors all mention the certificate. */
const tlsErrorPattern = /\bcertificate\b/

function getCaHop({ entry: { bundle, bundleState, certificate, webhook }, health }: Assessment): Hop {
  const hop = { caption: 'CA bundle', title: getCaName({ bundle, webhook }) }
  const isValid = ['valid', 'expiresWithinMonth', 'expiresWithinWeek'].includes(bundleState)
  const isFailing = health?.status === 'failing'
  if (isFailing && (isValid || bundle === null) && tlsErrorPattern.test(health.reason))
    return { ...hop, tone: 'bad', status: 'Serving certificate rejected' }
  if (isValid)
    return { ...hop, tone: bundleState === 'valid' ? 'good' : 'warning', status: `${certificate.label} left` }
  // With failurePolicy Ignore, the badge is only a warning.
  const isBroken = isFailing && certificate.tone !== 'unknown' && bundleState !== 'notCa'
  return { ...hop, tone: isBroken ? 'bad' : certificate.tone, status: capitalize(certificate.label) }
}

function getCaName({ bundle, webhook }: Pick<WebhookEntry, 'bundle' | 'webhook'>): string {
  const [first, ...others] = bundle?.certificates ?? []
  if (first === undefined) return webhook.caBundle === '' ? 'None' : 'Cannot be decoded'
  return others.length > 0 ? `${commonName(first.subject)} +${others.length}` : commonName(first.subject)
}

function getServiceHop(service: ServicePath): Hop {
  const { ref, state, port, servicePort, externalName, slicesState, total, error } = service
  const hop = {
    caption: 'Service',
    title: `${ref.namespace}/${ref.name}`,
    ref: state === 'exists' ? ref : null,
  }
  if (state === 'loading') return { ...hop, status: 'Loading…' }
  if (state === 'unreadable')
    return { ...hop, tone: 'unknown', status: isNotInSnapshot(error) ? 'Not in snapshot' : 'Unknown' }
  if (state === 'missing') return { ...hop, tone: 'bad', status: 'Does not exist' }
  if (externalName !== '') return { ...hop, status: `ExternalName ${externalName}` }
  if (servicePort === null) return { ...hop, tone: 'bad', status: `No port ${port}` }
  const status = `Port ${port} → ${servicePort.target}`
  if (slicesState === 'loading' || slicesState === 'unreadable') return { ...hop, status }
  return total === 0 ? { ...hop, tone: 'bad', status: 'No endpoints' } : { ...hop, tone: 'good', status }
}

function getPodHops(service: ServicePath, cause: ClusterProblem | undefined): readonly Hop[] {
  const { state, externalName, slicesState, pods, ready, total } = service
  if (state !== 'exists' || externalName !== '') return []
  const workload = cause?.chain.find(({ kind }) => isWorkloadKind(kind))
  const pod = pods.find(({ isReady }) => !isReady) ?? pods[0]
  const others = pods.length > 1 ? ` +${pods.length - 1}` : ''
  const hop = workload
    ? { caption: workload.kind, title: workload.name, ref: workload.ref }
    : { caption: 'Pods', title: pod ? `${pod.ref.name}${others}` : '–', ref: pod?.ref }
  if (slicesState === 'loading') return [{ ...hop, status: 'Loading…' }]
  if (slicesState === 'unreadable') return [{ ...hop, tone: 'unknown', status: 'Unknown' }]
  if (total === 0) return [{ ...hop, status: 'None behind the Service' }]
  return [
    {
      ...hop,
      tone: ready === 0 ? 'bad' : ready < total ? 'warning' : 'good',
      status: `${ready} of ${total} ready`,
    },
  ]
}
