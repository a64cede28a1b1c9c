import { containerStatusOf, type LogRequest, type PodLogs } from '#main/offline/simulator/server/index.ts'
import { type Clock, pause } from '#shared/async/index.ts'
import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import { seededRandom } from './activity.ts'
import { getLogProfile, type LogProfile } from './logProfiles.ts'

interface Line {
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly text: string
}

/** One run of a container, from start to exit. */
interface ContainerRun {
  readonly seed: string
  readonly start: number
  /** Null while the container is running. */
  readonly end: number | null
  readonly hasFailed: boolean
}

/** A slot is one `intervalMs` period with one log entry. Older slots are dropped, as by log rotation. */
const maxSlots = 5000

/**
 * Generates logs for the sample Pods. Output depends only on the Pod and the time, so repeated requests
 * return the same lines.
 */
export function createSamplePodLogs(clock: Clock): PodLogs {
  return { read: request => streamLogs(request, clock) }
}

async function* streamLogs(request: LogRequest, clock: Clock): AsyncGenerator<string> {
  const { pod, container, isPrevious, tailLines, follow, signal } = request
  const run = getRun(pod, container, isPrevious)
  const profile = getLogProfile(container)
  let until = clock.now()
  const lines = getLinesBetween(pod, profile, run, request.since ?? 0, until)
  const tail = tailLines === null ? lines : lines.slice(Math.max(0, lines.length - tailLines))
  yield tail.map(line => formatLine(line, request.timestamps)).join('')
  while (follow && run.end === null && !signal.aborted) {
    await pause(clock, profile.intervalMs / 2, signal)
    const now = clock.now()
    // The previous range excluded `until`, so include it now.
    const newLines = getLinesBetween(pod, profile, run, until, now).filter(({ time }) => time >= until)
    until = now
    if (newLines.length > 0) yield newLines.map(line => formatLine(line, request.timestamps)).join('')
  }
}

function getRun(pod: KubeObject, container: string, isPrevious: boolean): ContainerRun {
  const status = containerStatusOf(pod, container)
  const state = isMapping(status.state) ? status.state : {}
  const previous = isMapping(status.lastState) ? status.lastState.terminated : undefined
  const current = state.running ?? state.terminated ?? previous
  const selected = isPrevious ? previous : current
  const fields = isMapping(selected) ? selected : {}
  const start = Date.parse(String(fields.startedAt ?? pod.metadata.creationTimestamp ?? '')) || 0
  const end = Date.parse(String(fields.finishedAt ?? '')) || null
  const hasFailed = Number(fields.exitCode ?? 0) !== 0
  return { seed: `${pod.metadata.uid}/${container}/${start}`, start, end, hasFailed }
}

/** Returns the lines in the time range [from, until). */
function getLinesBetween(
  pod: KubeObject,
  profile: LogProfile,
  run: ContainerRun,
  from: number,
  until: number,
): readonly Line[] {
  const end = Math.min(until, run.end ?? until)
  const { intervalMs } = profile
  const lastSlot = Math.floor(end / intervalMs)
  const firstSlot = Math.max(Math.floor(Math.max(from, run.start) / intervalMs), lastSlot - maxSlots)
  const lines: Line[] =
    firstSlot <= Math.floor(run.start / intervalMs)
      ? generateLines(profile.startup, 'begin', run.start, pod, run)
      : []
  for (let slot = firstSlot; slot <= lastSlot; slot++) {
    const time = slot * intervalMs + Math.floor(createRandom(`${run.seed}@${slot}`)() * intervalMs * 0.8)
    if (time > run.start) lines.push(...generateLines(profile.recurring, `${slot}`, time, pod, run))
  }
  if (run.hasFailed && run.end !== null && profile.failure !== undefined)
    lines.push(...generateLines(profile.failure, 'fail', run.end - 50, pod, run))
  return lines.filter(({ time }) => time >= from && time < end)
}

function generateLines(
  generate: LogProfile['recurring'],
  seedSuffix: string,
  time: number,
  pod: KubeObject,
  { seed }: ContainerRun,
): Line[] {
  const random = createRandom(`${seed}/${seedSuffix}`)
  return generate({ random, now: time, pod: pod.metadata.name }).map((text, index) => ({
    time: time + index,
    text,
  }))
}

/** RFC 3339 with nanoseconds, as containerd writes it. */
function formatLine({ time, text }: Line, includeTimestamp: boolean): string {
  if (!includeTimestamp) return `${text}\n`
  const nanoseconds = String(Math.floor(createRandom(`${time}${text}`)() * 1_000_000)).padStart(6, '0')
  return `${new Date(time).toISOString().slice(0, -1)}${nanoseconds}Z ${text}\n`
}

/** Returns a random number generator seeded with the string's FNV-1a hash. */
function createRandom(seed: string): () => number {
  let state = 0x811c9dc5
  for (let index = 0; index < seed.length; index++)
    state = Math.imul(state ^ seed.charCodeAt(index), 0x01000193)
  return seededRandom(state)
}
