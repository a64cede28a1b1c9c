import { type Fields, fieldsOf, objectsAt } from '#shared/kube/index.ts'

/**
 * The newest time at which something happened by what an object says: who wrote it, its conditions,
 * an event, a lease. Times that lie ahead, such as the end of a certificate, are no such times.
 * @param written when it was last written
 * @returns milliseconds since the epoch; 0 without any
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
