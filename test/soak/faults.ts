/** Seeded fault injection for soak runs. */
import type { Fault, FaultProxy } from '../cluster/harness/index.ts'

export interface FaultTargets {
  readonly proxy: FaultProxy
  /** The backend process, which is suspended to simulate system sleep. */
  readonly pid: number
}

/** Injects a fault every few seconds until `deadline` (epoch ms). Returns the count of each fault. */
export async function injectFaults(
  targets: FaultTargets,
  seed: number,
  deadline: number,
): Promise<ReadonlyMap<string, number>> {
  const random = createRandom(seed)
  const counts = new Map<string, number>()
  for (;;) {
    await pause(2000 + random() * 6000)
    const [name, inject] = choose(createFaults(random), random)
    if (Date.now() >= deadline) return counts
    await inject(targets)
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
}

type NamedFault = readonly [name: string, inject: (targets: FaultTargets) => Promise<unknown>]

function createFaults(random: () => number): readonly NamedFault[] {
  const proxyFault =
    (fault: Fault): NamedFault[1] =>
    ({ proxy }) =>
      proxy.addFault(fault)
  const watchFault = { match: { watch: true }, open: true, count: 2, afterEvents: Math.floor(random() * 20) }
  const [stallMs, sleepMs] = [1000 + random() * 15_000, 1000 + random() * 8000]
  return [
    ['cut', ({ proxy }) => proxy.cut()],
    ['stall', ({ proxy }) => suspendFor(stallMs, proxy.stall, proxy.resume)],
    ['sleep', ({ pid }) => suspendFor(sleepMs, sendSignal(pid, 'SIGSTOP'), sendSignal(pid, 'SIGCONT'))],
    ['cut watches', proxyFault({ ...watchFault, action: 'cut' })],
    ['reset', proxyFault({ ...watchFault, action: 'reset' })],
    ['410', proxyFault({ ...watchFault, action: 'gone-event' })],
    ['truncated response', proxyFault({ ...watchFault, action: 'truncate' })],
    ['malformed JSON', proxyFault({ ...watchFault, action: 'malformed' })],
    ['stalled watch', proxyFault({ ...watchFault, action: 'stall', count: 1 })],
    ['500 in the stream', proxyFault({ ...watchFault, action: 'error-event', status: 500 })],
    ['429', proxyFault({ count: 3, action: 'status', status: 429, retryAfterSeconds: 1 })],
    ['503', proxyFault({ count: 3, action: 'status', status: 503 })],
    ['delayed responses', proxyFault({ count: 3, action: 'delay', delayMs: 3000 })],
  ]
}

async function suspendFor(
  ms: number,
  suspend: () => Promise<void>,
  resume: () => Promise<void>,
): Promise<void> {
  await suspend()
  await pause(ms)
  await resume()
}

const sendSignal = (pid: number, name: 'SIGSTOP' | 'SIGCONT') => (): Promise<void> =>
  Promise.resolve(void process.kill(pid, name))

function choose<T>(items: readonly T[], random: () => number): T {
  const chosen = items[Math.floor(random() * items.length)]
  if (chosen === undefined) throw new Error('cannot choose from an empty list')
  return chosen
}

export function pause(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms))
}

/** Creates a seeded pseudorandom number generator (mulberry32). */
function createRandom(seed: number): () => number {
  let state = seed >>> 0
  return () => {
    state = (state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296
  }
}
