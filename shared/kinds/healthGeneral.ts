/**
 * Infers health for kinds that have no specific rule. Each condition, state field and replica count yields a
 * signal, such as `failure` or `good`, and the signal with the highest priority wins. Keep this file
 * independent of any kind or API group.
 */
import {
  at,
  type Fields,
  fieldsOf,
  isMapping,
  listOf,
  numberAt,
  numberOf,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import { classifyText, type KeywordClass, polarityOf } from './healthKeywords.ts'
import { hasStatus, health, statusOf, withDetails } from './healthRules.ts'
import type { Health, HealthState } from './types.ts'

interface Signal {
  readonly type: KeywordClass
  readonly reason: string
  /** The condition or the part of the status that gave the signal. */
  readonly source: unknown
}

/**
 * `absent` (not ready) ranks below `paused` and `activity` (in progress), so an unready object that is
 * paused or progressing is not reported as degraded.
 */
const priorities: Readonly<Record<KeywordClass, number>> = {
  failure: 6,
  paused: 5,
  activity: 4,
  absent: 3,
  good: 2,
  unknown: 1,
}
const statesBySignal: Readonly<Record<KeywordClass, HealthState>> = {
  failure: 'degraded',
  paused: 'suspended',
  activity: 'progressing',
  absent: 'degraded',
  good: 'healthy',
  unknown: 'unknown',
}

/** Limits the work for objects with very long lists or maps in their status. */
const maxEntries = 100

export const waitingForStatus: Health = health('progressing', 'Waiting for status')

export function generalHealth(object: unknown): Health {
  if (isPaused(object)) return health('suspended', 'Paused')
  const status = fieldsOf(at(object, 'status'))
  const generation = numberAt(object, 'metadata', 'generation') ?? 0
  const replicas = getReplicaCounts(object, status)
  const ready = replicas === null ? '' : `${replicas.ready}/${replicas.desired}`
  const fieldSignals = getFieldSignals(status)
  const conditionSignals = getConditionSignals(
    status.conditions,
    generation,
    /^(complete|succe)/i.test(getMainState(status)),
  )
  // If the phase is unrecognized, only a summary condition such as Ready can mark the object healthy. A
  // condition such as Initialized is not enough.
  const hasUnknownPhase = fieldSignals.some(candidate => candidate?.type === 'unknown')
  const signal = pickTopSignal([
    ...conditionSignals.filter(
      candidate =>
        !hasUnknownPhase || candidate?.type !== 'good' || polarityOf(candidate.reason) === 'summary',
    ),
    ...fieldSignals,
    ...getNestedSignals(status, generation),
    replicas && getReplicaSignal(replicas, status),
  ])
  // Many controllers do not advance observedGeneration while they fail, so a failure still counts.
  if (isOutdated(status, generation) && signal?.type !== 'failure')
    return health('progressing', 'Updating', ready)
  if (signal === null)
    return ready === '' && isStatusEmpty(object) ? waitingForStatus : health(null, '', ready)
  const result = health(statesBySignal[signal.type], signal.reason, ready)
  return signal.type === 'good' ? result : withDetails(result, signal.source, status)
}

function pickTopSignal(signals: readonly (Signal | null)[]): Signal | null {
  let best: Signal | null = null
  for (const signal of signals)
    if (signal !== null && (best === null || priorities[signal.type] > priorities[best.type])) best = signal
  return best
}

/** Whether the status exists but is empty. A missing status does not count: many kinds never have one. */
function isStatusEmpty(object: unknown): boolean {
  const conditions = at(object, 'status', 'conditions')
  if (conditions !== undefined) return listOf(conditions).length === 0
  return isMapping(at(object, 'status')) && !hasStatus(object)
}

function isPaused(object: unknown): boolean {
  const spec = fieldsOf(at(object, 'spec'))
  const flags = [spec.paused, spec.pause, spec.suspend, spec.suspended, at(spec, 'updateStrategy', 'paused')]
  const annotations = fieldsOf(at(object, 'metadata', 'annotations'))
  return (
    flags.includes(true) ||
    Object.keys(annotations).some(key => key.endsWith('/paused') && annotations[key] === 'true')
  )
}

function isOutdated(source: unknown, generation: number): boolean {
  const value = at(source, 'observedGeneration')
  const observed = typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : numberOf(value)
  // Some controllers serialize the field but never set it.
  return observed !== null && observed !== 0 && observed < generation
}

function getConditionSignals(
  value: unknown,
  generation: number,
  isFinished = false,
): readonly (Signal | null)[] {
  // Some controllers append conditions as a history. The last entry of each type is current.
  const byType = new Map<string, unknown>()
  for (const condition of listOf(value).slice(-maxEntries)) byType.set(textAt(condition, 'type'), condition)
  const conditions = [...byType.values()]
  const isSummary = (condition: unknown): boolean => polarityOf(textAt(condition, 'type')) === 'summary'
  const summaries = conditions.filter(isSummary)
  const isReady =
    summaries.length > 0 ? summaries.every(condition => statusOf(condition) === 'True') : isFinished
  // Put summary conditions such as Ready first, so that they supply the reason in a tie.
  return [...summaries, ...conditions.filter(condition => !isSummary(condition))].map(condition => {
    const signal = getConditionSignal(condition)
    if (signal === null || (isReady && isIgnoredWhenReady(condition, signal))) return null
    // The Ready condition can be current even if component conditions are from an older generation.
    const isStale = (isSummary(condition) || !isReady) && isOutdated(condition, generation)
    return isStale && signal.type !== 'failure'
      ? { type: 'activity', reason: 'Updating', source: null }
      : signal
  })
}

/** A disabled or pending component is ignored while the object reports that it is ready. */
function isIgnoredWhenReady(condition: unknown, { type }: Signal): boolean {
  if (statusOf(condition) === 'True') return type === 'absent'
  return polarityOf(textAt(condition, 'type')) === null || (type !== 'failure' && type !== 'paused')
}

function getConditionSignal(condition: unknown): Signal | null {
  const name = textAt(condition, 'type')
  const reason = textAt(condition, 'reason')
  const status = statusOf(condition)
  const type =
    status === 'True'
      ? classifyTrueCondition(name, reason)
      : classifyUnmetCondition(condition, name, reason, status)
  if (type === null) return null
  const fallback = status === 'True' ? name : status === 'False' ? `Not ${name}` : `${name}: Unknown`
  return { type, reason: type === 'good' ? name : reason || fallback, source: condition }
}

function classifyTrueCondition(name: string, reason: string): KeywordClass | null {
  const reasonClass = classifyText(reason)
  switch (polarityOf(name)) {
    case 'summary':
    case 'positive':
      return 'good'
    case 'negative':
      return 'failure'
    case 'unready':
      return reasonClass === 'activity' || reasonClass === 'failure' ? reasonClass : 'absent'
    case 'paused':
      return 'paused'
    case 'activity':
      // By the Deployment convention, Progressing stays True after a rollout and its reason changes.
      return reasonClass === 'good' && name === 'Progressing' ? null : 'activity'
    default:
      return null
  }
}

function classifyUnmetCondition(
  condition: unknown,
  name: string,
  reason: string,
  status: string,
): KeywordClass | null {
  const reasonClass = classifyText(reason)
  const polarity = polarityOf(name)
  if (polarity === 'activity')
    return reasonClass === 'failure' || reasonClass === 'paused' ? reasonClass : null
  if (polarity === null) return reasonClass === 'failure' && status === 'False' ? reasonClass : null
  if (polarity !== 'summary' && polarity !== 'positive') return null
  const severity = textAt(condition, 'severity')
  if (severity === 'Info') return 'activity'
  if (reasonClass === 'failure' || (severity === 'Error' && status === 'False')) return 'failure'
  if (reasonClass === 'paused' || reasonClass === 'activity') return reasonClass
  return status === 'False' ? 'absent' : 'activity'
}

const stateFieldPattern = /(phase|state|status|statuses|health|result|compliant)$/i
const mainStatePattern = /^(phase|state|status|health)$/
const readyFieldPattern = /^(ready|healthy|available|readyToUse|pass|passed)$/
const errorFieldPattern = /^(error|errorMessage|failureReason|failureMessage)$/

const failureListPattern = /^(errors|failures|failed[A-Z]\w*)$/
const historyFieldPattern = /^(last|previous)|history/i

function getMainState({ phase, state, status }: Fields): string {
  return stringOf(phase) || stringOf(state) || stringOf(status)
}

function getFieldSignals(source: Fields): readonly (Signal | null)[] {
  return Object.keys(source)
    .slice(0, maxEntries)
    .map((name): Signal | null => {
      const value = source[name]
      if (typeof value === 'boolean' && readyFieldPattern.test(name))
        return { type: value ? 'good' : 'absent', reason: `${name}: ${value}`, source }
      if (errorFieldPattern.test(name)) {
        const message = typeof value === 'string' ? value : textAt(value, 'message')
        return message === '' ? null : { type: 'failure', reason: 'Error', source: { message } }
      }
      if (failureListPattern.test(name) && typeof value === 'object' && Object.keys(value ?? {}).length > 0)
        return { type: 'failure', reason: name, source }
      if (typeof value !== 'string' || value === '' || !stateFieldPattern.test(name)) return null
      const type = classifyText(value)
      if (mainStatePattern.test(name)) return { type: type ?? 'unknown', reason: value, source }
      // A field such as `backupStatus: Disabled` describes one feature, not the object.
      return type === null || /^disabled$/i.test(value) ? null : { type, reason: value, source }
    })
}

/** Reads signals from nested status fields, such as `parents[].conditions` and `health.status`. */
function getNestedSignals(status: Fields, generation: number): readonly (Signal | null)[] {
  const signals: (Signal | null)[] = []
  for (const name of Object.keys(status).slice(0, maxEntries)) {
    if (name === 'conditions' || historyFieldPattern.test(name)) continue
    const value = status[name]
    const parts = Array.isArray(value)
      ? value
      : /statuses$/i.test(name)
        ? Object.values(fieldsOf(value))
        : [value]
    for (const part of parts.slice(0, maxEntries)) {
      if (!isMapping(part)) continue
      if (Array.isArray(part.conditions))
        signals.push(pickTopSignal(getConditionSignals(part.conditions, generation)))
      else if (
        stateFieldPattern.test(name) ||
        (Array.isArray(value) && getMainState(status) === '' && getMainState(part) !== '')
      ) {
        const signal = pickTopSignal(getFieldSignals(part))
        if (signal?.type !== 'unknown') signals.push(signal)
      }
    }
  }
  return signals
}

interface ReplicaCounts {
  readonly ready: number
  readonly desired: number
}

function getReplicaCounts(object: unknown, status: Fields): ReplicaCounts | null {
  const ratio = /^(\d+)\/(\d+)$/.exec(stringOf(status.ready) || textAt(status, 'scale', 'statusReplicas'))
  if (ratio !== null) return { ready: Number(ratio[1]), desired: Number(ratio[2]) }
  const desired =
    numberAt(object, 'spec', 'replicas') ??
    numberOf(status.desiredReplicas ?? status.desiredNumberScheduled ?? status.replicas)
  const ready =
    numberOf(status.readyReplicas ?? status.availableReplicas ?? status.numberReady) ??
    // Go omits zero counts.
    (status.updatedReplicas === undefined && status.unavailableReplicas === undefined ? null : 0)
  return desired === null || ready === null ? null : { ready, desired }
}

function getReplicaSignal({ ready, desired }: ReplicaCounts, status: Fields): Signal | null {
  if (desired === 0) return null
  if (ready < desired) return { type: ready === 0 ? 'absent' : 'activity', reason: '', source: null }
  const updated = numberOf(status.updatedReplicas ?? status.updatedNumberScheduled)
  return updated !== null && updated < Math.max(desired, numberOf(status.replicas) ?? 0)
    ? { type: 'activity', reason: `${updated} updated`, source: null }
    : { type: 'good', reason: '', source: null }
}
