import type { ObjectRef } from '#shared/kube/index.ts'
import { stateStream } from './define.ts'
import type { OverviewSource } from './overview.ts'
import { contextId, noParams, z } from './schemas.ts'

/** An Event, normalized from `v1` or `events.k8s.io/v1`. */
export interface EventRecord {
  readonly id: string
  readonly type: string
  readonly reason: string
  readonly message: string
  /** The reporting component and its host, if any. */
  readonly source: string
  /** For example `spec.containers{web}`. Empty if the event concerns the whole object. */
  readonly fieldPath: string
  readonly count: number
  /** Milliseconds since the epoch. */
  readonly firstSeen: number
  readonly lastSeen: number
}

/** Events with the same object and reason whose messages differ only in numbers and names. */
export interface EventGroup extends Omit<EventRecord, 'fieldPath'> {
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** The involved object. Null if its kind is not served. */
  readonly objectRef: ObjectRef | null
  /** The newest event's message. */
  readonly message: string
  /** The number of Event objects. */
  readonly eventCount: number
  /** The sum of the events' `count` fields. */
  readonly count: number
}

/** A filter value and the number of groups that have it. */
export interface EventFacet {
  readonly value: string
  readonly groupCount: number
}

export interface EventGroups {
  readonly source: OverviewSource
  /** Newest first. */
  readonly groups: readonly EventGroup[]
  /** The number of groups that match the filter, out of `total`. */
  readonly matchCount: number
  readonly total: number
  readonly eventCount: number
  /** The number of events dropped because of the size limit. */
  readonly omitted: number
  readonly types: readonly EventFacet[]
  readonly reasons: readonly EventFacet[]
  readonly kinds: readonly EventFacet[]
  readonly namespaces: readonly EventFacet[]
}

/** Groups beyond this limit are reachable only by filtering. */
export const maxEventGroups = 300

export interface ObjectEvents {
  readonly source: OverviewSource
  /** Newest first. */
  readonly events: readonly EventRecord[]
  readonly omitted: number
}

const filterValuesSchema = z.array(z.string().max(300)).max(200)
const filterSchema = z.strictObject({
  /** Each list matches any of its values. An empty list matches everything. */
  types: filterValuesSchema,
  reasons: filterValuesSchema,
  kinds: filterValuesSchema,
  namespaces: filterValuesSchema,
  /** Search terms, all of which must match. */
  text: z.string().max(500),
})
export type EventFilter = import('zod').infer<typeof filterSchema>

export const events = {
  'events.groups': stateStream<EventGroups>()(
    z.strictObject({ context: contextId, filter: filterSchema }),
    filterSchema,
  ),
  /** Streams an object's events. Matching by UID excludes earlier objects with the same name. */
  'events.object': stateStream<ObjectEvents>()(
    z.strictObject({
      context: contextId,
      /** Empty for a cluster-scoped object, whose events can be in any namespace. */
      namespace: z.string().max(253),
      uid: z.string().min(1).max(100),
    }),
    noParams,
  ),
}
