import { EventEmitter } from 'node:events'
import { createServer } from 'node:http'
import { type Clock, once, systemClock } from '#shared/async/index.ts'
import { getMinorOrNewest } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { Catalog } from '../catalog/catalog.ts'
import type { ExtraKinds } from '../catalog/inferred.ts'
import type { Controllers } from '../controllers/index.ts'
import { readVersionFile } from '../schemas.ts'
import type { SnapshotStore } from '../store/index.ts'
import { type HandlerContext, handleRequest } from './handler.ts'
import type { PodLogs } from './podLog.ts'
import { sendStatus } from './respond.ts'
import { sampleUser } from './reviews.ts'
import { StatusError } from './status.ts'
import type { WebhookHandler, WriteHandler, WriteListener } from './writes/index.ts'

export interface SnapshotServerOptions {
  readonly clock?: Clock
  /** Milliseconds between watch bookmarks. Defaults to one minute, like kube-apiserver. */
  readonly bookmarkIntervalMs?: number
  /** Appended to the version string, e.g. `sample` in `v1.36.3-sample`. */
  readonly versionSuffix?: string
  /** Error message for rejected writes. */
  readonly readOnlyReason?: string
  /** Overrides the `/version` response, which defaults to the version of the bundled schemas. */
  readonly versionInfo?: object
  /** The identity of every client. */
  readonly user?: Subject
  /**
   * Enables dry runs and RBAC authorization. `webhooks` maps webhook names to scripted responses; other
   * webhooks allow the request. If omitted, dry runs are rejected.
   */
  readonly dryRuns?: { readonly webhooks: ReadonlyMap<string, WebhookHandler> }
  /** Stores writes in memory and runs simulated controllers on them. Requires `dryRuns`. */
  readonly isWritable?: boolean
  /** Error message for rejected dry runs. Defaults to `readOnlyReason`. */
  readonly noDryRunReason?: string
  /** Additional kinds that are neither built in nor defined by a CRD. */
  readonly extraKinds?: ExtraKinds
  /**
   * Whether the snapshot file contains a kind; listing any other kind fails. Setting this marks the server as
   * an offline snapshot.
   */
  readonly hasKind?: HandlerContext['snapshotHasKind']
  /** Source of container logs. If omitted, logs are unavailable. */
  readonly logs?: PodLogs
  /** Receives internal server errors. */
  readonly log?: (message: string) => void
}

export interface SnapshotServer {
  /** Listens on a Unix socket or named pipe. Rejects if the address is unavailable. */
  listen(socketPath: string): Promise<void>
  /** Closes all watches and connections and waits for them to end. */
  close(): Promise<void>
  stats(): { readonly watches: number }
  /** Whether simulated controllers manage the object, because a client wrote it or a related object. */
  isManaged(uid: string): boolean
}

/** Creates an HTTP/1.1 API server backed by the store. It never listens on a network port. */
export function createSnapshotServer(
  store: SnapshotStore,
  options: SnapshotServerOptions = {},
): SnapshotServer {
  const catalog = new Catalog(store, options.extraKinds)
  const log = options.log ?? (() => undefined)
  const clock = options.clock ?? systemClock
  const { dryRuns } = options
  const readOnlyReason = options.readOnlyReason ?? 'this simulated cluster is read-only'
  let controllers: Controllers | undefined
  let isClosed = false
  // Loaded on first use, because this code is large and most sessions never write.
  const loadWrites = async (webhooks: ReadonlyMap<string, WebhookHandler>): Promise<WriteHandler> => {
    const writeModule = await import('./writes/index.ts')
    if (options.isWritable) {
      const controllerModule = await import('../controllers/index.ts')
      if (!isClosed) controllers = new controllerModule.Controllers({ store, clock })
    }
    const onWrite: WriteListener = (resource, before, after) => controllers?.onWrite(resource, before, after)
    const minor = getMinorOrNewest(readVersionFile().gitVersion)
    return new writeModule.WriteHandler({ store, catalog, clock, webhooks, minor, onWrite })
  }
  const context: HandlerContext = {
    store,
    catalog,
    clock,
    loadWriteHandler: dryRuns === undefined ? null : once(() => loadWrites(dryRuns.webhooks)),
    acceptsWrites: options.isWritable ?? false,
    noDryRunReason: options.noDryRunReason ?? readOnlyReason,
    readOnlyReason,
    bookmarkIntervalMs: options.bookmarkIntervalMs ?? 60_000,
    versionInfo: options.versionInfo ?? getVersionInfo(options.versionSuffix ?? 'snapshot'),
    user: options.user ?? sampleUser,
    watches: new Set(),
    snapshotHasKind: options.hasKind ?? null,
    logs: options.logs ?? null,
  }
  const server = createServer((request, response) => {
    handleRequest(context, request, response).catch((error: unknown) => {
      if (!(error instanceof StatusError))
        log(error instanceof Error ? (error.stack ?? error.message) : String(error))
      if (response.headersSent) response.destroy()
      else sendStatus(response, error instanceof StatusError ? error : internalError())
    })
  })
  server.keepAliveTimeout = 60_000
  return {
    listen: async socketPath => {
      await EventEmitter.once(server.listen(socketPath), 'listening')
    },
    close: async () => {
      for (const watch of context.watches) watch.end()
      const closed = new Promise<void>(resolve => server.close(() => resolve()))
      server.closeIdleConnections()
      // Give in-flight responses time to finish, then close the remaining connections.
      const forceCloseTimer = setTimeout(() => server.closeAllConnections(), 200)
      await closed
      clearTimeout(forceCloseTimer)
      isClosed = true
      controllers?.stop()
      catalog.close()
    },
    stats: () => ({ watches: context.watches.size }),
    isManaged: uid => controllers?.isManaged(uid) ?? false,
  }
}

const internalError = (): StatusError =>
  new StatusError(
    500,
    'InternalError',
    'internal error in the simulated API server; see the log in Diagnostics',
  )

/** Returns the `/version` response for the bundled schemas, with a suffix to mark it as simulated. */
function getVersionInfo(suffix: string): object {
  const upstream = readVersionFile()
  return { ...upstream, gitVersion: `${upstream.gitVersion}-${suffix}` }
}
