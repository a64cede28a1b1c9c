import {
  describeRequirement,
  findUnmetRequirement,
  isEmptySelector,
  type LabelSelector,
  selectorMatches,
} from '#shared/admission/model/selectors.ts'
import { internalError } from '#shared/admission/model/statuses.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { at, identityOf, type JsonObject, type Labels, readLabels } from '#shared/kube/index.ts'
import { findNamespace } from './namespace.ts'
import type { MatchError, SelectorResult } from './result.ts'
import { getSelectorError } from './selectorError.ts'

const matched: SelectorResult = { type: 'passes', dependsOnContent: false }
/** A match on the submitted object's labels, which a mutation could change. */
const matchedByContent: SelectorResult = { type: 'passes', dependsOnContent: true }

/** Returns the object's labels, ignoring malformed values. */
const labelsOf = (object: JsonObject | null): Labels => readLabels(at(object, 'metadata', 'labels'))

function validateSelector(selector: LabelSelector, field: string): MatchError | null {
  const message = getSelectorError(selector)
  if (message === null) return null
  return { type: 'error', status: internalError(message), reason: `Invalid ${field}: ${message}.`, field }
}

/**
 * A Namespace create or update uses the new labels, and other requests use the stored Namespace's. Other
 * cluster-scoped kinds always match. Source: apiserver, admission/plugin/webhook/predicates/namespace.
 */
export function matchNamespaceSelector(
  selector: LabelSelector,
  request: TraceRequest,
  cluster: ClusterState,
): SelectorResult {
  const field = 'namespaceSelector'
  const { namespace, resource } = request
  if (namespace === '' && resource.resource !== 'namespaces') return matched
  const error = validateSelector(selector, field)
  if (error !== null) return error
  if (isEmptySelector(selector)) return matched
  if (isNamespaceWrite(request)) return matchNewNamespace(selector, request)
  const lookup = findNamespace(namespace, cluster)
  switch (lookup.type) {
    case 'missing':
      return {
        type: 'error',
        status: lookup.status,
        field,
        reason: `Cannot evaluate ${field}: namespace ${namespace} does not exist.`,
      }
    case 'unknown':
      return { type: 'unknown', field, reason: `Cannot evaluate ${field}: ${lookup.reason}.` }
    default:
      return evaluateSelector(selector, identityOf(lookup.namespace).labels, {
        field,
        target: `namespace ${namespace}`,
        dependsOnContent: false,
      })
  }
}

function isNamespaceWrite({ resource, subresource, operation }: TraceRequest): boolean {
  const isWrite = operation === 'CREATE' || operation === 'UPDATE'
  return resource.resource === 'namespaces' && subresource === '' && isWrite
}

function matchNewNamespace(selector: LabelSelector, request: TraceRequest): SelectorResult {
  const field = 'namespaceSelector'
  if (!request.isObjectKnown)
    return {
      type: 'unknown',
      field,
      reason: `The result of ${field} depends on the labels of the submitted Namespace.`,
    }
  const target = 'the submitted Namespace'
  return evaluateSelector(selector, labelsOf(request.object), { field, target, dependsOnContent: true })
}

interface SelectorContext {
  readonly field: string
  readonly target: string
  readonly dependsOnContent: boolean
}

function evaluateSelector(
  selector: LabelSelector,
  labels: Labels,
  { field, target, dependsOnContent }: SelectorContext,
): SelectorResult {
  if (selectorMatches(selector, labels) === true) return dependsOnContent ? matchedByContent : matched
  const unmet = findUnmetRequirement(selector, labels)
  return {
    type: 'notMatched',
    field,
    reason: `${field}${unmet === null ? '' : ` (${describeRequirement(unmet)})`} does not match ${target}.`,
    ...(dependsOnContent ? { dependsOnContent } : {}),
  }
}

/**
 * Matches if the new or old object does. Objects without metadata match only the empty selector. Source:
 * apiserver, admission/plugin/webhook/predicates/object.
 */
export function matchObjectSelector(selector: LabelSelector, request: TraceRequest): SelectorResult {
  const field = 'objectSelector'
  const error = validateSelector(selector, field)
  if (error !== null) return error
  if (isEmptySelector(selector)) return matched
  if (request.operation === 'CONNECT')
    return {
      type: 'notMatched',
      field,
      reason: `${field} never matches CONNECT requests, which have no labels.`,
    }
  if (!request.isObjectKnown)
    return { type: 'unknown', field, reason: `The result of ${field} depends on the object’s labels.` }
  const objects = [request.object, request.oldObject].filter(object => object !== null)
  if (objects.some(object => selectorMatches(selector, labelsOf(object)) === true)) return matchedByContent
  const [first] = objects
  if (first === undefined)
    return { type: 'notMatched', field, reason: `${field} does not match because the request has no object.` }
  const unmet = findUnmetRequirement(selector, labelsOf(first))
  const target = objects.length > 1 ? 'the new or the old object' : 'the object'
  return {
    type: 'notMatched',
    field,
    reason: `${field}${unmet === null ? '' : ` (${describeRequirement(unmet)})`} does not match ${target}.`,
    // A delete has only the old object, which admission cannot mutate.
    ...(request.object === null ? {} : { dependsOnContent: true }),
  }
}
