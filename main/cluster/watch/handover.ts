import type { PhaseTracker } from './phaseTracker.ts'
import type { ObjectName } from './target.ts'
import type { WatchTarget } from './types.ts'

/** What a reflector needs to continue another one's watch without a new list or a change of phase. */
export interface ReflectorHandover {
  readonly target: WatchTarget
  readonly phases: PhaseTracker
  /** If empty, the new reflector starts with a list. */
  readonly version: string
  readonly needsVersionCheck: boolean
  readonly usedStreamingList: boolean
  readonly probeObject: ObjectName | null
}
