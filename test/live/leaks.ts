/** Detects leaks in a running backend by counting open files and heap objects. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'

/** Classes whose instances must be released: sockets, timers, listeners and streams. */
const trackedClasses = [
  'TLSSocket',
  'Timeout',
  'Listener',
  'AbortController',
  'Pool',
  'Client',
  'Session',
  'Transport',
  'Reflector',
  'CollectionReader',
  'WatchConnection',
  'PhaseTracker',
  'WakeSignal',
  'Heartbeat',
  'RowStore',
  'RowView',
  'TableViewStream',
]

/** Waits up to 30 s for a condition. Does not throw on timeout, so callers must assert afterward. */
export async function eventually(condition: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 30_000
  while (!(await condition()) && Date.now() < deadline) await new Promise(resolve => setTimeout(resolve, 50))
}

export const countOpenFiles = (pid: number): number => readdirSync(`/proc/${pid}/fd`).length

/** Environment that makes the backend write a heap snapshot to `file` on SIGUSR2. */
export const heapProbeEnv = (file: string): Readonly<Record<string, string>> => ({
  NODE_OPTIONS: `--import=${new URL('./probe.mjs', import.meta.url)}`,
  GATEHOUSE_TEST_HEAP: file,
})

/** Takes a heap snapshot and counts the live instances of each tracked class. */
export async function countLiveObjects(pid: number, file: string): Promise<ReadonlyMap<string, number>> {
  rmSync(file, { force: true })
  process.kill(pid, 'SIGUSR2')
  const deadline = Date.now() + 60_000
  while (!existsSync(file)) {
    if (Date.now() > deadline) throw new Error('the engine wrote no heap snapshot')
    await new Promise(resolve => setTimeout(resolve, 50))
  }
  const { snapshot, nodes, strings } = JSON.parse(readFileSync(file, 'utf8')) as {
    readonly snapshot: {
      readonly meta: {
        readonly node_fields: readonly string[]
        readonly node_types: readonly [readonly string[]]
      }
    }
    readonly nodes: readonly number[]
    readonly strings: readonly string[]
  }
  rmSync(file)
  const { node_fields: fields, node_types: types } = snapshot.meta
  const objectType = types[0].indexOf('object')
  const counts = new Map(trackedClasses.map(name => [name, 0]))
  for (let offset = 0; offset < nodes.length; offset += fields.length) {
    if (nodes[offset] !== objectType) continue
    // Strip the prefix or suffix that the bundler adds to self-referencing or duplicate class names.
    const name = (strings[nodes[offset + 1] ?? 0] ?? '').replace(/^_|\d+$/g, '')
    const count = counts.get(name)
    if (count !== undefined) counts.set(name, count + 1)
  }
  return counts
}
