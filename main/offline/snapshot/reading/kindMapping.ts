import type { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import type { ExtraKinds, InferredKind } from '#main/offline/simulator/catalog/inferred.ts'
import type { StoredResource } from '#main/offline/simulator/store/index.ts'
import { guessResourceName } from '#shared/kube/index.ts'
import type { CrdKind } from './crdKind.ts'
import type { KindBucket } from './objectCollector.ts'

/** How a kind and version is stored and served. */
export interface KindMapping {
  readonly storageResource: StoredResource
  readonly namespaced: boolean
  /** Discovery data for a kind that is neither built in nor served by a CRD. */
  readonly inferred: InferredKind | null
  /** The built-in `group/version/resource` to hide if it has no objects, or empty. */
  readonly replaces: string
}

/** Maps a kind using the built-in kinds, then the snapshot's CRDs, then the objects themselves. */
export function resolveKindMapping(
  bucket: KindBucket,
  builtIn: BuiltInKinds,
  crdKinds: ReadonlyMap<string, CrdKind>,
): KindMapping {
  const { group, version, kind } = bucket
  const exact = builtIn.find(group, version, kind)
  if (exact !== null)
    return { storageResource: exact, namespaced: exact.namespaced, inferred: null, replaces: '' }
  const otherVersion = builtIn.findInAnyVersion(group, kind)
  if (otherVersion !== null) {
    const { resource, namespaced } = otherVersion
    return createInferredMapping(bucket, resource, namespaced, `${group}/${otherVersion.version}/${resource}`)
  }
  const crd = crdKinds.get(`${group}/${kind}`)
  if (crd !== undefined) {
    const { plural, namespaced, servedVersions } = crd
    if (!servedVersions.has(version)) return createInferredMapping(bucket, plural, namespaced, '')
    return { storageResource: { group, resource: plural }, namespaced, inferred: null, replaces: '' }
  }
  const unserved = builtIn.findUnserved(group, kind)
  if (unserved !== null) return createInferredMapping(bucket, unserved.resource, unserved.namespaced, '')
  const isNamespaced = [...bucket.objects.values()].some(({ namespace }) => namespace !== '')
  return createInferredMapping(bucket, bucket.plural || guessResourceName(kind), isNamespaced, '')
}

function createInferredMapping(
  { group, version, kind }: KindBucket,
  resource: string,
  namespaced: boolean,
  replaces: string,
): KindMapping {
  // Store each version separately, because no conversion between them is available.
  const storageResource = { group, resource: `${version}/${resource}` }
  return {
    storageResource,
    namespaced,
    inferred: { group, version, kind, resource, namespaced, storageResource },
    replaces,
  }
}

/** Returns the kinds to add to and hide from discovery. */
export function getExtraKinds(mappings: ReadonlyMap<KindBucket, KindMapping>): ExtraKinds {
  const nonEmptyKeys = new Set<string>()
  for (const [{ objects, version }, { inferred, storageResource }] of mappings)
    if (inferred === null && objects.size > 0)
      nonEmptyKeys.add(`${storageResource.group}/${version}/${storageResource.resource}`)
  const allMappings = [...mappings.values()]
  return {
    inferred: allMappings.flatMap(({ inferred }) => (inferred === null ? [] : [inferred])),
    hidden: new Set(
      allMappings.map(({ replaces }) => replaces).filter(key => key !== '' && !nonEmptyKeys.has(key)),
    ),
  }
}
