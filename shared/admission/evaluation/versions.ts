import { convertBuiltIn } from '#shared/apiserver/defaults/convert.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { findCrd } from '#shared/apiserver/request/findCrd.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { convertCustomResource, readCustomKind } from '#shared/apiserver/schema/crd.ts'
import type { CustomKind } from '#shared/apiserver/schema/customResource.ts'
import { type GroupVersionKind, isMapping, type JsonObject } from '#shared/kube/index.ts'

export type KindLookup =
  | { readonly type: 'builtIn' }
  | { readonly type: 'custom'; readonly custom: CustomKind }
  /** The kind is served by an aggregated API server, or its CRD is unavailable. */
  | { readonly type: 'unknown'; readonly reason: string; readonly isAggregated: boolean }

export function resolveRequestKind({ resource, kind }: TraceRequest, cluster: ClusterState): KindLookup {
  // The Scale subresource of a custom resource is a built-in kind.
  if (!isCustomGroup(resource.group) || !isCustomGroup(kind.group)) return { type: 'builtIn' }
  const { name, crd, isAbsent, reason: unavailableReason } = findCrd(resource, cluster)
  if (crd === undefined) {
    const reason = isAbsent ? `${kind.kind} has no CRD, so its schema is unknown` : unavailableReason
    return { type: 'unknown', reason, isAggregated: isAbsent }
  }
  const custom = readCustomKind(crd, kind.version, { minor: cluster.minor })
  if (custom !== null) return { type: 'custom', custom }
  const reason = `version ${kind.version} is missing or invalid in CRD ${name}`
  return { type: 'unknown', reason, isAggregated: false }
}

export type ConversionResult =
  | { readonly type: 'converted'; readonly object: JsonObject | null }
  | { readonly type: 'unknown'; readonly reason: string }

const isSameKind = (a: GroupVersionKind, b: GroupVersionKind): boolean =>
  a.group === b.group && a.version === b.version && a.kind === b.kind

/** Converts an object to an equivalent version of the same resource. */
export function convertObject(
  object: JsonObject | null,
  to: GroupVersionKind,
  request: TraceRequest,
  cluster: ClusterState,
): ConversionResult {
  if (object === null || isSameKind(request.kind, to)) return { type: 'converted', object }
  const lookup = resolveRequestKind(request, cluster)
  const converted =
    lookup.type === 'builtIn'
      ? convertBuiltIn(object, to)
      : lookup.type === 'custom'
        ? convertCustomResource(lookup.custom, object, to.version)
        : null
  if (converted !== null) return { type: 'converted', object: converted }
  const reason = lookup.type === 'unknown' ? lookup.reason : 'the result of the conversion is unknown'
  return { type: 'unknown', reason: `the object is converted to ${to.group}/${to.version}, and ${reason}` }
}

/**
 * The result of decoding and defaulting a mutated object. A custom resource keeps unknown fields and empty
 * metadata until it is stored.
 */
export type DecodeResult =
  | { readonly type: 'decoded'; readonly object: JsonObject }
  | { readonly type: 'failed'; readonly message: string }

export function decodeMutated(
  object: JsonObject,
  request: TraceRequest,
  cluster: ClusterState,
): DecodeResult {
  const lookup = resolveRequestKind(request, cluster)
  if (lookup.type === 'unknown') return { type: 'decoded', object }
  const typeError = checkTypeMeta(object, request.kind, lookup.type === 'custom')
  if (typeError !== null) return { type: 'failed', message: typeError }
  if (lookup.type === 'custom') {
    const isMetadataValid = object.metadata === undefined || isMapping(object.metadata)
    return isMetadataValid
      ? { type: 'decoded', object: lookup.custom.withDefaults(object) }
      : { type: 'failed', message: 'system metadata was not initialized' }
  }
  const { object: defaulted, problem } = withDefaults(request.kind, object)
  return problem === undefined ? { type: 'decoded', object: defaulted } : { type: 'failed', message: problem }
}

/**
 * Returns the decoding error caused by a mutated `apiVersion` or `kind`, or null. A built-in object may omit
 * both, because its Go type is known. A custom resource with a changed kind fails later, in validation.
 */
function checkTypeMeta(
  { apiVersion, kind }: JsonObject,
  expected: GroupVersionKind,
  isCustom: boolean,
): string | null {
  const groupVersion = expected.group === '' ? expected.version : `${expected.group}/${expected.version}`
  if (isCustom && !kind) return 'the mutated object has no kind'
  if (apiVersion && apiVersion !== groupVersion)
    return `the mutated object is no longer in version ${groupVersion}`
  return !isCustom && kind && kind !== expected.kind
    ? `the mutated object is no longer a ${expected.kind}`
    : null
}
