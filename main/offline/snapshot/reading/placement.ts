import type { FurtherKinds, InferredKind } from '#main/offline/simulator/catalog/inferred.ts'
import type { StoredResource } from '#main/offline/simulator/store/index.ts'
import { resourceOfKind } from '#shared/kube/index.ts'
import type { DefinedKind } from './definitions.ts'
import type { TakenKind } from './intake.ts'
import type { BuiltInKinds } from './kinds.ts'

/** How a kind and version is stored and served. */
export interface Placement {
  readonly stored: StoredResource
  readonly namespaced: boolean
  /** Discovery data for a kind that is neither built in nor served by a CRD. */
  readonly inferred: InferredKind | null
  /** The built-in `group/version/resource` to hide if it has no objects, or empty. */
  readonly standsInFor: string
}

/** Maps a kind using the built-in kinds, then the snapshot's CRDs, then the objects themselves. */
export function placementOf(
  taken: TakenKind,
  builtIn: BuiltInKinds,
  defined: ReadonlyMap<string, DefinedKind>,
): Placement {
  const { group, version, kind } = taken
  const exact = builtIn.find(group, version, kind)
  if (exact !== null) return { stored: exact, namespaced: exact.namespaced, inferred: null, standsInFor: '' }
  const other = builtIn.inAnyVersion(group, kind)
  if (other !== null)
    return inferredAs(taken, other.resource, other.namespaced, `${group}/${other.version}/${other.resource}`)
  const definition = defined.get(`${group}/${kind}`)
  if (definition !== undefined) {
    const { plural, namespaced, servedVersions } = definition
    if (!servedVersions.has(version)) return inferredAs(taken, plural, namespaced, '')
    return { stored: { group, resource: plural }, namespaced, inferred: null, standsInFor: '' }
  }
  const known = builtIn.elsewhere(group, kind)
  if (known !== null) return inferredAs(taken, known.resource, known.namespaced, '')
  const isNamespaced = [...taken.objects.values()].some(({ namespace }) => namespace !== '')
  return inferredAs(taken, taken.plural || resourceOfKind(kind), isNamespaced, '')
}

function inferredAs(
  { group, version, kind }: TakenKind,
  resource: string,
  namespaced: boolean,
  standsInFor: string,
): Placement {
  // Store each version separately, because no conversion between them is available.
  const stored = { group, resource: `${version}/${resource}` }
  return {
    stored,
    namespaced,
    inferred: { group, version, kind, resource, namespaced, stored },
    standsInFor,
  }
}

/** Returns the kinds to add to and hide from discovery. */
export function furtherKinds(placements: ReadonlyMap<TakenKind, Placement>): FurtherKinds {
  const filled = new Set(
    [...placements]
      .filter(([{ objects }, { inferred }]) => inferred === null && objects.size > 0)
      .map(([{ version }, { stored }]) => `${stored.group}/${version}/${stored.resource}`),
  )
  const all = [...placements.values()]
  return {
    inferred: all.flatMap(({ inferred }) => (inferred === null ? [] : [inferred])),
    withheld: new Set(
      all.map(({ standsInFor }) => standsInFor).filter(one => one !== '' && !filled.has(one)),
    ),
  }
}
