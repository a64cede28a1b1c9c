import { type Fields, fieldsOf, isMapping, type KubeObject, listOf, stringOf } from '#shared/kube/index.ts'

/** Converts an older CRD or admission configuration to v1 like the API server. Null for other kinds. */
export function convertToV1(group: string, version: string, object: KubeObject): KubeObject | null {
  if (version === 'v1') return null
  if (group === 'apiextensions.k8s.io' && object.kind === 'CustomResourceDefinition')
    return convertCrd(object)
  if (group !== 'admissionregistration.k8s.io') return null
  const v1 = { ...object, apiVersion: 'admissionregistration.k8s.io/v1' }
  // Policies have the same fields in all their versions.
  if (/^(?:Validating|Mutating)AdmissionPolicy/.test(object.kind)) return v1
  if (!object.kind.endsWith('WebhookConfiguration')) return null
  return { ...v1, webhooks: listOf(object.webhooks).map(convertWebhook) }
}

/**
 * Applies the v1beta1 defaults, which differ from v1. Source:
 * kubernetes/pkg/apis/admissionregistration/v1beta1/defaults.go.
 */
function convertWebhook(webhook: unknown): unknown {
  if (!isMapping(webhook)) return webhook
  return {
    failurePolicy: 'Ignore',
    matchPolicy: 'Exact',
    sideEffects: 'Unknown',
    timeoutSeconds: 30,
    admissionReviewVersions: ['v1beta1'],
    ...withoutNull(webhook),
  }
}

/** Moves v1beta1's top-level schema, subresources and printer columns into each version. */
function convertCrd(object: KubeObject): KubeObject {
  const spec = fieldsOf(object.spec)
  const { version, versions, validation, subresources, additionalPrinterColumns, ...rest } = spec
  const allVersions =
    listOf(versions).length > 0 ? listOf(versions) : [{ name: version, served: true, storage: true }]
  return {
    ...object,
    apiVersion: 'apiextensions.k8s.io/v1',
    spec: {
      ...rest,
      scope: stringOf(rest.scope) || 'Namespaced',
      versions: allVersions.filter(isMapping).map(entry => ({
        subresources,
        ...withoutNull(entry),
        schema: entry.schema ?? validation,
        additionalPrinterColumns: listOf(entry.additionalPrinterColumns ?? additionalPrinterColumns)
          .filter(isMapping)
          .map(({ JSONPath, ...column }) => ({ jsonPath: JSONPath, ...column })),
      })),
    },
  }
}

function withoutNull(value: Fields): Fields {
  return Object.fromEntries(
    Object.entries(value).filter(([, field]) => field !== null && field !== undefined),
  )
}
