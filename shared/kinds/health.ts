/** Health for every view: `healthOf` for objects and `rowHealthOf` for Table rows. The two must agree. */
import { at, type KubeObject, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { generalHealth, waitingForStatus } from './healthGeneral.ts'
import { polarityOf } from './healthKeywords.ts'
import { findHealthOverride } from './healthOverrides.ts'
import { health, noStatusHealth, withDetails } from './healthRules.ts'
import { isBuiltInGroup, kindInfo } from './info.ts'
import type { GroupKind } from './lookup.ts'
import type { CellGetter, Health, HealthState, KindInfo } from './types.ts'

type Tone = 'good' | 'warning' | 'bad' | 'unknown'

const terminatingHealth = health('progressing', 'Terminating')

/** Never throws, whatever the shape of the object. */
export function healthOf(object: KubeObject): Health {
  const deletedAt = at(object, 'metadata', 'deletionTimestamp')
  if (typeof deletedAt === 'string') return withDetails(terminatingHealth, { lastTransitionTime: deletedAt })
  const kind = { group: parseApiVersion(textAt(object, 'apiVersion')).group, kind: textAt(object, 'kind') }
  const result = getHealthRule(kind)?.(object) ?? health(null)
  return result === waitingForStatus && isSnapshotManifest(object) ? noStatusHealth : result
}

/** No controller will report on such an object. A snapshot gives it a UID, but no creation time. */
function isSnapshotManifest({ metadata, status }: KubeObject): boolean {
  return !status && textAt(metadata, 'uid') !== '' && textAt(metadata, 'creationTimestamp') === ''
}

function getHealthRule(kind: GroupKind): KindInfo['health'] {
  const builtInRule = kindInfo(kind).health
  return builtInRule !== undefined || isBuiltInGroup(kind.group)
    ? builtInRule
    : (findHealthOverride(kind) ?? generalHealth)
}

/** False for built-in kinds that report no state, such as ConfigMap. */
export function canHaveHealth(kind: GroupKind): boolean {
  return getHealthRule(kind) !== undefined
}

/** Whether lists of this kind must request full objects, because its Table cells do not determine its health. */
export function needsObjectForHealth(info: KindInfo): boolean {
  return info.rowHealth === undefined && canHaveHealth(info)
}

/** The health of a Table row, or undefined if the row does not determine it. */
export function rowHealthOf(
  info: KindInfo,
  row: { readonly deleting: boolean; readonly object?: KubeObject | null; readonly finalPhase?: string },
  getCell: CellGetter,
): Health | undefined {
  if (info.rowHealth !== undefined)
    return row.deleting ? terminatingHealth : info.rowHealth(getCell, row.finalPhase)
  return row.object && canHaveHealth(info) ? healthOf(row.object) : undefined
}

const tones: Readonly<Record<HealthState, Tone>> = {
  healthy: 'good',
  progressing: 'warning',
  suspended: 'warning',
  degraded: 'bad',
  unknown: 'unknown',
}

/** Returns the display tone for a health state, or null for neutral. */
export function healthTone(state: HealthState | null): Tone | null {
  return state === null ? null : tones[state]
}

/** For example `2/3`, `CrashLoopBackOff` or `3/3, ProgressDeadlineExceeded`. Empty if there is nothing to report. */
export function healthLabel({ ready, reason }: Health): string {
  return ready !== '' && reason !== '' ? `${ready}, ${reason}` : ready || reason
}

/** The text of a Health column: the label, or else the state. */
export function healthText(health: Health | undefined): string {
  return health === undefined ? '' : healthLabel(health) || (health.state ?? '')
}

/** Null (neutral) if it is unknown whether the condition should be True or False. */
export function conditionTone(kind: GroupKind, type: string, status: string): Tone | null {
  if (status !== 'True' && status !== 'False') return 'unknown'
  const { positive = [], negative = [] } = kindInfo(kind).conditions ?? {}
  const polarity = negative.includes(type)
    ? 'negative'
    : positive.includes(type)
      ? 'positive'
      : polarityOf(type)
  if (polarity === null || polarity === 'activity' || polarity === 'paused') return null
  return (status === 'True') === (polarity === 'negative' || polarity === 'unready') ? 'bad' : 'good'
}

const warningPattern =
  /^(Pending|Terminating|Released|Progressing|Suspended|Warning|OutOfSync|Waiting|Ready,Sched.*)$/
const failurePattern =
  /^(Lost|NotReady.*|Evicted|OOMKilled|Denied|False|Degraded|Unhealthy|Failed.*|Err[A-Z].*)$|(BackOff|Error)$/

/**
 * Returns the tone for a status cell of a kind without health rules. Never returns `good`, because the text
 * alone does not show that the object is healthy.
 */
export function statusTextTone(status: string): Tone | null {
  if (failurePattern.test(status)) return 'bad'
  return warningPattern.test(status) ? 'warning' : status === 'Unknown' ? 'unknown' : null
}
