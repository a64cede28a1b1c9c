import type { Dependency, World } from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { fieldsOf, gapOf, isMapping, type Known, type WantedObjects } from '#shared/kube/index.ts'

/** A cluster state that records which requested data was unavailable. */
export interface RecordingWorld {
  readonly world: World
  /** Requested data that is still loading, without duplicates. */
  readonly wishes: () => readonly Dependency[]
  /** Read errors, without duplicates. */
  readonly gaps: () => readonly AppErrorBody[]
  /** Maps each stale kind to the time it became stale, in milliseconds since the epoch. */
  readonly stale: () => ReadonlyMap<string, number>
}

export function recordingWorld(known: World): RecordingWorld {
  const wishes = new Map<string, Dependency>()
  const gaps = new Map<string, AppErrorBody>()
  const stale = new Map<string, number>()
  const wish = (each: Dependency): void => {
    wishes.set(JSON.stringify(each, plainly), each)
  }
  const gap = (error: AppErrorBody): void => {
    gaps.set(JSON.stringify(error), error)
  }
  const answered: Answered[] = []
  const world: World = {
    minor: known.minor,
    served: known.served,
    now: known.now,
    webhookAnswer: call => known.webhookAnswer(call),
    objects: wanted => {
      const before = answered.find(each => isSame(each.wanted, wanted))
      if (before !== undefined) return before.found
      const found = withoutOdd(known.objects(wanted))
      if (answered.length >= mostAnswered) answered.shift()
      answered.push({ wanted, found })
      if (found.state === 'loading') wish({ type: 'objects', wanted })
      if (found.state === 'known' && found.staleSince !== null)
        stale.set(wanted.kind, Math.min(found.staleSince, stale.get(wanted.kind) ?? found.staleSince))
      const error = gapOf(found)
      if (error !== null && !hasNamed(found, wanted.name)) gap(error)
      return found
    },
    schema: kind => {
      const found = known.schema(kind)
      if (found.state === 'loading') wish({ type: 'schema', kind })
      if (found.state === 'unreadable') gap(found.error)
      return found
    },
    authorize: question => {
      const answer = known.authorize(question)
      if (answer === undefined) wish({ type: 'authorization', question })
      return answer
    },
  }
  return { world, wishes: () => [...wishes.values()], gaps: () => [...gaps.values()], stale: () => stale }
}

/** Recent lookups are cached because consecutive policies usually repeat them. */
interface Answered {
  readonly wanted: WantedObjects
  readonly found: Known
}
const mostAnswered = 8

const isSame = (one: WantedObjects, other: WantedObjects): boolean =>
  one.name === other.name &&
  one.kind === other.kind &&
  one.namespace === other.namespace &&
  one.version === other.version &&
  one.group === other.group

/** Filters out non-object items so that callers do not have to. */
function withoutOdd(found: Known): Known {
  if (found.state !== 'known' || found.items.every(isMapping)) return found
  return { ...found, items: found.items.filter(isMapping) }
}

const plainly = (_key: string, value: unknown): unknown => (value instanceof Map ? [...value] : value)

/** A partial list is not a gap if it contains the requested object. */
function hasNamed(found: Known, name: string): boolean {
  return (
    name !== '' && found.state === 'known' && found.items.some(item => fieldsOf(item.metadata).name === name)
  )
}
