/** Combines everything that one action caused into one change. */
import type { Fact } from './facts.ts'
import { keyOf } from './objects.ts'

/** The longest expected delay between a write and its controller's first reaction. */
const reactionMs = 30_000
/** The default `progressDeadlineSeconds`, and twice Helm's default timeout for hooks. */
const rolloutMs = 600_000

const isWithin = (time: number, start: number, ms: number): boolean => time >= start && time <= start + ms

export function foldFacts(facts: readonly Fact[]): readonly Fact[] {
  const byObject = Map.groupBy(
    facts.toSorted((a, b) => a.time - b.time),
    ({ object }) => keyOf(object),
  )
  const rows = [...byObject.values()].flatMap(own => [
    ...foldRollouts(own),
    ...findScaling(own),
    ...findPodStops(own),
  ])
  // The objects that Helm wrote are listed under the revision that wrote them.
  const byRevision = Map.groupBy(rows, ({ release = '', time, manager, type, source }) => {
    const revision = byObject
      .get(release)
      ?.findLast(other => other.source === 'helm' && isWithin(time, other.time, rolloutMs))
    const isByHelm = manager === revision?.manager || (manager === '' && source !== 'event')
    return type !== 'deleted' && isByHelm ? revision : undefined
  })
  return (byRevision.get(undefined) ?? []).map(row => {
    const objects = byRevision.get(row)?.map(({ object }) => [keyOf(object), object] as const)
    return objects ? { ...row, related: [...new Map(objects).values()] } : row
  })
}

/** Adds each rollout to the write that started it, if the object's metadata still has that write. */
function foldRollouts(facts: readonly Fact[]): readonly Fact[] {
  const rows = facts.filter(
    fact => fact.source !== 'rollout' && !fact.step && !fact.podStop && fact.replicas === undefined,
  )
  for (const rollout of facts.filter(({ source }) => source === 'rollout')) {
    const writes = rows.filter(({ time, trigger }) => trigger && isWithin(rollout.time, time, reactionMs))
    const write = writes.find(({ trigger }) => trigger === 'creation') ?? writes.at(-1)
    if (write === undefined) rows.push(rollout)
    else {
      const summary = write.trigger === 'template' ? rollout.summary : `${write.summary}. ${rollout.summary}`
      const { source, related } = rollout
      rows[rows.indexOf(write)] = { ...write, source, related, summary, trigger: undefined }
    }
  }
  return rows
}

/** Takes the time from the event that reached the current size, unless a rollout caused that event. */
function findScaling(facts: readonly Fact[]): readonly Fact[] {
  const scale = facts.find(({ replicas }) => replicas !== undefined)
  const event = facts.findLast(({ step, time }) => {
    if (step === undefined || step.to !== scale?.replicas) return false
    const isRollout = ({ step: old, related, time: start }: Fact): boolean =>
      old
        ? old.set !== step.set &&
          old.from >= step.to &&
          old.to < step.to &&
          isWithin(time, start - reactionMs, rolloutMs)
        : step.from === 0 && related?.[0]?.name === step.set && isWithin(time, start, reactionMs)
    return step.to < step.from || !facts.some(isRollout)
  })
  return scale && event ? [{ ...scale, time: event.time, source: 'event' }] : []
}

/** One row for all the containers of a stopped Pod, unless another fact explains the stop. */
function findPodStops(facts: readonly Fact[]): readonly Fact[] {
  const explanations = facts.filter(({ type, podStop }) => type === 'deleted' && podStop !== 'unexplained')
  const rows: Fact[] = []
  for (const stop of facts.filter(({ podStop }) => podStop === 'unexplained'))
    if (![...explanations, ...rows].some(({ time }) => Math.abs(time - stop.time) <= reactionMs))
      rows.push(stop)
  return rows
}
