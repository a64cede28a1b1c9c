import { compareUtf8 } from '#shared/apiserver/go/index.ts'
import {
  type FieldManager,
  type Fields,
  fieldsOf,
  getFieldManagers,
  identityOf,
  isMapping,
  type KubeObject,
  listOf,
  numberOf,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'
import { type MatchCondition, readMatchConditions } from './conditions.ts'
import { type Rule, readRules } from './rules.ts'
import { type LabelSelector, readSelector } from './selectors.ts'
import { readNumberSetting, readStringSetting, type Setting } from './setting.ts'

export interface ServiceTarget {
  readonly namespace: string
  readonly name: string
  readonly port: Setting<number>
  readonly path: string
}

/** Where a webhook is called. The API server rejects the `both` and `neither` cases. */
type ClientConfig =
  | { readonly type: 'service'; readonly service: ServiceTarget }
  | { readonly type: 'url'; readonly url: string }
  | { readonly type: 'both'; readonly url: string; readonly service: ServiceTarget }
  | { readonly type: 'neither' }

export type WebhookPhase = 'mutating' | 'validating'

export const webhookKind = (phase: WebhookPhase): string =>
  phase === 'mutating' ? 'MutatingWebhookConfiguration' : 'ValidatingWebhookConfiguration'

/** One webhook of a configuration, with defaults applied. A `Setting` records whether it was explicit. */
export interface Webhook {
  readonly phase: WebhookPhase
  readonly configuration: string // The name of the webhook configuration.
  readonly apiVersion: string
  /** True if the object has no creationTimestamp, and so was never stored in a cluster. */
  readonly isManifest: boolean
  /** True if the configuration's webhooks changed after it was created. */
  readonly isEdited: boolean
  /** Position in the configuration's list. */
  readonly index: number
  readonly name: string
  readonly rules: readonly Rule[]
  readonly failurePolicy: Setting<string>
  readonly matchPolicy: Setting<string>
  readonly sideEffects: Setting<string>
  readonly timeoutSeconds: Setting<number>
  /** Mutating only: `Never` or `IfNeeded`. */
  readonly reinvocationPolicy: Setting<string> | null
  readonly reviewVersions: Setting<readonly string[]>
  readonly namespaceSelector: LabelSelector
  readonly objectSelector: LabelSelector
  readonly matchConditions: readonly MatchCondition[]
  readonly client: ClientConfig
  /** Base64 as in the object; empty when there is none. */
  readonly caBundle: string
  /** The CA injector that the annotations request, or empty. */
  readonly caInjector: string
  readonly managers: readonly FieldManager[]
}

interface Defaults {
  readonly failurePolicy: string
  readonly matchPolicy: string
  readonly timeoutSeconds: number
  readonly sideEffects: string
  readonly reviewVersions: readonly string[]
}

// Upstream: api/admissionregistration/{v1,v1beta1}/types.go. In v1, sideEffects and admissionReviewVersions
// are required and have no default.
const defaultsByVersion: Readonly<Record<'v1' | 'v1beta1', Defaults>> = {
  v1: {
    failurePolicy: 'Fail',
    matchPolicy: 'Equivalent',
    timeoutSeconds: 10,
    sideEffects: '',
    reviewVersions: [],
  },
  v1beta1: {
    failurePolicy: 'Ignore',
    matchPolicy: 'Exact',
    timeoutSeconds: 30,
    sideEffects: 'Unknown',
    reviewVersions: ['v1beta1'],
  },
}

/** Parses the webhooks of a mutating or validating webhook configuration, in list order. */
export function readWebhooks(object: KubeObject): readonly Webhook[] {
  const phase = object.kind === 'MutatingWebhookConfiguration' ? 'mutating' : 'validating'
  const defaults = defaultsByVersion[stringOf(object.apiVersion).endsWith('/v1beta1') ? 'v1beta1' : 'v1']
  const managers = getFieldManagers(object)
  const caInjector = findCaInjector(object)
  return listOf(object.webhooks).map((entry, index) => {
    const fields = fieldsOf(entry)
    const clientConfig = fieldsOf(fields.clientConfig)
    return {
      phase,
      configuration: identityOf(object).name,
      apiVersion: stringOf(object.apiVersion),
      isManifest: stringOf(fieldsOf(object.metadata).creationTimestamp) === '',
      isEdited: Number(fieldsOf(object.metadata).generation) > 1,
      index,
      name: stringOf(fields.name),
      rules: readRules(fields.rules),
      failurePolicy: readStringSetting(fields.failurePolicy, defaults.failurePolicy),
      matchPolicy: readStringSetting(fields.matchPolicy, defaults.matchPolicy),
      sideEffects: readStringSetting(fields.sideEffects, defaults.sideEffects),
      timeoutSeconds: readNumberSetting(fields.timeoutSeconds, defaults.timeoutSeconds),
      reinvocationPolicy: phase === 'mutating' ? readStringSetting(fields.reinvocationPolicy, 'Never') : null,
      reviewVersions: readReviewVersions(fields.admissionReviewVersions, defaults),
      namespaceSelector: readSelector(fields.namespaceSelector),
      objectSelector: readSelector(fields.objectSelector),
      matchConditions: readMatchConditions(fields.matchConditions),
      client: readClientConfig(clientConfig),
      caBundle: stringOf(clientConfig.caBundle).trim(),
      caInjector,
      managers,
    }
  })
}

function readReviewVersions(value: unknown, defaults: Defaults): Setting<readonly string[]> {
  const versions = stringsOf(value)
  return versions.length > 0
    ? { value: versions, isExplicit: true }
    : { value: defaults.reviewVersions, isExplicit: false }
}

/** Parses the clientConfig of an admission or conversion webhook. */
export function readClientConfig(config: Fields): ClientConfig {
  const url = stringOf(config.url)
  if (!isMapping(config.service)) return url === '' ? { type: 'neither' } : { type: 'url', url }
  const service = {
    namespace: stringOf(config.service.namespace),
    name: stringOf(config.service.name),
    port: readNumberSetting(numberOf(config.service.port), 443),
    path: stringOf(config.service.path),
  }
  return url === '' ? { type: 'service', service } : { type: 'both', url, service }
}

export function findCaInjector(object: KubeObject): string {
  const annotations = fieldsOf(fieldsOf(object.metadata).annotations)
  const keys = Object.keys(annotations)
  if (keys.some(key => key.startsWith('cert-manager.io/inject-'))) return 'cert-manager'
  return keys.includes('service.beta.openshift.io/inject-cabundle') ? 'OpenShift service CA' : ''
}

/** The Service a webhook is called through, or `null` for a URL. */
export function serviceOf(webhook: Pick<Webhook, 'client'>): ServiceTarget | null {
  return webhook.client.type === 'service' || webhook.client.type === 'both' ? webhook.client.service : null
}

/** Returns the URL that the API server calls. */
export function getWebhookUrl(webhook: Pick<Webhook, 'client'>): string {
  const { client } = webhook
  if (client.type === 'url' || client.type === 'both') return client.url
  if (client.type === 'neither') return ''
  const { service } = client
  const path = service.path === '' || service.path.startsWith('/') ? service.path : `/${service.path}`
  return `https://${service.name}.${service.namespace}.svc:${service.port.value}${path}`
}

/**
 * Sorts by configuration name in byte order, then by position in the configuration.
 * Mutating webhooks come first; they are called one after another, validating ones in parallel.
 */
export function sortByCallOrder(webhooks: readonly Webhook[]): readonly Webhook[] {
  return [...webhooks].sort(
    (a, b) =>
      (a.phase === b.phase ? 0 : a.phase === 'mutating' ? -1 : 1) ||
      compareUtf8(a.configuration, b.configuration) ||
      a.index - b.index,
  )
}

/** A webhook's fields without its timeout and CA bundle, which decide only whether a call succeeds. */
export function withoutConnectionSettings(webhook: unknown): Fields {
  const { timeoutSeconds: _timeout, clientConfig, ...fields } = fieldsOf(webhook)
  const { caBundle: _bundle, ...address } = fieldsOf(clientConfig)
  return { ...fields, clientConfig: address }
}
