import type { Tone } from '#renderer/components/ui/index.ts'
import type { ClusterCertificate, WebhookInventory } from '#shared/ipc/index.ts'

const dayMs = 86_400_000

/** Returns the latest-expiring certificate of each webhook CA bundle, deduplicated per configuration. */
export function getWebhookCaCertificates(webhooks: WebhookInventory | null): readonly ClusterCertificate[] {
  const certificates = new Map<string, ClusterCertificate>()
  for (const { ref, bundle } of webhooks?.webhooks ?? []) {
    const [latest] = [...(bundle?.certificates ?? [])].sort((a, b) => b.notAfter - a.notAfter)
    if (latest === undefined) continue
    const { subject, issuer, notBefore, notAfter, fingerprint } = latest
    const key = `${ref.resource.resource} ${ref.name} ${fingerprint}`
    certificates.set(key, {
      location: 'ca',
      ref,
      name: ref.name,
      subject,
      issuer,
      notBefore,
      notAfter,
    })
  }
  return [...certificates.values()]
}

export function getExpiryTone({ notBefore, notAfter }: ClusterCertificate, now: number): Tone {
  if (notAfter <= now || notBefore > now || notAfter < now + 7 * dayMs) return 'bad'
  return notAfter < now + 30 * dayMs ? 'warning' : 'good'
}

export function getCertificateLabel({ location, ref }: Pick<ClusterCertificate, 'location' | 'ref'>): string {
  const labels = {
    server: 'API server',
    client: 'client',
    ca: 'validating webhook CA',
    apiService: 'APIService CA',
    conversion: 'conversion webhook CA',
    tlsSecret: 'TLS Secret',
  } as const
  const isMutating = location === 'ca' && ref?.resource.resource.startsWith('mutating') === true
  return isMutating ? 'mutating webhook CA' : labels[location]
}
