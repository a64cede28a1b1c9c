/** Signs that an object never settles. */

import { LRUCache } from 'lru-cache'
import {
  countEndlessSyncs,
  type GroupKind,
  listOutOfSync,
  type OutOfSyncObject,
} from '#shared/kinds/index.ts'
import { formatPath, type KubeObject, numberAt, readOwnedFields } from '#shared/kube/index.ts'

/** `lastSeen` is in epoch milliseconds, and 0 if unknown. */
export type Churn = { readonly count: number; readonly lastSeen: number } & (
  | { readonly type: 'collisions' }
  | { readonly type: 'syncs'; readonly objects: readonly OutOfSyncObject[] }
  | { readonly type: 'rewrites'; readonly field: string; readonly managers: readonly string[] }
)

const minCollisions = 3
const minTakeovers = 6
const takeoverWindowMs = 600_000
const maxTakeovers = 1000
const maxTrackedObjects = 200

/** Reads the retry counters that controllers keep in a status. */
export function detectChurn({ group, kind }: GroupKind, object: KubeObject): Churn | null {
  const collisionCount = numberAt(object.status, 'collisionCount') ?? 0
  if (collisionCount >= minCollisions) return { type: 'collisions', count: collisionCount, lastSeen: 0 }
  if (group !== 'argoproj.io' || kind !== 'Application') return null
  const count = countEndlessSyncs(object)
  if (count === 0) return null
  return {
    type: 'syncs',
    count,
    lastSeen: 0,
    objects: listOutOfSync(object).filter(item => !item.requiresPruning),
  }
}

interface Takeover {
  readonly field: string
  readonly managers: readonly string[]
  readonly time: number
}

interface WriteHistory {
  readonly generation: number
  readonly managersByField: ReadonlyMap<string, readonly string[]>
  readonly takeovers: readonly Takeover[]
}

/**
 * Finds a field that managers keep taking from each other. The API server moves a field to the manager that
 * changes its value, so a single writer, such as an autoscaler, never counts.
 */
export class RewriteTracker {
  readonly #histories = new LRUCache<string, WriteHistory>({ max: maxTrackedObjects })

  /** Call for each update of a watched object. */
  observe(object: KubeObject, now: number): Churn | null {
    const { uid } = object.metadata
    const generation = numberAt(object.metadata, 'generation') ?? 0
    if (!uid || generation < 2) return null
    let history = this.#histories.get(uid) ?? { generation, managersByField: new Map(), takeovers: [] }
    if (history.generation !== generation) history = { generation, ...recordWrite(history, object, now) }
    this.#histories.set(uid, history)
    for (const [field, takeovers] of Map.groupBy<string, Takeover>(history.takeovers, item => item.field)) {
      if (takeovers.length < minTakeovers) continue
      const managers = [...new Set(takeovers.flatMap(item => item.managers))].sort()
      return {
        type: 'rewrites',
        field,
        managers,
        count: takeovers.length,
        lastSeen: takeovers.at(-1)?.time ?? now,
      }
    }
    return null
  }
}

function recordWrite(
  history: WriteHistory,
  object: KubeObject,
  now: number,
): Omit<WriteHistory, 'generation'> {
  const managersByField = new Map<string, readonly string[]>()
  for (const { owner, paths } of readOwnedFields(object))
    for (const field of paths
      .map(path => formatPath(path))
      .filter(path => !/^\.?(status|metadata)\b/.test(path)))
      managersByField.set(field, [...(managersByField.get(field) ?? []), owner.manager])
  const takeovers = history.takeovers.filter(({ time }) => now - time < takeoverWindowMs)
  for (const [field, managers] of managersByField)
    if (history.managersByField.get(field)?.every(manager => !managers.includes(manager)))
      takeovers.push({ field, managers, time: now })
  return { managersByField, takeovers: takeovers.slice(-maxTakeovers) }
}
