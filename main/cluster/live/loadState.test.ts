import { expect, it } from 'vitest'
import { loadStateOf } from './loadState.ts'

it.each(['loginNeeded', 'denied', 'failed'] as const)(
  'keeps the age of cached data in the phase %s',
  phase => {
    const error = { kind: 'denied', message: 'Unauthorized' } as const
    expect(loadStateOf({ phase, error, since: 1234, readableNamespaces: [] }, true)).toEqual({
      state: 'stale',
      since: 1234,
      error,
    })
  },
)
