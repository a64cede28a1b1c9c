import type { Meaning } from '#renderer/components/ui/index.ts'
import type { CertificatePlace, WebhookInventory } from '#shared/ipc/index.ts'

const day = 86_400_000

/** Returns the latest-expiring certificate of each webhook CA bundle, deduplicated per configuration. */
export function authorityCertificates(webhooks: WebhookInventory | null): readonly CertificatePlace[] {
  const found = new Map<string, CertificatePlace>()
  for (const { ref, bundle } of webhooks?.webhooks ?? []) {
    const [longest] = [...(bundle?.certificates ?? [])].sort((a, b) => b.notAfter - a.notAfter)
    if (longest === undefined) continue
    const { subject, issuer, notBefore, notAfter, fingerprint } = longest
    const key = `${ref.resource.resource} ${ref.name} ${fingerprint}`
    found.set(key, { place: 'authority', ref, name: ref.name, subject, issuer, notBefore, notAfter })
  }
  return [...found.values()]
}

export function meaningOf({ notBefore, notAfter }: CertificatePlace, now: number): Meaning {
  if (notAfter <= now || notBefore > now || notAfter < now + 7 * day) return 'bad'
  return notAfter < now + 30 * day ? 'warning' : 'good'
}

export function placeWords({ place, ref }: Pick<CertificatePlace, 'place' | 'ref'>): string {
  const words = {
    server: 'API server',
    client: 'client',
    authority: 'validating webhook CA',
    apiService: 'APIService CA',
    conversion: 'conversion webhook CA',
    tlsSecret: 'TLS Secret',
  } as const
  const isMutating = place === 'authority' && ref?.resource.resource.startsWith('mutating') === true
  return isMutating ? 'mutating webhook CA' : words[place]
}
