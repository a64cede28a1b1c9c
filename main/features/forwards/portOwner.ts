import { readdir, readFile, readlink } from 'node:fs/promises'
import { basename } from 'node:path'

/** TCP_LISTEN in Linux's include/net/tcp_states.h. */
const listenState = '0A'

/**
 * Describes the process listening on a local port, e.g. `nginx (process 812)`. Returns null outside Linux, or
 * if the process belongs to another user.
 */
export async function findPortOwner(port: number): Promise<string | null> {
  if (process.platform !== 'linux') return null
  const sockets = await findListeningSockets(port)
  if (sockets.size === 0) return null
  const processes = await readdir('/proc').catch(() => [])
  for (const pid of processes) {
    if (!/^\d+$/.test(pid) || !(await ownsSocket(pid, sockets))) continue
    if (Number(pid) === process.pid) return 'Gatehouse itself'
    return `${(await readProcessName(pid)) || 'a program'} (process ${pid})`
  }
  return null
}

/** Prefers the executable's name, because a thread can change `comm`. */
async function readProcessName(pid: string): Promise<string> {
  const link = await readlink(`/proc/${pid}/exe`).catch(() => '')
  return basename(link) || (await readFile(`/proc/${pid}/comm`, 'utf8').catch(() => '')).trim()
}

/** Returns the sockets listening on a port, as the link targets used in `/proc/<pid>/fd`. */
async function findListeningSockets(port: number): Promise<ReadonlySet<string>> {
  const tables = await Promise.all(
    ['/proc/net/tcp', '/proc/net/tcp6'].map(file => readFile(file, 'utf8').catch(() => '')),
  )
  return new Set(tables.flatMap(table => parseListeningSockets(table, port)))
}

/** Column format: Linux, Documentation/networking/proc_net_tcp.rst. */
export function parseListeningSockets(table: string, port: number): readonly string[] {
  const hexPort = port.toString(16).toUpperCase().padStart(4, '0')
  return table.split('\n').flatMap(line => {
    const [, local = '', , state, , , , , , inode = ''] = line.trim().split(/\s+/)
    return state === listenState && local.endsWith(`:${hexPort}`) ? [`socket:[${inode}]`] : []
  })
}

async function ownsSocket(pid: string, sockets: ReadonlySet<string>): Promise<boolean> {
  const files = await readdir(`/proc/${pid}/fd`).catch(() => [])
  for (const file of files) {
    const link = await readlink(`/proc/${pid}/fd/${file}`).catch(() => '')
    if (sockets.has(link)) return true
  }
  return false
}
