import { createContext, use } from 'react'
import { type StreamState, useStream } from '#renderer/platform/live/index.ts'
import type { ResourceMap } from '#shared/ipc/index.ts'
import { defaultMapOptions } from '../../map/options.ts'
import { useCurrentObject } from '../currentObject.ts'

/** Shares one stream among all sections of the Summary tab. */
export const ObjectMapContext = createContext<StreamState<ResourceMap>>({ value: null, error: null })

/** Opens the stream for `ObjectMapContext`. */
export function useObjectMapStream(): StreamState<ResourceMap> {
  const { context, ref } = useCurrentObject()
  return useStream('graph.map', {
    context,
    scope: { type: 'object', ref, commonKindsOnly: true },
    options: defaultMapOptions,
  })
}

/** The graph of objects related to the one in the Summary tab. Null until it is loaded. */
export function useObjectMap(): ResourceMap | null {
  return use(ObjectMapContext).value
}
