import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { fieldsOf, guessResourceName, identityOf, parseApiVersion, stringOf } from '#shared/kube/index.ts'
import type { HealthEvent } from './types.ts'

const maxEvents = 10

/** Has each Event twice: by `kind/namespace/name`, and by the webhook its message names (`/` if none). */
export type EventIndex = ReadonlyMap<string, readonly HealthEvent[]>

export function indexEvents(events: readonly KubeObject[]): EventIndex {
  const sorted = events.map(readEvent).sort((a, b) => b.at - a.at)
  return new Map([
    ...Map.groupBy(sorted, ({ message }) => /webhook "([^"]+)"/.exec(message)?.[1] ?? '/'),
    ...Map.groupBy(sorted, ({ involvedObject: { kind, ref } }) => `${kind}/${ref.namespace}/${ref.name}`),
  ])
}

/** Events that name a webhook or are about its Service or Pods, newest first. */
export function findWebhookEvents(
  { webhook, path: { service } }: WebhookEntry,
  index: EventIndex,
): readonly HealthEvent[] {
  const keys = [
    webhook.name,
    `Service/${service?.ref.namespace}/${service?.ref.name}`,
    ...(service?.pods ?? []).map(({ ref }) => `Pod/${ref.namespace}/${ref.name}`),
  ]
  return [...new Set(keys.flatMap(key => index.get(key) ?? []))]
    .sort((a, b) => b.at - a.at)
    .slice(0, maxEvents)
}

function messageOf(event: KubeObject): string {
  return stringOf(event.message) || stringOf(event.note)
}

function readEvent(event: KubeObject): HealthEvent {
  const involvedObject = fieldsOf(event.involvedObject ?? event.regarding)
  const { group, version } = parseApiVersion(stringOf(involvedObject.apiVersion))
  const kind = stringOf(involvedObject.kind)
  const series = fieldsOf(event.series)
  const times = [series.lastObservedTime, event.lastTimestamp, event.deprecatedLastTimestamp, event.eventTime]
  const timestamp =
    times.map(stringOf).find(time => time !== '') ?? stringOf(fieldsOf(event.metadata).creationTimestamp)
  return {
    involvedObject: {
      kind,
      ref: {
        resource: { group, version, resource: guessResourceName(kind) },
        namespace: stringOf(involvedObject.namespace) || identityOf(event).namespace,
        name: stringOf(involvedObject.name),
      },
    },
    type: stringOf(event.type),
    reason: stringOf(event.reason),
    message: messageOf(event).slice(0, 1000),
    at: Date.parse(timestamp) || 0,
  }
}
