import { type Fields, fieldsOf, objectsAt } from '#shared/kube/index.ts'

/**
 * Returns the object's latest write, condition, event or lease timestamp. Ignores future times.
 * @returns milliseconds since the epoch, or 0 if there is none
 */
export function findLatestTimestamp(object: Fields, lastWriteTime: string, now = Date.now()): number {
  const { status, spec, series } = object
  const times = [
    lastWriteTime,
    ...objectsAt(fieldsOf(status).conditions).flatMap(condition => [
      condition.lastTransitionTime,
      condition.lastHeartbeatTime,
    ]),
    fieldsOf(series).lastObservedTime,
    object.lastTimestamp,
    object.deprecatedLastTimestamp,
    object.eventTime,
    fieldsOf(spec).renewTime,
  ].map(time => (typeof time === 'string' ? Date.parse(time) : 0))
  return times.reduce((newest, time) => (time > newest && time <= now ? time : newest), 0)
}
