/**
 * Matchers decide whether a policy rule applies to a request. The result is a match, a mismatch or unknown.
 * The last two name the policy field responsible.
 */

import { findNamespace } from '#shared/admission/matching/namespace.ts'
import {
  describeRequirement,
  findUnmetRequirement,
  type LabelSelector,
  selectorMatches,
} from '#shared/admission/model/selectors.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { once } from '#shared/async/index.ts'
import { type JsonObject, type Labels, type ObjectRef, stringMapAt } from '#shared/kube/index.ts'

export interface UserRoles {
  /** As `namespace:name`. */
  readonly roles: readonly string[]
  readonly clusterRoles: readonly string[]
}

export interface MatchInput {
  readonly request: TraceRequest
  /** The new object, or the old one for a deletion. Null if unknown. */
  readonly object: JsonObject | null
  /** Empty for a cluster-scoped object. For a Namespace object, this is its name. */
  readonly namespace: string
  readonly isNamespace: boolean
  /** The kind that the request's resource stores, such as Pod for `pods/exec`. */
  readonly resourceKind: TraceRequest['kind']
  /** Whether a Gatekeeper ExpansionTemplate derived the object. */
  readonly isGenerated?: boolean
  /** Null if unknown. */
  readonly namespaceLabels: () => Labels | null
  readonly roles: () => UserRoles | null
}

export interface Mismatch {
  readonly reason: string
  readonly field: string
  /** The object that `field` belongs to, if it is not the policy. */
  readonly source?: { readonly kind: string; readonly ref: ObjectRef }
  readonly type: 'no' | 'unknown'
}

/** Returns null for a match. */
export type Matcher = (matchInput: MatchInput) => Mismatch | null

export const matchAll: Matcher = () => null

export const noMatch = (field: string, reason: string): Mismatch => ({ type: 'no', field, reason })

export const unknownMatch = (field: string, missingInput: string): Mismatch => ({
  type: 'unknown',
  field,
  reason: `The result of ${field} depends on ${missingInput}.`,
})

export function allOf(matchers: readonly Matcher[]): Matcher {
  return matchInput => {
    let firstUnknown: Mismatch | null = null
    for (const matcher of matchers) {
      const mismatch = matcher(matchInput)
      if (mismatch?.type === 'no') return mismatch
      firstUnknown ??= mismatch
    }
    return firstUnknown
  }
}

/**
 * Matches if any matcher does. Otherwise returns the most informative result: an unknown one, then a mismatch
 * on a field other than `kinds`.
 */
export function anyOf(matchers: readonly Matcher[]): Matcher {
  return matchInput => {
    const mismatches: Mismatch[] = []
    for (const matcher of matchers) {
      const mismatch = matcher(matchInput)
      if (mismatch === null) return null
      mismatches.push(mismatch)
    }
    return (
      mismatches.find(({ type }) => type === 'unknown') ??
      mismatches.find(({ field }) => !field.endsWith('kinds')) ??
      mismatches[0] ??
      null
    )
  }
}

export function negate(field: string, matcher: Matcher): Matcher {
  return matchInput => {
    const mismatch = matcher(matchInput)
    if (mismatch !== null) return mismatch.type === 'no' ? null : mismatch
    return noMatch(field, `${field} excludes the request.`)
  }
}

export const matchObject =
  (field: string, test: (object: JsonObject) => Mismatch | null): Matcher =>
  ({ object }) =>
    object === null ? unknownMatch(field, 'the object') : test(object)

export const notListed = (field: string, values: readonly string[], value: string): Mismatch =>
  noMatch(field, `${field} (${values.join(', ')}) does not include ${value}.`)

export const labelsOf = (object: unknown): Labels => stringMapAt(object, 'metadata', 'labels') ?? {}

export function testSelector(
  field: string,
  selector: LabelSelector,
  labels: Labels | null,
  targetDescription: string,
): Mismatch | null {
  if (selector.requirements.length === 0) return null
  if (labels === null) return unknownMatch(field, `the labels of ${targetDescription}`)
  const matches = selectorMatches(selector, labels)
  if (matches === null) return { type: 'unknown', field, reason: `${field} is invalid.` }
  const unmet = matches ? null : findUnmetRequirement(selector, labels)
  return (
    unmet && noMatch(field, `${field} (${describeRequirement(unmet)}) does not match ${targetDescription}.`)
  )
}

export function createMatchInput(
  request: TraceRequest,
  cluster: ClusterState,
  roles: MatchInput['roles'],
): MatchInput {
  const object = request.isObjectKnown ? (request.object ?? request.oldObject) : null
  const isNamespace = request.kind.group === '' && request.kind.kind === 'Namespace'
  const namespace = isNamespace ? request.name : request.namespace
  const namespaceLabels = once(() => {
    if (isNamespace) return object && labelsOf(object)
    if (namespace === '') return {}
    const lookup = findNamespace(namespace, cluster)
    return lookup.type === 'found' ? labelsOf(lookup.namespace) : null
  })
  const { group, version, resource } = request.resource
  const parent =
    request.subresource === ''
      ? undefined
      : cluster.servedApis.resources.find(item => item.group === group && item.resource === resource)
  const resourceKind = parent === undefined ? request.kind : { group, version, kind: parent.kind }
  return { request, object, namespace, isNamespace, resourceKind, namespaceLabels, roles }
}
