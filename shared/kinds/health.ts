/** Health for every view: `healthOf` for objects and `rowHealthOf` for Table rows. The two must agree. */
import type { KubeObject } from '../kube/index.ts'
import { conditionOf, health } from './healthRules.ts'
import { kindInfo, kindOf } from './info.ts'
import type { KindName } from './lookup.ts'
import type { CellText, Health, HealthState, KindInfo } from './types.ts'

type Meaning = 'good' | 'warning' | 'bad' | 'unknown'

const terminating = health('progressing', 'Terminating')

/** Conditions that should be True on any kind, most significant first. */
const positiveConditions = [
  'Ready',
  'Available',
  'Established',
  'Healthy',
  'Accepted',
  'Programmed',
  'Succeeded',
]
/** Conditions that should be False on any kind. */
const negativeConditions = ['Stalled', 'Degraded', 'Failed']

export function healthOf(object: KubeObject): Health {
  if (typeof object.metadata?.deletionTimestamp === 'string') return terminating
  return (kindInfo(kindOf(object)).health ?? conditionHealth)(object)
}

function conditionHealth(object: KubeObject): Health {
  for (const type of negativeConditions) {
    const { status, reason } = conditionOf(object, type)
    if (status === 'True') return health('degraded', reason || type)
  }
  for (const type of positiveConditions) {
    const { status, reason } = conditionOf(object, type)
    if (status === 'True') return health('healthy', type)
    if (status === 'False') return health('degraded', reason || `Not ${type}`)
    if (status !== '') return health('unknown', `${type}: Unknown`)
  }
  return health(null)
}

/** Whether lists of this kind must request full objects, because its Table cells do not determine its health. */
export function needsObjectForHealth(info: KindInfo | undefined): boolean {
  return info?.rowHealth === 'object'
}

/** The health of a Table row, or undefined if the row does not determine it. */
export function rowHealthOf(
  info: KindInfo | undefined,
  row: { readonly deleting: boolean; readonly object?: KubeObject | null },
  cell: CellText,
): Health | undefined {
  if (info?.rowHealth === undefined) return undefined
  if (row.deleting) return terminating
  if (info.rowHealth !== 'object') return info.rowHealth(cell)
  return row.object ? info.health?.(row.object) : undefined
}

const meanings: Readonly<Record<HealthState, Meaning>> = {
  healthy: 'good',
  progressing: 'warning',
  suspended: 'warning',
  degraded: 'bad',
  unknown: 'unknown',
}

/** The color and shape of a state. Null is neutral. */
export function healthMeaning(state: HealthState | null): Meaning | null {
  return state === null ? null : meanings[state]
}

/** For example `2/3`, `CrashLoopBackOff` or `3/3, ProgressDeadlineExceeded`. Empty if there is nothing to report. */
export function healthLabel({ ready, reason }: Health): string {
  return ready !== '' && reason !== '' ? `${ready}, ${reason}` : ready || reason
}

/** Null (neutral) if it is unknown whether the condition should be True or False. */
export function conditionMeaning(kind: KindName, type: string, status: string): Meaning | null {
  if (status !== 'True' && status !== 'False') return 'unknown'
  const { positive = [], negative = [] } = kindInfo(kind).conditions ?? {}
  const isNegative = negative.includes(type) || negativeConditions.includes(type)
  if (!isNegative && !positive.includes(type) && !positiveConditions.includes(type)) return null
  return (status === 'True') === isNegative ? 'bad' : 'good'
}

const warningWords =
  /^(Pending|Terminating|Released|Progressing|Suspended|Warning|OutOfSync|Waiting|Ready,Sched.*)$/
const failureWords =
  /^(Lost|NotReady.*|Evicted|OOMKilled|Denied|False|Degraded|Unhealthy|Failed.*|Err[A-Z].*)$|(BackOff|Error)$/

/** Flags problems in the status cells of kinds without health rules. Never `good`: the object was not checked. */
export function statusWordMeaning(word: string): Meaning | null {
  if (failureWords.test(word)) return 'bad'
  return warningWords.test(word) ? 'warning' : word === 'Unknown' ? 'unknown' : null
}
