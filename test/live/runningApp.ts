/** A built `gatehouse serve` process and a client connected to it. */

import type { ContextEntry, MapOptions, SourcePhase, TableFrame } from '#shared/ipc/index.ts'
import type { Resource } from '#shared/kube/index.ts'
import { type Client, connectClient } from '../client/index.ts'
import { type Cluster, type ClusterOptions, startCluster } from '../cluster/harness/index.ts'
import { type App, type AppOptions, startApp } from '../e2e/app.ts'

export interface RunningApp {
  readonly app: App
  readonly client: Client
  readonly contexts: readonly ContextEntry[]
  /** Opens a context by its name and waits until it is ready. */
  openContext(name?: string): Promise<ContextEntry>
  stop(): Promise<void>
}

/** Starts Gatehouse and lists the kubeconfig's contexts without opening any. */
export async function startGatehouse(options: AppOptions): Promise<RunningApp> {
  const app = await startApp(options)
  const client = await connectClient(app.url)
  const list = await client.open('contexts.list', {}).until(({ contexts }) => contexts.length > 0)
  const contexts = list.contexts.filter(({ origin }) => origin === 'kubeconfig')
  return {
    app,
    client,
    contexts,
    openContext: async name => {
      const entry = contexts.find(context => name === undefined || context.name === name)
      if (entry === undefined)
        throw new Error(`no context “${name}” among ${contexts.map(context => context.name)}`)
      await client.call('contexts.open', { context: entry.id })
      const sessions = client.open('contexts.sessions', {})
      await sessions.until(states =>
        states.some(({ context, phase }) => context === entry.id && phase === 'ready'),
      )
      sessions.close()
      return entry
    },
    stop: async () => {
      client.close()
      await app.stop()
    },
  }
}

export async function startWithCluster(
  options: ClusterOptions = {},
): Promise<{ cluster: Cluster; app: RunningApp }> {
  const cluster = await startCluster(options)
  try {
    return { cluster, app: await startGatehouse({ kubeconfig: cluster.kubeconfig }) }
  } catch (error) {
    await cluster.stop()
    throw error
  }
}

export const mapOptions: MapOptions = {
  groupBy: 'application',
  expanded: [],
  collapsed: [],
  find: '',
  problemsOnly: false,
  group: '',
}

export const tableViewParams = (
  context: string,
  resource: Resource,
  options: { readonly namespaces?: readonly string[]; readonly count?: number } = {},
) => ({
  // Callers may pass a ResourceInfo, but the protocol rejects extra fields.
  sources: [{ context, resource: toResource(resource), namespaces: [...(options.namespaces ?? [])] }],
  labelSelector: '',
  fieldSelector: '',
  filter: '',
  sort: { column: 'Name', descending: false },
  window: { start: 0, count: options.count ?? 1000 },
})

const toResource = ({ group, version, resource }: Resource): Resource => ({ group, version, resource })

export const phasesOf = (frame: TableFrame): readonly SourcePhase['phase'][] =>
  frame.sources.map(({ status }) => status.phase)

export const isLive = (frame: TableFrame): boolean => phasesOf(frame).every(phase => phase === 'live')
