import type { FindingObject } from '#shared/admission/findings/types.ts'
import { computeRevision } from '#shared/admission/health/health.ts'
import { getCallVerdict } from '#shared/admission/health/verdict.ts'
import { resolveCallPath } from '#shared/admission/inventory/callPath.ts'
import {
  checkCaBundle,
  checkCallPath,
  checkReviewVersions,
  type WebhookTarget,
} from '#shared/admission/inventory/webhookFindings.ts'
import { readClient } from '#shared/admission/model/webhooks.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import {
  type Fields,
  fieldsOf,
  getWriters,
  identityOf,
  itemsOf,
  listOf,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'
import { pointer } from '../change.ts'
import { type CheckInput, type FindingDraft, serviceObject } from '../checkInput.ts'
import { toFindingDraft } from './entries.ts'

/** Checks conversion webhooks and aggregated APIs, which are called like admission webhooks. */
export function checkBackends(input: CheckInput): readonly FindingDraft[] {
  return [
    ...itemsOf(input.sources.crds).flatMap(object => checkConversionWebhook(input, object)),
    ...itemsOf(input.sources.apiServices).flatMap(object => checkApiService(input, object)),
  ].map(withBackendAdvice)
}

/** The usual advice is about failurePolicy and webhook configurations, which these objects do not have. */
function withBackendAdvice(draft: FindingDraft): FindingDraft {
  if (!/^(service-|webhook-)/.test(draft.id)) return draft
  return draft.objects[0]?.kind === 'APIService'
    ? {
        ...draft,
        impact: 'Requests to this API fail, and namespaces cannot be deleted.',
        fix: 'Restore the Service and its Pods, or correct `spec.service`. If the component was uninstalled, delete the APIService.',
      }
    : {
        ...draft,
        impact: 'Requests that need another version of an object fail.',
        fix: 'Restore the Service and its Pods, or correct `spec.conversion.webhook.clientConfig`.',
      }
}

function createRef(group: string, resource: string, name: string): ObjectRef {
  return { resource: { group, version: 'v1', resource }, namespace: '', name }
}

function toWebhookTarget(
  fields: Fields,
  overrides: Pick<WebhookTarget, 'reviewVersions' | 'consequence'>,
  object: KubeObject,
): WebhookTarget {
  const annotations = Object.keys(fieldsOf(fieldsOf(object.metadata).annotations))
  const isInjected = annotations.some(key => key.startsWith('cert-manager.io/inject-'))
  return {
    client: readClient(fields),
    caInjector: isInjected ? 'cert-manager' : '',
    failurePolicy: { value: 'Fail', isExplicit: true },
    ...overrides,
  }
}

function checkConversionWebhook(input: CheckInput, object: KubeObject): readonly FindingDraft[] {
  const { name } = identityOf(object)
  const spec = fieldsOf(object.spec)
  const settings = fieldsOf(spec.conversion)
  if (stringOf(settings.strategy) !== 'Webhook') return []
  const webhook = fieldsOf(settings.webhook)
  const client = fieldsOf(webhook.clientConfig)
  const versions = listOf(spec.versions).map(item => stringOf(fieldsOf(item).name))
  const target = toWebhookTarget(
    client,
    {
      reviewVersions: { value: stringsOf(webhook.conversionReviewVersions), isExplicit: true },
      consequence: `${name} objects cannot be read or written when they need conversion between API versions (${versions.join(', ')}).`,
    },
    object,
  )
  const crd: FindingObject = {
    kind: 'CustomResourceDefinition',
    ref: createRef('apiextensions.k8s.io', 'customresourcedefinitions', name),
    field: 'spec.conversion.webhook',
  }
  // A CRD with one version needs no conversion.
  if (versions.length < 2) return []
  const drafts = [
    ...checkConnection(input, target, stringOf(client.caBundle), crd, object),
    ...checkReviewVersions(target, 'ConversionReview').flatMap(
      problem => toFindingDraft(problem, [crd]) ?? [],
    ),
  ]
  const { sources } = input
  const id = `conversion/${name}`
  const revision = computeRevision(
    client.caBundle,
    getWriters(object),
    resolveCallPath(target, sources),
    sources,
  )
  const calls = sources.calls?.getEvidence({ id, series: id, name: id, ...revision })
  const verdict = calls && getCallVerdict(calls, 30, sources.now)
  if (verdict?.status !== 'failing' || drafts.some(({ severity }) => severity === 'high')) return drafts
  const evidence = [`Conversion webhook of ${name}: ${verdict.reason}.`]
  return [...drafts, { id: 'webhook-failing', objects: [crd], evidence }]
}

function checkApiService(input: CheckInput, object: KubeObject): readonly FindingDraft[] {
  const { name } = identityOf(object)
  const spec = fieldsOf(object.spec)
  const service = fieldsOf(spec.service)
  // Without a Service, the API server serves the API locally.
  if (stringOf(service.name) === '') return []
  const consequence = `The resources of ${name} are unavailable, which also blocks namespace deletion.`
  const target = toWebhookTarget(
    spec,
    { reviewVersions: { value: ['v1'], isExplicit: true }, consequence },
    object,
  )
  const apiServiceRef: FindingObject = {
    kind: 'APIService',
    ref: createRef('apiregistration.k8s.io', 'apiservices', name),
  }
  const isInsecure = spec.insecureSkipTLSVerify === true
  // No CA bundle is needed if TLS verification is skipped.
  const bundle = isInsecure ? null : stringOf(spec.caBundle)
  return [
    ...checkConnection(input, target, bundle, apiServiceRef, object),
    ...checkAvailability(object, apiServiceRef),
    ...(isInsecure
      ? [
          {
            id: 'api-service-insecure',
            objects: [{ ...apiServiceRef, field: 'spec.insecureSkipTLSVerify' }],
            evidence: [`APIService ${name} has insecureSkipTLSVerify: true.`],
            change: {
              target: object,
              operations: [{ op: 'remove', path: pointer('spec', 'insecureSkipTLSVerify') }],
            },
          } as const,
        ]
      : []),
  ]
}

function checkConnection(
  input: CheckInput,
  target: WebhookTarget,
  caBundle: string | null,
  object: FindingObject,
  content: KubeObject,
): readonly FindingDraft[] {
  const { sources } = input
  const path = resolveCallPath(target, sources)
  const isManifest = stringOf(fieldsOf(content.metadata).creationTimestamp) === ''
  const canBeInjectedLater = sources.served.isPartial === true && isManifest
  const bundle = caBundle === null || caBundle === '' ? null : sources.decode(caBundle)
  const problems = [
    ...checkCallPath(target, path),
    ...(caBundle === null ? [] : checkCaBundle(target, bundle, sources.now, canBeInjectedLater)),
  ]
  const objects = path.service === null ? [object] : [object, serviceObject(path.service.ref)]
  return problems.flatMap(problem => toFindingDraft(problem, objects) ?? [])
}

function checkAvailability(object: KubeObject, apiServiceRef: FindingObject): readonly FindingDraft[] {
  const condition = listOf(fieldsOf(object.status).conditions)
    .map(fieldsOf)
    .find(item => item.type === 'Available')
  if (condition?.status !== 'False') return []
  const detail = [stringOf(condition.reason), stringOf(condition.message)]
    .filter(item => item !== '')
    .join(': ')
  return [
    {
      id: 'api-service-unavailable',
      objects: [apiServiceRef],
      evidence: [
        `APIService ${apiServiceRef.ref.name} is not available${detail === '' ? '.' : `: ${detail}`}`,
      ],
    },
  ]
}
