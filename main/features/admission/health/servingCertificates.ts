import type { X509Certificate } from 'node:crypto'
import { checkServingCertificate } from '#shared/admission/health/servingCertificate.ts'
import type { ServingCertificate } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { webhookKind } from '#shared/admission/model/webhooks.ts'
import { isAppError } from '#shared/errors/index.ts'
import { type KubeObject, listAt, type ObjectRef, textAt } from '#shared/kube/index.ts'
import type { CheckInput } from '#shared/policy/findings/checkInput.ts'
import { describeCertificate, isTrusted, readPem } from '../bundle.ts'
import { CertificateLookup, unknownResult, type WebhookService } from './certificateLookup.ts'

const maxSecretsPerService = 6

const coreV1 = { group: '', version: 'v1' }

/** A Secret that may contain the serving certificate. Only its certificates are retained. */
interface Candidate {
  readonly ref: ObjectRef
  readonly foundBy: string
  readonly chain: readonly X509Certificate[]
}

interface CacheEntry {
  readonly candidates: readonly Candidate[]
  /** Why no candidates were found. Empty if there are candidates. */
  readonly reason: string
}

/**
 * Reads webhook serving certificates from the Secrets that their Pods mount or that cert-manager's
 * `inject-ca-from` annotation references. See `CertificateProber` for live handshakes.
 */
export class ServingCertificates extends CertificateLookup<CacheEntry> {
  protected readonly maxConcurrency = Number.POSITIVE_INFINITY
  protected readonly reasons = {
    pending: 'Looking for the webhook’s serving certificate…',
    url: 'The webhook uses a URL, so its certificate cannot be read from the cluster.',
  }
  protected readonly evaluate = selectCertificate

  protected keyOf({ ref }: WebhookService): string {
    return `${ref.namespace}/${ref.name}`
  }

  protected async load(entry: WebhookEntry, input: CheckInput): Promise<CacheEntry> {
    const configuration = input.getObject(webhookKind(entry.webhook.phase), entry.webhook.configuration)
    const errorMessages: string[] = []
    const candidates: Candidate[] = []
    for (const { ref, foundBy } of await this.#findSecrets(entry, configuration, errorMessages)) {
      const secret = await this.#tryGetObject(ref, errorMessages)
      const encodedPem = secret === null ? '' : textAt(secret, 'data', 'tls.crt')
      const chain = readPem(Buffer.from(encodedPem, 'base64').toString('latin1'))
      if (chain.length > 0) candidates.push({ ref, foundBy, chain })
    }
    const reason =
      errorMessages[0] ??
      'The webhook’s Pods do not mount a Secret that contains a certificate. The webhook may generate its certificate or load it from another source.'
    return { candidates, reason: candidates.length > 0 ? '' : reason }
  }

  async #findSecrets(
    entry: WebhookEntry,
    configuration: KubeObject | null,
    errorMessages: string[],
  ): Promise<readonly { readonly ref: ObjectRef; readonly foundBy: string }[]> {
    const secrets = new Map<string, { ref: ObjectRef; foundBy: string }>()
    const add = (namespace: string, name: string, foundBy: string): void => {
      if (name === '' || secrets.size >= maxSecretsPerService) return
      const ref = { resource: { ...coreV1, resource: 'secrets' }, namespace, name }
      if (!secrets.has(`${namespace}/${name}`)) secrets.set(`${namespace}/${name}`, { ref, foundBy })
    }
    const [pod] = entry.path.service?.pods ?? []
    const podObject = pod === undefined ? null : await this.#tryGetObject(pod.ref, errorMessages)
    for (const volume of listAt(podObject, 'spec', 'volumes')) {
      const names = [textAt(volume, 'secret', 'secretName')]
      for (const source of listAt(volume, 'projected', 'sources'))
        names.push(textAt(source, 'secret', 'name'))
      for (const name of names) add(pod?.ref.namespace ?? '', name, `Mounted by Pod ${pod?.ref.name}.`)
    }
    const source = textAt(configuration, 'metadata', 'annotations', 'cert-manager.io/inject-ca-from')
    const [namespace = '', name = ''] = source.split('/')
    const resource = name === '' ? null : this.api.findKind('cert-manager.io', 'Certificate')
    const certificate = resource && (await this.#tryGetObject({ resource, namespace, name }, errorMessages))
    add(namespace, textAt(certificate, 'spec', 'secretName'), `Managed by cert-manager Certificate ${name}.`)
    return [...secrets.values()]
  }

  async #tryGetObject(ref: ObjectRef, errorMessages: string[]): Promise<KubeObject | null> {
    try {
      return await this.api.get(ref, this.signal)
    } catch (error) {
      if (!isAppError(error)) throw error
      errorMessages.push(error.body.message)
      return null
    }
  }
}

/** Picks a certificate that matches the server name or is trusted by the CA bundle, preferably both. */
function selectCertificate({ candidates, reason }: CacheEntry, entry: WebhookEntry): ServingCertificate {
  const bundle = readPem(Buffer.from(entry.webhook.caBundle, 'base64').toString('latin1'))
  const evaluated = candidates.flatMap(({ ref, foundBy, chain }) => {
    const [leaf] = chain
    if (leaf === undefined) return []
    const certificate = describeCertificate(leaf)
    // Pods sometimes mount the CA certificate as well.
    if (certificate.isCertificateAuthority && certificate.names.length === 0) return []
    const isChainTrusted = bundle.length === 0 || isTrusted(chain, bundle)
    const errors = checkServingCertificate(certificate, entry.path.serverName, isChainTrusted)
    return [{ certificate, errors, foundBy, source: { kind: 'Secret', ref } }]
  })
  const best =
    evaluated.find(({ errors }) => errors.length === 0) ?? evaluated.find(({ errors }) => errors.length === 1)
  if (best !== undefined) return { state: 'known', ...best }
  const [mismatched] = evaluated
  if (mismatched === undefined) return unknownResult(reason)
  return unknownResult(
    `Secret ${mismatched.source.ref.name} contains a certificate for ${mismatched.certificate.names.slice(0, 3).join(', ') || 'no DNS names'}, but the webhook may not be using it.`,
  )
}
