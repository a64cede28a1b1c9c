import { type Fields, fieldsOf, objectsAt } from '#shared/kube/index.ts'

/**
 * Returns the object's latest write, condition, event or lease timestamp. Ignores future times.
 * @returns milliseconds since the epoch, or 0 if there is none
 */
export function newestTime(object: Fields, written: string, now = Date.now()): number {
  const { status, spec, series } = object
  const times = [
    written,
    ...objectsAt(fieldsOf(status).conditions).flatMap(one => [one.lastTransitionTime, one.lastHeartbeatTime]),
    fieldsOf(series).lastObservedTime,
    object.lastTimestamp,
    object.deprecatedLastTimestamp,
    object.eventTime,
    fieldsOf(spec).renewTime,
  ].map(time => (typeof time === 'string' ? Date.parse(time) : 0))
  return times.reduce((newest, time) => (time > newest && time <= now ? time : newest), 0)
}
