/** Reduces policies, bindings, exceptions and webhook configurations to the fields that have an effect. */
import { documentationKeywords, normalizeSchema } from '#shared/apiserver/crd/change/normalize.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isMapping,
  type KubeObject,
  listAt,
  maxJsonDepth,
  textAt,
} from '#shared/kube/index.ts'
import { toSet } from './part.ts'

/** Lists that are compared as sets. Mutations run in order, and `callOrder.ts` compares the order of webhooks. */
const unorderedLists: ReadonlySet<string> = new Set([
  ...['webhooks', 'rules', 'resourceRules', 'excludeResourceRules', 'operations', 'apiGroups', 'apiVersions'],
  ...['resources', 'resourceNames', 'matchExpressions', 'values', 'matchConditions', 'variables'],
  ...['validations', 'auditAnnotations', 'validationActions', 'admissionReviewVersions', 'kinds', 'names'],
  ...['namespaces', 'excludedNamespaces', 'any', 'all', 'subjects', 'roles', 'clusterRoles', 'exceptions'],
  ...['ruleNames', 'policyRefs', 'match', 'processes', 'syncOnly', 'applyTo', 'groups', 'versions'],
  ...['scopedEnforcementActions', 'enforcementPoints', 'gvks'],
])

/** Fields with content that the policy's author defines, in which any detail can matter. */
const opaqueFields: ReadonlySet<string> = new Set([
  ...['parameters', 'pattern', 'anyPattern', 'patchStrategicMerge', 'data', 'value', 'default', 'key'],
  ...['matchLabels', 'annotations', 'variable', 'foreach', 'mutateExisting'],
])

/** Defaults of the admission API, and of the CRDs of Kyverno and Gatekeeper. */
const defaults: ReadonlyMap<string, unknown> = new Map(
  Object.entries({
    failurePolicy: 'Fail',
    matchPolicy: 'Equivalent',
    reinvocationPolicy: 'Never',
    timeoutSeconds: 10,
    port: 443,
    scope: '*',
    enforcementAction: 'deny',
    validationFailureAction: 'Audit',
    admission: true,
    background: true,
    emitWarning: false,
    skipBackgroundRequests: true,
    allowExistingViolations: true,
  }),
)

/** Fields for which an empty object is the same as no value. An empty `selector` of a paramRef is not. */
const omittedWhenEmpty = /^(namespaceSelector|objectSelector|matchLabels|matchResources|match|parameters)$/

const autogenAnnotation = 'pod-policies.kyverno.io/autogen-controllers'

export function normalizeAdmissionObject(object: KubeObject): Fields {
  const autogen = textAt(object, 'metadata', 'annotations', autogenAnnotation)
  return {
    ...normalizeFields({ spec: object.spec, webhooks: object.webhooks }, 0),
    ...(autogen && { metadata: { annotations: { [autogenAnnotation]: autogen } } }),
  }
}

function normalizeFields(fields: Fields, depth: number): Fields {
  const entries = Object.entries(fields).flatMap(([key, original]) => {
    if (key === 'caBundle' || original === null || original === undefined || original === '') return []
    if (defaults.get(key) === original) return []
    const value = normalizeField(fields, key, depth)
    const isEmpty = Array.isArray(value)
      ? value.length === 0 && !opaqueFields.has(key)
      : omittedWhenEmpty.test(key) && isMapping(value) && Object.keys(value).length === 0
    return isEmpty ? [] : [[key, value]]
  })
  return Object.fromEntries(entries)
}

function normalizeField(parent: Fields, key: string, depth: number): unknown {
  const value = parent[key]
  if (opaqueFields.has(key) || depth > maxJsonDepth) return value
  if (key === 'openAPIV3Schema') return normalizeSchema(value, documentationKeywords)
  const normalize = (item: unknown): unknown => (isMapping(item) ? normalizeFields(item, depth + 1) : item)
  if (!Array.isArray(value)) return normalize(value)
  const isOrdered = !unorderedLists.has(key) || (key === 'rules' && hasOrderedRules(parent))
  return isOrdered ? value.map(normalize) : toSet(value.map(normalize))
}

/** Kyverno applies mutation rules in order, and stops at the first match if `applyRules` is `One`. */
function hasOrderedRules(spec: Fields): boolean {
  return spec.applyRules === 'One' || listAt(spec, 'rules').some(rule => at(rule, 'mutate') !== undefined)
}

/** @param usedFields `metadata` and `status` count only if the policy reads them */
export function normalizeParameter(object: KubeObject, usedFields: readonly string[]): Fields {
  const { apiVersion: _apiVersion, kind: _kind, immutable: _immutable, metadata, status, ...content } = object
  const { 'kubectl.kubernetes.io/last-applied-configuration': _lastApplied, ...annotations } = fieldsOf(
    metadata.annotations,
  )
  return {
    ...content,
    ...(usedFields.includes('metadata') && { metadata: { labels: metadata.labels, annotations } }),
    ...(usedFields.includes('status') && { status }),
  }
}

/** The value that `normalizeAdmissionObject` omits for a field. */
export function defaultOf(field: string): unknown {
  return defaults.get(field)
}
