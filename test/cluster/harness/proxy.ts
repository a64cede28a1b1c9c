import { randomUUID } from 'node:crypto'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ensureBinary } from './binary.ts'
import type { ClusterUser } from './cluster.ts'
import { startService } from './command.ts'

/** Selects the requests that a fault applies to. An omitted field matches everything. */
export interface FaultMatch {
  /** A Go regular expression, matched against the path and query. */
  readonly path?: string
  readonly method?: string
  /** True matches only watches; false matches everything else. */
  readonly watch?: boolean
}

interface FaultCommon {
  readonly match?: FaultMatch
  /** The number of requests to affect. Unlimited by default. */
  readonly count?: number
  /** Also applies to watches that are already open. */
  readonly open?: boolean
  /** For watches, the number of events to deliver before the fault triggers. */
  readonly afterEvents?: number
}

/** `delay` and `status` ignore `afterEvents`. */
export type Fault = FaultCommon &
  (
    | { readonly action: 'cut' | 'reset' | 'stall' | 'gone-event' | 'truncate' | 'malformed' }
    | { readonly action: 'delay'; readonly delayMs: number }
    | { readonly action: 'status'; readonly status: number; readonly retryAfterSeconds?: number }
    | { readonly action: 'error-event'; readonly status: number }
  )

export interface ActiveFault {
  readonly id: number
  readonly action: Fault['action']
  readonly hits: number
}

export interface ProxyStats {
  readonly connections: { readonly open: number; readonly total: number }
  /** Counts by path, without queries. */
  readonly requests: Readonly<Record<string, number>>
  readonly openWatches: number
  /** The open watches, with their queries. */
  readonly watches: readonly string[]
  readonly faults: readonly ActiveFault[]
}

/** A proxy that injects network faults in front of a cluster. */
export interface FaultProxy {
  /** A kubeconfig that connects through the proxy with the admin token. */
  readonly kubeconfig: string
  readonly server: string
  userKubeconfig(user: Exclude<ClusterUser, 'admin'>): string
  /** Activates a fault and returns its ID. */
  addFault(fault: Fault): Promise<number>
  /** Removes one fault, or all of them, and resumes any requests they stalled. */
  clearFaults(id?: number): Promise<void>
  /** Drops all open connections and returns their count. */
  cut(): Promise<number>
  /** Stops forwarding on all connections until `resume` is called. */
  stall(): Promise<void>
  resume(): Promise<void>
  stats(): Promise<ProxyStats>
  stop(): Promise<void>
  [Symbol.asyncDispose](): Promise<void>
}

/** Starts a proxy, which runs until `stop` is called or this process exits. */
export async function startProxy(cluster: { readonly tokenKubeconfig: string }): Promise<FaultProxy> {
  const binary = await ensureBinary()
  const dir = join(tmpdir(), `gatehouse-proxy-${randomUUID()}`)
  const service = await startService(binary, [
    'proxy',
    '-target-kubeconfig',
    cluster.tokenKubeconfig,
    '-dir',
    dir,
    '-until-stdin-closes',
  ])
  const { kubeconfig, server, control } = service.ready as {
    kubeconfig: string
    server: string
    control: string
  }
  const call = async (method: string, path: string, body?: unknown): Promise<unknown> => {
    const response = await fetch(control + path, {
      method,
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    })
    if (!response.ok)
      throw new Error(`The fault proxy rejected ${method} ${path}: ${(await response.text()).trim()}`)
    return await response.json()
  }
  return {
    kubeconfig,
    server,
    userKubeconfig: user => join(dir, `proxy-${user}.kubeconfig`),
    addFault: async fault => ((await call('POST', '/faults', fault)) as { id: number }).id,
    clearFaults: async id => void (await call('DELETE', id === undefined ? '/faults' : `/faults?id=${id}`)),
    cut: async () => ((await call('POST', '/cut')) as { connections: number }).connections,
    stall: async () => void (await call('POST', '/stall')),
    resume: async () => void (await call('POST', '/resume')),
    stats: async () => (await call('GET', '/stats')) as ProxyStats,
    stop: () => service.stop(),
    [Symbol.asyncDispose]: () => service.stop(),
  }
}
