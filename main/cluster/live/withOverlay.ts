import { resourceKey } from '#shared/kube/index.ts'
import { addCrdResources, getCrdResources, type Overlay, type OverlayOptions } from '#shared/overlay/index.ts'
import { mapSources, type Sources } from './sources.ts'

/** Returns the sources as they would be after the overlay's changes. Overlays can be stacked. */
export function withOverlay(sources: Sources, overlay: Overlay, options?: OverlayOptions): Sources {
  return mapSources(withPlannedKinds(sources, overlay), (list, { group, kind }, query) =>
    overlay.apply(list, { ...query, group, kind }, options),
  )
}

function withPlannedKinds(sources: Sources, { changes }: Overlay): Sources {
  const served = sources.servedApis.resources
  const resources = addCrdResources(
    served,
    changes.flatMap(({ after }) => (after === null ? [] : getCrdResources(after))),
  )
  if (resources === served) return sources
  const plannedKeys = new Set(resources.slice(served.length).map(resourceKey))
  return {
    ...sources,
    servedApis: { ...sources.servedApis, resources },
    // A planned version cannot be watched yet. Its objects are those of the served version, if there is one.
    read: ({ info, ...options }) =>
      plannedKeys.has(resourceKey(info))
        ? sources.readKind(info.group, info.kind, options)
        : sources.read({ info, ...options }),
  }
}
