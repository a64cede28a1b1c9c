import { type KubeObject, omitUndefined } from '#shared/kube/index.ts'
import { makeObject, stableSuffix, toTimestamp } from './objects.ts'

export interface EventOptions {
  readonly involvedObject: KubeObject
  readonly type?: 'Normal' | 'Warning'
  readonly reason: string
  readonly message: string
  readonly component: string
  readonly host?: string
  readonly fieldPath?: string
  /** Milliseconds since the epoch. */
  readonly firstSeen: number
  readonly lastSeen?: number
  readonly count?: number
}

/** Creates an Event with a deterministic name. */
export function makeEvent(options: EventOptions): KubeObject {
  const { involvedObject, reason, message, component, host, fieldPath } = options
  const { type = 'Normal', firstSeen, lastSeen = firstSeen, count = 1 } = options
  const { name, namespace = 'default', uid, resourceVersion } = involvedObject.metadata
  const suffix = stableSuffix(16, uid ?? '', reason, message.slice(0, 24), String(firstSeen))
  return makeObject('Event', namespace, `${name}.${suffix}`, firstSeen, {
    involvedObject: {
      kind: involvedObject.kind,
      ...(involvedObject.metadata.namespace === undefined ? {} : { namespace }),
      name,
      uid,
      apiVersion: involvedObject.apiVersion,
      ...omitUndefined({ resourceVersion, fieldPath }),
    },
    reason,
    message,
    source: { component, ...(host === undefined ? {} : { host }) },
    firstTimestamp: toTimestamp(firstSeen),
    lastTimestamp: toTimestamp(lastSeen),
    count,
    type,
    eventTime: null,
    reportingComponent: component,
    reportingInstance: host ?? '',
  })
}
