import type { FindingObject } from '#shared/admission/findings/types.ts'
import { computeFingerprint } from '#shared/admission/health/health.ts'
import { getCallVerdict } from '#shared/admission/health/verdict.ts'
import {
  type Backend,
  checkBackendHealth,
  toBackend,
  toWebhookTarget,
} from '#shared/admission/inventory/backendHealth.ts'
import { resolveCallPath } from '#shared/admission/inventory/callPath.ts'
import { checkReviewVersions } from '#shared/admission/inventory/webhookFindings.ts'
import { readClientConfig } from '#shared/admission/model/webhooks.ts'
import {
  fieldsOf,
  getFieldManagers,
  identityOf,
  itemsOf,
  type KubeObject,
  listOf,
  type ObjectRef,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'
import { type CheckInput, type FindingDraft, serviceRef } from '../checkInput.ts'
import { toFindingDraft } from './entries.ts'

/** Checks conversion webhooks and aggregated APIs, which are called like admission webhooks. */
export function checkBackends(input: CheckInput): readonly FindingDraft[] {
  return [
    ...itemsOf(input.sources.crds).flatMap(object => checkConversionWebhook(input, object)),
    ...itemsOf(input.sources.apiServices).flatMap(object => checkApiService(input, object)),
  ].map(withBackendAdvice)
}

/** Replaces the default advice, which is about admission webhooks, with text for CRDs and APIServices. */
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

function checkConversionWebhook(input: CheckInput, object: KubeObject): readonly FindingDraft[] {
  const { name } = identityOf(object)
  const spec = fieldsOf(object.spec)
  const conversion = fieldsOf(spec.conversion)
  if (stringOf(conversion.strategy) !== 'Webhook') return []
  const webhook = fieldsOf(conversion.webhook)
  const clientConfig = fieldsOf(webhook.clientConfig)
  const versions = listOf(spec.versions).map(item => stringOf(fieldsOf(item).name))
  const backend = toBackend(object, clientConfig)
  const consequence = `${name} objects cannot be read or written when they need conversion between API versions (${versions.join(', ')}).`
  const reviewVersions = { value: stringsOf(webhook.conversionReviewVersions), isExplicit: true }
  const target = { ...toWebhookTarget(backend, consequence), reviewVersions }
  const crdRef: FindingObject = {
    kind: 'CustomResourceDefinition',
    ref: createRef('apiextensions.k8s.io', 'customresourcedefinitions', name),
    field: 'spec.conversion.webhook',
  }
  // A CRD with one version needs no conversion.
  if (versions.length < 2) return []
  const drafts = [
    ...checkConnection(input, backend, consequence, crdRef),
    ...checkReviewVersions(target, 'ConversionReview').flatMap(
      problem => toFindingDraft(problem, [crdRef]) ?? [],
    ),
  ]
  const { sources } = input
  const id = `conversion/${name}`
  const revision = computeFingerprint(
    clientConfig.caBundle,
    getFieldManagers(object),
    resolveCallPath(target, sources),
    sources,
  )
  const callEvidence = sources.calls?.getEvidence({ id, series: id, name: id, ...revision })
  const verdict = callEvidence && getCallVerdict(callEvidence, /* timeoutSeconds */ 30, sources.now)
  if (verdict?.status !== 'failing' || drafts.some(({ severity }) => severity === 'high')) return drafts
  const evidence = [`Conversion webhook of ${name}: ${verdict.reason}.`]
  return [...drafts, { id: 'webhook-failing', objects: [crdRef], evidence }]
}

function checkApiService(input: CheckInput, object: KubeObject): readonly FindingDraft[] {
  const { name } = identityOf(object)
  const spec = fieldsOf(object.spec)
  const service = fieldsOf(spec.service)
  // Without a Service, the API server serves the API locally.
  if (stringOf(service.name) === '') return []
  const consequence = `The resources of ${name} are unavailable, which also blocks namespace deletion.`
  const backend = toBackend(object, spec)
  const apiServiceRef: FindingObject = {
    kind: 'APIService',
    ref: createRef('apiregistration.k8s.io', 'apiservices', name),
  }
  const drafts = [
    ...checkConnection(input, backend, consequence, apiServiceRef),
    ...checkAvailability(object, apiServiceRef),
  ]
  if (!backend.skipTlsVerify) return drafts
  return drafts.concat({
    id: 'api-service-insecure',
    objects: [{ ...apiServiceRef, field: 'spec.insecureSkipTLSVerify' }],
    evidence: [`APIService ${name} has insecureSkipTLSVerify: true.`],
    change: { target: object, operations: [{ op: 'remove', path: '/spec/insecureSkipTLSVerify' }] },
  })
}

function checkConnection(
  { sources }: CheckInput,
  backend: Backend,
  consequence: string,
  object: FindingObject,
) {
  const { service } = resolveCallPath({ client: readClientConfig(backend.clientConfig) }, sources)
  const objects = service === null ? [object] : [object, serviceRef(service.ref)]
  const { problems } = checkBackendHealth(backend, sources, consequence)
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
