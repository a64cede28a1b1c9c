import {
  describeRequirement,
  isEmptySelector,
  type LabelSelector,
  type Labels,
  selectorMatches,
  unmetRequirement,
} from '#shared/admission/model/selectors.ts'
import { internalError } from '#shared/admission/model/statuses.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import { fieldsOf, identityOf, type JsonObject } from '#shared/kube/index.ts'
import { namespaceOf } from './namespace.ts'
import type { MatchError, Passing } from './result.ts'
import { selectorError } from './selectorError.ts'

const passes: Passing = { type: 'passes', dependsOnContent: false }
const passesByContent: Passing = { type: 'passes', dependsOnContent: true }

/** Returns the object's labels, ignoring malformed values. */
function labelsOf(object: JsonObject | null): Labels {
  const labels: Record<string, string> = Object.create(null)
  const { labels: own } = fieldsOf(fieldsOf(object).metadata)
  for (const [key, value] of Object.entries(fieldsOf(own))) {
    if (typeof value === 'string') labels[key] = value
  }
  return labels
}

function brokenSelector(selector: LabelSelector, field: string): MatchError | null {
  const message = selectorError(selector)
  if (message === null) return null
  return { type: 'error', status: internalError(message), reason: `Invalid ${field}: ${message}.`, field }
}

/**
 * Cluster-scoped requests always match. A Namespace create or update is matched against the new labels, and
 * other requests against the stored Namespace. Source: apiserver,
 * admission/plugin/webhook/predicates/namespace.
 */
export function passesNamespaceSelector(
  selector: LabelSelector,
  request: TraceRequest,
  world: World,
): Passing {
  const field = 'namespaceSelector'
  const { namespace, resource } = request
  if (namespace === '' && resource.resource !== 'namespaces') return passes
  const broken = brokenSelector(selector, field)
  if (broken !== null) return broken
  if (isEmptySelector(selector)) return passes
  if (isWriteOfNamespace(request)) return passesByNewNamespace(selector, request)
  const found = namespaceOf(namespace, world)
  switch (found.type) {
    case 'missing':
      return {
        type: 'error',
        status: found.status,
        field,
        reason: `Cannot evaluate ${field}: namespace ${namespace} does not exist.`,
      }
    case 'unknown':
      return { type: 'unknown', field, reason: `Cannot evaluate ${field}: ${found.reason}.` }
    default:
      return judge(selector, identityOf(found.namespace).labels, {
        field,
        on: `namespace ${namespace}`,
        dependsOnContent: false,
      })
  }
}

function isWriteOfNamespace({ resource, subresource, operation }: TraceRequest): boolean {
  const isWrite = operation === 'CREATE' || operation === 'UPDATE'
  return resource.resource === 'namespaces' && subresource === '' && isWrite
}

function passesByNewNamespace(selector: LabelSelector, request: TraceRequest): Passing {
  const field = 'namespaceSelector'
  if (!request.isObjectKnown)
    return {
      type: 'unknown',
      field,
      reason: `The result of ${field} depends on the labels of the submitted Namespace.`,
    }
  const on = 'the submitted Namespace'
  return judge(selector, labelsOf(request.object), { field, on, dependsOnContent: true })
}

interface Judged {
  readonly field: string
  readonly on: string
  readonly dependsOnContent: boolean
}

function judge(selector: LabelSelector, labels: Labels, { field, on, dependsOnContent }: Judged): Passing {
  if (selectorMatches(selector, labels) === true) return dependsOnContent ? passesByContent : passes
  const unmet = unmetRequirement(selector, labels)
  return {
    type: 'notMatched',
    field,
    reason: `${field}${unmet === null ? '' : ` (${describeRequirement(unmet)})`} does not match ${on}.`,
    ...(dependsOnContent ? { dependsOnContent } : {}),
  }
}

/**
 * Matches if the new or old object does. Objects without metadata match only the empty selector. Source:
 * apiserver, admission/plugin/webhook/predicates/object.
 */
export function passesObjectSelector(selector: LabelSelector, request: TraceRequest): Passing {
  const field = 'objectSelector'
  const broken = brokenSelector(selector, field)
  if (broken !== null) return broken
  if (isEmptySelector(selector)) return passes
  if (request.operation === 'CONNECT')
    return {
      type: 'notMatched',
      field,
      reason: `${field} never matches CONNECT requests, which have no labels.`,
    }
  if (!request.isObjectKnown)
    return { type: 'unknown', field, reason: `The result of ${field} depends on the object’s labels.` }
  const objects = [request.object, request.oldObject].filter(object => object !== null)
  if (objects.some(object => selectorMatches(selector, labelsOf(object)) === true)) return passesByContent
  const [first] = objects
  if (first === undefined)
    return { type: 'notMatched', field, reason: `${field} does not match because the request has no object.` }
  const unmet = unmetRequirement(selector, labelsOf(first))
  const on = objects.length > 1 ? 'the new or the old object' : 'the object'
  return {
    type: 'notMatched',
    field,
    reason: `${field}${unmet === null ? '' : ` (${describeRequirement(unmet)})`} does not match ${on}.`,
    // A delete has only the old object, which admission cannot mutate.
    ...(request.object === null ? {} : { dependsOnContent: true }),
  }
}
