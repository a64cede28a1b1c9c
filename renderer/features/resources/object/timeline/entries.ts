import type { EventRecord, Revision, Tone } from '#shared/ipc/index.ts'
import { at, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { getConditions } from '../summary/conditions.ts'

/** A point or interval on an object's timeline. */
export interface TimelineEntry {
  readonly id: string
  readonly type: 'event' | 'change' | 'condition' | 'container'
  /** The row label: an event reason, a container name, or a category such as "Conditions". */
  readonly lane: string
  /** Milliseconds since the epoch. */
  readonly from: number
  /** Equals `from` for a point in time. Null if the entry is ongoing. */
  readonly to: number | null
  readonly tone: Tone | null
  readonly title: string
  readonly detail: string
  /** Number of occurrences. Always 1 for entries other than events. */
  readonly count: number
  readonly source: string
}

/** Returns all timeline entries of an object, newest first. */
export function buildTimeline(
  object: KubeObject,
  revisions: readonly Revision[],
  events: readonly EventRecord[],
): readonly TimelineEntry[] {
  const created = Date.parse(object.metadata.creationTimestamp ?? '')
  const entries = [
    ...events.map(toEventEntry),
    ...omitInitialRevision(revisions).map(toChangeEntry),
    ...getConditionEntries(object),
    ...getContainerEntries(object),
    { ...createEntry('change', '', 'Changes', created), id: 'created', title: `${object.kind} created` },
  ]
  return entries
    .filter(({ from }) => from > 0)
    .sort((a, b) => getEndTime(b) - getEndTime(a) || (a.id < b.id ? -1 : 1))
}

/** Drops the oldest observed revision, which is the initial state rather than a change. */
function omitInitialRevision(revisions: readonly Revision[]): readonly Revision[] {
  const initialRevision = revisions.findLast(({ origin }) => origin === 'observed')
  return revisions.filter(revision => revision !== initialRevision)
}

/** Ongoing entries use their start time, so that they do not always sort first. */
export function getEndTime({ from, to }: TimelineEntry): number {
  return to ?? from
}

export function toEventEntry({
  id,
  type,
  reason,
  message,
  source,
  fieldPath,
  count,
  firstSeen,
  lastSeen,
}: EventRecord): TimelineEntry {
  const [, container] = /\{([^}]+)\}$/.exec(fieldPath) ?? []
  return {
    ...createEntry('event', id, reason || 'no reason', firstSeen),
    to: lastSeen,
    tone: type === 'Warning' ? 'warning' : type === 'Normal' ? null : 'unknown',
    title: container === undefined ? reason : `${reason} · ${container}`,
    detail: message,
    count,
    source,
  }
}

function toChangeEntry({
  id,
  origin,
  label,
  timestamp,
  managers,
  isStatusOnly,
  part,
}: Revision): TimelineEntry {
  const title =
    origin === 'stored' || part === 'template' ? label : isStatusOnly ? 'Status changed' : 'Object changed'
  return {
    ...createEntry('change', id, origin === 'stored' ? 'Revisions' : 'Changes', timestamp),
    title,
    detail: origin === 'stored' ? '' : label,
    source: managers.join(', '),
  }
}

function getConditionEntries(object: KubeObject): readonly TimelineEntry[] {
  return getConditions(object).map(({ type, status, reason, message, since, tone }) => ({
    ...createEntry('condition', type, 'Conditions', since ?? 0),
    tone,
    title: `${type} became ${status === '' ? 'unknown' : status}`,
    detail: [reason, message].filter(text => text !== '').join(': '),
  }))
}

/** Returns each container's current and previous run. The Pod status records no earlier runs. */
function getContainerEntries(object: KubeObject): readonly TimelineEntry[] {
  return ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses']
    .flatMap(field => listAt(object, 'status', field))
    .flatMap(status => {
      const name = textAt(status, 'name')
      const restarts = numberAt(status, 'restartCount') ?? 0
      return [
        ...getTerminatedEntries(name, at(status, 'lastState', 'terminated'), 'last'),
        ...getTerminatedEntries(name, at(status, 'state', 'terminated'), 'ended'),
        ...getRunningEntries(name, status, restarts),
      ]
    })
}

function getTerminatedEntries(name: string, terminated: unknown, key: string): readonly TimelineEntry[] {
  const startedAt = Date.parse(textAt(terminated, 'startedAt'))
  const finishedAt = Date.parse(textAt(terminated, 'finishedAt'))
  if (Number.isNaN(startedAt) || Number.isNaN(finishedAt)) return []
  const exitCode = numberAt(terminated, 'exitCode') ?? 0
  return [
    {
      ...createEntry('container', `${name} ${key} ${startedAt}`, name, startedAt),
      to: finishedAt,
      tone: exitCode === 0 ? null : 'bad',
      title: `${name} exited with code ${exitCode}`,
      detail: [textAt(terminated, 'reason'), textAt(terminated, 'message')]
        .filter(text => text !== '')
        .join(': '),
    },
  ]
}

function getRunningEntries(name: string, status: unknown, restarts: number): readonly TimelineEntry[] {
  const startedAt = Date.parse(textAt(status, 'state', 'running', 'startedAt'))
  if (Number.isNaN(startedAt)) return []
  const isReady = at(status, 'ready') === true
  return [
    {
      ...createEntry('container', `${name} running`, name, startedAt),
      to: null,
      tone: isReady ? 'good' : 'warning',
      title: `${name} started`,
      detail: `${isReady ? 'Running and ready' : 'Running, not ready'}${restarts > 0 ? `, after ${pluralize(restarts, 'restart')}` : ''}.`,
    },
  ]
}

function createEntry(type: TimelineEntry['type'], key: string, lane: string, time: number) {
  return {
    id: `${type} ${key}`,
    type,
    lane,
    from: time,
    to: time,
    tone: null,
    detail: '',
    count: 1,
    source: '',
  }
}
