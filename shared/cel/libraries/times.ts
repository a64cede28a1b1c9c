import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { type CalendarTime, toCalendarTime } from '../values/time.ts'
import { CelError, type DurationValue, type Result, type TimestampValue } from '../values/value.ts'
import { memberFunction } from './define.ts'

const { duration, int, string, timestamp } = types

const timestampGetters: readonly (readonly [
  name: string,
  id: string,
  read: (time: CalendarTime) => number,
])[] = [
  ['getFullYear', 'timestamp_to_year', time => time.year],
  ['getMonth', 'timestamp_to_month', time => time.month - 1],
  ['getDayOfYear', 'timestamp_to_day_of_year', time => time.dayOfYear - 1],
  ['getDayOfMonth', 'timestamp_to_day_of_month', time => time.day - 1],
  ['getDate', 'timestamp_to_day_of_month_1_based', time => time.day],
  ['getDayOfWeek', 'timestamp_to_day_of_week', time => time.dayOfWeek],
  ['getHours', 'timestamp_to_hours', time => time.hours],
  ['getMinutes', 'timestamp_to_minutes', time => time.minutes],
  ['getSeconds', 'timestamp_to_seconds', time => time.seconds],
  ['getMilliseconds', 'timestamp_to_milliseconds', time => time.milliseconds],
]

const toTimeZoneOverloadId = (id: string): string =>
  id === 'timestamp_to_seconds' ? `${id}_tz` : `${id}_with_tz`

const timestampFunctions: readonly FunctionDefinition[] = timestampGetters.flatMap(([name, id, read]) => {
  const readInZone = (time: TimestampValue, zone: string): Result => {
    const localTime = toCalendarTime(time, zone)
    return localTime instanceof CelError ? localTime : BigInt(read(localTime))
  }
  return [
    memberFunction(name, id, [timestamp], int, (time: TimestampValue) => readInZone(time, 'UTC')),
    memberFunction(name, toTimeZoneOverloadId(id), [timestamp, string], int, readInZone),
  ]
})

/** Each getter returns the total number of whole units. */
const durationGetters: readonly (readonly [name: string, id: string, nanoseconds: bigint])[] = [
  ['getHours', 'duration_to_hours', 3_600_000_000_000n],
  ['getMinutes', 'duration_to_minutes', 60_000_000_000n],
  ['getSeconds', 'duration_to_seconds', 1_000_000_000n],
  ['getMilliseconds', 'duration_to_milliseconds', 1_000_000n],
]

export const timeLibrary: readonly FunctionDefinition[] = [
  ...timestampFunctions,
  ...durationGetters.map(([name, id, unit]) =>
    memberFunction(name, id, [duration], int, ({ nanoseconds }: DurationValue) => nanoseconds / unit),
  ),
]
