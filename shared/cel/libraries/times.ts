import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { type CalendarTime, toCalendarTime } from '../values/time.ts'
import { CelError, type DurationValue, type Result, type TimestampValue } from '../values/value.ts'
import { memberFunction } from './define.ts'

const { duration, int, string, timestamp } = types

const timestampGetters: readonly (readonly [name: string, read: (time: CalendarTime) => number])[] = [
  ['getFullYear', time => time.year],
  ['getMonth', time => time.month - 1],
  ['getDayOfYear', time => time.dayOfYear - 1],
  ['getDayOfMonth', time => time.day - 1],
  ['getDate', time => time.day],
  ['getDayOfWeek', time => time.dayOfWeek],
  ['getHours', time => time.hours],
  ['getMinutes', time => time.minutes],
  ['getSeconds', time => time.seconds],
  ['getMilliseconds', time => time.milliseconds],
]

const timestampFunctions: readonly FunctionDefinition[] = timestampGetters.flatMap(([name, read]) => {
  const readInZone = (time: TimestampValue, zone: string): Result => {
    const localTime = toCalendarTime(time, zone)
    return localTime instanceof CelError ? localTime : BigInt(read(localTime))
  }
  return [
    memberFunction(name, [timestamp], int, (time: TimestampValue) => readInZone(time, 'UTC')),
    memberFunction(name, [timestamp, string], int, readInZone),
  ]
})

/** Each getter returns the total number of whole units. */
const durationGetters: readonly (readonly [name: string, nanoseconds: bigint])[] = [
  ['getHours', 3_600_000_000_000n],
  ['getMinutes', 60_000_000_000n],
  ['getSeconds', 1_000_000_000n],
  ['getMilliseconds', 1_000_000n],
]

export const timeLibrary: readonly FunctionDefinition[] = [
  ...timestampFunctions,
  ...durationGetters.map(([name, unit]) =>
    memberFunction(name, [duration], int, ({ nanoseconds }: DurationValue) => nanoseconds / unit),
  ),
]
