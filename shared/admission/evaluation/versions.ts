import { convertBuiltIn } from '#shared/apiserver/defaults/convert.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { customDefinition } from '#shared/apiserver/request/customDefinition.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import type { CustomKind } from '#shared/apiserver/schema/customKind.ts'
import { convertible, readDefinition } from '#shared/apiserver/schema/definition.ts'
import { type GroupVersionKind, isMapping, type JsonObject } from '#shared/kube/index.ts'

export type KindKnown =
  | { readonly type: 'builtIn' }
  | { readonly type: 'custom'; readonly custom: CustomKind; readonly definition: string }
  /** The kind is served by an aggregated API server, or its CRD is unavailable. */
  | { readonly type: 'unknown'; readonly why: string; readonly isAggregated: boolean }

export function kindOf({ resource, kind }: TraceRequest, world: World): KindKnown {
  // The Scale subresource of a custom resource is a built-in kind.
  if (!isCustomGroup(resource.group) || !isCustomGroup(kind.group)) return { type: 'builtIn' }
  const { name, definition, isAbsent, why: notKnown } = customDefinition(resource, world)
  if (definition === undefined) {
    const why = isAbsent ? `${kind.kind} is served by an aggregated API server` : notKnown
    return { type: 'unknown', why, isAggregated: isAbsent }
  }
  const custom = readDefinition(definition, kind.version, { minor: world.minor })
  if (custom !== null) return { type: 'custom', custom, definition: name }
  const why = `version ${kind.version} is missing or invalid in CRD ${name}`
  return { type: 'unknown', why, isAggregated: false }
}

export type Converted =
  | { readonly type: 'converted'; readonly object: JsonObject | null }
  | { readonly type: 'unknown'; readonly why: string }

const isSame = (one: GroupVersionKind, other: GroupVersionKind): boolean =>
  one.group === other.group && one.version === other.version && one.kind === other.kind

/** Converts an object to an equivalent version of the same resource. */
export function convertedTo(
  object: JsonObject | null,
  to: GroupVersionKind,
  request: TraceRequest,
  world: World,
): Converted {
  if (object === null || isSame(request.kind, to)) return { type: 'converted', object }
  const known = kindOf(request, world)
  const found =
    known.type === 'builtIn'
      ? convertBuiltIn(object, to)
      : known.type === 'custom'
        ? convertible(known.custom, object, to.version)
        : null
  if (found !== null) return { type: 'converted', object: found }
  const why = known.type === 'unknown' ? known.why : 'the result of the conversion is unknown'
  return { type: 'unknown', why: `the object is converted to ${to.group}/${to.version}, and ${why}` }
}

/**
 * The result of decoding and defaulting a mutated object. A custom resource keeps unknown fields and empty
 * metadata until it is stored.
 */
export type Redecoded =
  | { readonly type: 'decoded'; readonly object: JsonObject }
  | { readonly type: 'failed'; readonly message: string }

export function redecoded(object: JsonObject, request: TraceRequest, world: World): Redecoded {
  const known = kindOf(request, world)
  if (known.type === 'unknown') return { type: 'decoded', object }
  const typeError = changedType(object, request.kind, known.type === 'custom')
  if (typeError !== null) return { type: 'failed', message: typeError }
  if (known.type === 'custom') {
    const hasMetadata = object.metadata === undefined || isMapping(object.metadata)
    return hasMetadata
      ? { type: 'decoded', object: known.custom.withDefaults(object) }
      : { type: 'failed', message: 'system metadata was not initialized' }
  }
  const { object: filled, problem } = withDefaults(request.kind, object)
  return problem === undefined ? { type: 'decoded', object: filled } : { type: 'failed', message: problem }
}

/**
 * Why the API server cannot decode an object whose `apiVersion` or `kind` was mutated. A built-in object may lose
 * them, because its Go type is known. A custom resource with another kind fails later, in validation.
 */
function changedType(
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
