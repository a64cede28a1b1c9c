import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ObjectEvents } from '#shared/ipc/index.ts'
import { useCurrentObject } from '../currentObject.ts'

interface EventsState {
  readonly value: ObjectEvents | null
  readonly error: AppErrorBody | null
  /** Events are looked up by UID. Computed objects, such as metrics, have none. */
  readonly hasUid: boolean
}

/** Watches the events of the page's object. */
export function useEvents(): EventsState {
  const { context, object } = useCurrentObject()
  const { uid = '', namespace = '' } = object.metadata
  const hasUid = uid !== ''
  return { ...useVisibleStream('events.object', hasUid ? { context, namespace, uid } : null), hasUid }
}
