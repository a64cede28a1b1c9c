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
import { type Draft, type Scene, serviceObject } from '../scene.ts'
import { withObjects } from './entries.ts'

/** Checks conversion webhooks and aggregated APIs, which are called like admission webhooks. */
export function backends(scene: Scene): readonly Draft[] {
  return [
    ...itemsOf(scene.sources.definitions).flatMap(object => conversion(scene, object)),
    ...itemsOf(scene.sources.apiServices).flatMap(object => aggregated(scene, object)),
  ].map(withBackendAdvice)
}

/** The usual advice is about failurePolicy and webhook configurations, which these objects do not have. */
function withBackendAdvice(draft: Draft): Draft {
  if (!/^(service-|webhook-)/.test(draft.id)) return draft
  return draft.objects[0]?.kind === 'APIService'
    ? {
        ...draft,
        why: 'Requests to this API fail, and namespaces cannot be deleted.',
        fix: 'Restore the Service and its Pods, or correct `spec.service`. If the component was uninstalled, delete the APIService.',
      }
    : {
        ...draft,
        why: 'Requests that need another version of an object fail.',
        fix: 'Restore the Service and its Pods, or correct `spec.conversion.webhook.clientConfig`.',
      }
}

function refOf(group: string, resource: string, name: string): ObjectRef {
  return { resource: { group, version: 'v1', resource }, namespace: '', name }
}

function calleeOf(
  fields: Fields,
  over: Pick<WebhookTarget, 'reviewVersions' | 'consequence'>,
  object: KubeObject,
): WebhookTarget {
  const annotations = Object.keys(fieldsOf(fieldsOf(object.metadata).annotations))
  const isInjected = annotations.some(key => key.startsWith('cert-manager.io/inject-'))
  return {
    client: readClient(fields),
    caInjector: isInjected ? 'cert-manager' : '',
    failurePolicy: { value: 'Fail', isExplicit: true },
    ...over,
  }
}

function conversion(scene: Scene, object: KubeObject): readonly Draft[] {
  const { name } = identityOf(object)
  const spec = fieldsOf(object.spec)
  const settings = fieldsOf(spec.conversion)
  if (stringOf(settings.strategy) !== 'Webhook') return []
  const webhook = fieldsOf(settings.webhook)
  const client = fieldsOf(webhook.clientConfig)
  const versions = listOf(spec.versions).map(each => stringOf(fieldsOf(each).name))
  const callee = calleeOf(
    client,
    {
      reviewVersions: { value: stringsOf(webhook.conversionReviewVersions), isExplicit: true },
      consequence: `${name} objects cannot be read or written when they need conversion between API versions (${versions.join(', ')}).`,
    },
    object,
  )
  const crd: FindingObject = {
    kind: 'CustomResourceDefinition',
    ref: refOf('apiextensions.k8s.io', 'customresourcedefinitions', name),
    field: 'spec.conversion.webhook',
  }
  // A CRD with one version needs no conversion.
  if (versions.length < 2) return []
  const found = [
    ...called(scene, callee, stringOf(client.caBundle), crd, object),
    ...checkReviewVersions(callee, 'ConversionReview').flatMap(problem => withObjects(problem, [crd]) ?? []),
  ]
  const { sources } = scene
  const id = `conversion/${name}`
  const revision = computeRevision(
    client.caBundle,
    getWriters(object),
    resolveCallPath(callee, sources),
    sources,
  )
  const calls = sources.calls?.getEvidence({ id, series: id, name: id, ...revision })
  const verdict = calls && getCallVerdict(calls, 30, sources.now)
  if (verdict?.status !== 'failing' || found.some(({ severity }) => severity === 'high')) return found
  const evidence = [`Conversion webhook of ${name}: ${verdict.reason}.`]
  return [...found, { id: 'webhook-failing', objects: [crd], evidence }]
}

function aggregated(scene: Scene, object: KubeObject): readonly Draft[] {
  const { name } = identityOf(object)
  const spec = fieldsOf(object.spec)
  const service = fieldsOf(spec.service)
  // Without a Service, the API server serves the API locally.
  if (stringOf(service.name) === '') return []
  const consequence = `The resources of ${name} are unavailable, which also blocks namespace deletion.`
  const callee = calleeOf(spec, { reviewVersions: { value: ['v1'], isExplicit: true }, consequence }, object)
  const own: FindingObject = {
    kind: 'APIService',
    ref: refOf('apiregistration.k8s.io', 'apiservices', name),
  }
  const isInsecure = spec.insecureSkipTLSVerify === true
  // No CA bundle is needed if TLS verification is skipped.
  const bundle = isInsecure ? null : stringOf(spec.caBundle)
  return [
    ...called(scene, callee, bundle, own, object),
    ...unavailable(object, own),
    ...(isInsecure
      ? [
          {
            id: 'api-service-insecure',
            objects: [{ ...own, field: 'spec.insecureSkipTLSVerify' }],
            evidence: [`APIService ${name} has insecureSkipTLSVerify: true.`],
            change: {
              of: object,
              operations: [{ op: 'remove', path: pointer('spec', 'insecureSkipTLSVerify') }],
            },
          } as const,
        ]
      : []),
  ]
}

function called(
  scene: Scene,
  callee: WebhookTarget,
  caBundle: string | null,
  object: FindingObject,
  content: KubeObject,
): readonly Draft[] {
  const { sources } = scene
  const path = resolveCallPath(callee, sources)
  const isManifest = stringOf(fieldsOf(content.metadata).creationTimestamp) === ''
  const canBeFilled = sources.served.isPartial === true && isManifest
  const bundle = caBundle === null || caBundle === '' ? null : sources.decode(caBundle)
  const problems = [
    ...checkCallPath(callee, path),
    ...(caBundle === null ? [] : checkCaBundle(callee, bundle, sources.now, canBeFilled)),
  ]
  const objects = path.service === null ? [object] : [object, serviceObject(path.service.ref)]
  return problems.flatMap(problem => withObjects(problem, objects) ?? [])
}

function unavailable(object: KubeObject, own: FindingObject): readonly Draft[] {
  const condition = listOf(fieldsOf(object.status).conditions)
    .map(fieldsOf)
    .find(each => each.type === 'Available')
  if (condition?.status !== 'False') return []
  const said = [stringOf(condition.reason), stringOf(condition.message)]
    .filter(each => each !== '')
    .join(': ')
  return [
    {
      id: 'api-service-unavailable',
      objects: [own],
      evidence: [`APIService ${own.ref.name} is not available${said === '' ? '.' : `: ${said}`}`],
    },
  ]
}
