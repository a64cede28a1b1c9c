import type { ReactNode } from 'react'
import { EmptyState } from '#renderer/components/ui/index.ts'
import { MapPane } from '../../map/MapPane.tsx'
import { defaultMapOptions } from '../../map/options.ts'
import { useCurrentObject } from '../currentObject.ts'

/** The object with its owners, the objects that it owns, and the objects that it uses or is used by. */
export function MapTab(): ReactNode {
  const { context, ref } = useCurrentObject()
  const isNamespace = ref.resource.group === '' && ref.resource.resource === 'namespaces'
  return (
    <MapPane
      context={context}
      scope={isNamespace ? { type: 'namespace', namespace: ref.name } : { type: 'object', ref }}
      filter={defaultMapOptions}
      fileName={`map-${ref.name}`}
      getGroupUrl={() => null}
      renderEmpty={() => (
        <EmptyState
          title="No related objects"
          detail={isNamespace ? undefined : 'The object may have been deleted.'}
        />
      )}
    />
  )
}
