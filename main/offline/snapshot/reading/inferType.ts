import type { BuiltInKinds, KnownKind } from '#main/offline/simulator/catalog/builtInKinds.ts'
import { type Fields, fieldsOf, objectsAt, textAt } from '#shared/kube/index.ts'

const selfLinkPattern = /^\/apis?\/((?:([^/]+)\/)??v\d\w*)\/(?:namespaces\/[^/]+\/)?([a-z]+)(?:\/[^/]*)?$/
/** Older versions of these kinds have other fields, so they cannot be read as the current version. */
const reshapedKinds = new Set(['CustomResourceDefinition', 'HorizontalPodAutoscaler', 'Ingress'])

/**
 * Restores `kind` and `apiVersion`, which Go clients drop when they decode a response. Uses the kind that the
 * file's path names, or else `metadata.selfLink`. Other values are returned unchanged.
 */
export function withInferredType(value: Fields, pathType: KnownKind | null, kinds: BuiltInKinds): Fields {
  if (value.kind) return value
  const [, linkVersion, group = '', plural = ''] =
    selfLinkPattern.exec(textAt(value, 'metadata', 'selfLink')) ?? []
  const type = pathType ?? kinds.findByName(plural, group === 'extensions' ? undefined : group)
  const isList = value.items === null || Array.isArray(value.items)
  if (type === null || (!isList && textAt(value, 'metadata', 'name') === '')) return value
  const isOldCrd = type.kind === 'CustomResourceDefinition' && textAt(value, 'spec', 'version') !== ''
  const apiVersion =
    value.apiVersion ||
    (reshapedKinds.has(type.kind) && linkVersion) ||
    [type.group, isOldCrd ? 'v1beta1' : type.version].filter(Boolean).join('/')
  return { ...withCurrentOwners(value), apiVersion, kind: isList ? `${type.kind}List` : type.kind }
}

/** Workloads without a kind are read as apps/v1, so references to their former group would not match. */
function withCurrentOwners(value: Fields): Fields {
  const metadata = fieldsOf(value.metadata)
  const ownerReferences = objectsAt(metadata.ownerReferences).map(owner =>
    owner.apiVersion === 'extensions/v1beta1' && owner.kind !== 'Ingress'
      ? { ...owner, apiVersion: 'apps/v1' }
      : owner,
  )
  return ownerReferences.length === 0 ? value : { ...value, metadata: { ...metadata, ownerReferences } }
}
