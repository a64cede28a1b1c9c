/** Detects leaks in a running backend by counting open files and heap objects. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'

/** Classes whose instances must be released: sockets, timers, listeners and streams. */
const counted = [
  'TLSSocket',
  'Timeout',
  'Listener',
  'AbortController',
  'Pool',
  'Client',
  'Session',
  'Link',
  'Reflector',
  'CollectionReader',
  'Connection',
  'Phases',
  'Bell',
  'Pulse',
  'RowStore',
  'View',
  'ViewFrames',
]

/** Waits up to 30 s for a condition. Does not throw on timeout, so callers must assert afterward. */
export async function eventually(claim: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 30_000
  while (!(await claim()) && Date.now() < deadline) await new Promise(resolve => setTimeout(resolve, 50))
}

export const openFiles = (pid: number): number => readdirSync(`/proc/${pid}/fd`).length

/** Environment that makes the backend write a heap snapshot to `file` on SIGUSR2. */
export const countable = (file: string): Readonly<Record<string, string>> => ({
  NODE_OPTIONS: `--import=${new URL('./probe.mjs', import.meta.url)}`,
  GATEHOUSE_TEST_HEAP: file,
})

/** Takes a heap snapshot and counts the live instances of each tracked class. */
export async function aliveIn(pid: number, file: string): Promise<ReadonlyMap<string, number>> {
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
  const object = types[0].indexOf('object')
  const alive = new Map(counted.map(name => [name, 0]))
  for (let at = 0; at < nodes.length; at += fields.length) {
    if (nodes[at] !== object) continue
    // Strip the prefix or suffix that the bundler adds to self-referencing or duplicate class names.
    const name = (strings[nodes[at + 1] ?? 0] ?? '').replace(/^_|\d+$/g, '')
    const count = alive.get(name)
    if (count !== undefined) alive.set(name, count + 1)
  }
  return alive
}
