import { join } from 'node:path'
import {
  type ApiClient,
  Contexts,
  contextHandlers,
  createNamespaceRecorder,
  resourceHandlers,
} from '#main/cluster/api/index.ts'
import {
  createKubeconfig,
  homeFolder,
  type ImpersonationOverride,
  type Kubeconfig,
  tokenUpdatesSettled,
} from '#main/cluster/kubeconfig/index.ts'
import {
  createPluginPathLoader,
  type OwnedSession,
  openSession,
  type SessionTarget,
  SignIns,
} from '#main/cluster/session/index.ts'
import {
  createWatches,
  namespaceHandlers,
  type Watches,
  watchApiExtensions,
} from '#main/cluster/watch/index.ts'
import { createAccessHandlers, watchAccessImpact } from '#main/features/access/index.ts'
import {
  assertDryRunSupported,
  createAdmission,
  createAdmissionImpact,
  createBundleDecoder,
  createSnapshotChecks,
  createTraceService,
  findAdmissionChanges,
  previewPods,
  type TraceService,
} from '#main/features/admission/index.ts'
import { createApiHandlers } from '#main/features/apis/index.ts'
import { createCompareHandlers, expandHome } from '#main/features/compare/index.ts'
import { createEventHandlers } from '#main/features/events/index.ts'
import { createExplorerHandlers } from '#main/features/explorer/handlers.ts'
import { createForwards, type Forwards } from '#main/features/forwards/index.ts'
import { createHelm, type Helm } from '#main/features/helm/index.ts'
import { createLogs } from '#main/features/logs/handlers.ts'
import { createNetworkHandlers, watchNetworkImpact } from '#main/features/network/index.ts'
import { createOperationHandlers } from '#main/features/operations/handlers.ts'
import { createOverview } from '#main/features/overview/index.ts'
import { createTableHandlers } from '#main/features/resources/list/handlers.ts'
import { createGraphHandlers } from '#main/features/resources/map/index.ts'
import { createObjectService } from '#main/features/resources/object/handlers.ts'
import { isSecret, maskSecret } from '#main/features/resources/object/secrets.ts'
import { createSearch } from '#main/features/search/index.ts'
import { createTerminals } from '#main/features/terminals/index.ts'
import { createTransfers } from '#main/features/transfers/index.ts'
import { createUpgrade, type Upgrade } from '#main/features/upgrade/index.ts'
import { createUsage } from '#main/features/usage/index.ts'
import { createWrites } from '#main/features/writes/create.ts'
import { createImpactHandlers } from '#main/features/writes/impact.ts'
import { withPlanNamespaces } from '#main/features/writes/planSources.ts'
import { readManifests } from '#main/features/writes/text/folders.ts'
import type { Writes } from '#main/features/writes/types.ts'
import { snapshotHandlers } from '#main/offline/snapshot/files/handlers.ts'
import { SnapshotRegistry } from '#main/offline/snapshot/files/snapshotRegistry.ts'
import { SampleCluster } from '#main/offline/snapshot/sampleCluster.ts'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import type { BundleContext } from '#main/platform/diagnostics/bundleContent.ts'
import { collectSecrets } from '#main/platform/diagnostics/collectSecrets.ts'
import { createDiagnostics, type Diagnostics } from '#main/platform/diagnostics/create.ts'
import type { Log } from '#main/platform/diagnostics/log.ts'
import { Opa } from '#main/platform/opa/opa.ts'
import { createContextUsage } from '#main/platform/settings/contextUsage.ts'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { settingsHandlers } from '#main/platform/settings/handlers.ts'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { Observable, type ReadonlyObservable, systemClock } from '#shared/async/index.ts'
import type { AppInfo, ContextEntry, EngineHandlers, Settings } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { PlannedChanges } from '#shared/policy/audit/types.ts'

export interface EngineOptions {
  readonly host: AppInfo['host']
  readonly version: string
  /** Overrides `KUBECONFIG`. */
  readonly kubeconfig?: string | undefined
  /** `--as`, `--as-group` and `--as-uid`. Applies to kubeconfig contexts only. */
  readonly impersonate?: ImpersonationOverride | undefined
  /** Exec plugins use this process's terminal instead of the window. */
  readonly useTerminal?: boolean
  /** If the sample cluster is the only context, start it early, while the window loads. */
  readonly preloadSample?: boolean
  /**
   * Login shell variables. They override `env`, except for locating the settings folder. Null if the shell
   * failed.
   */
  readonly shellEnv?: Readonly<Record<string, string | undefined>> | null
  readonly env?: Readonly<Record<string, string | undefined>>
}

/** The application backend, shared by the desktop host, the browser host and the CLI. */
export interface Engine {
  /** Everything but `host.*`, which the host adds. */
  readonly handlers: EngineHandlers
  readonly log: Log
  readonly settings: ReadonlyObservable<Settings>
  readonly settingsProblem: SettingsStore['problem']
  readonly kubeconfig: Kubeconfig
  readonly contexts: Contexts
  readonly signIns: SignIns
  readonly watches: Watches
  readonly snapshots: SnapshotRegistry
  readonly traces: TraceService
  readonly opa: Opa
  /** All cluster writes go through this service. */
  readonly writes: Writes
  /** Whether a port forward is listening on this local port. */
  isForwarded(port: number): boolean
  /** Call after the machine resumes from sleep or the network changes. */
  wake(): void
  close(): Promise<void>
}

const clock = systemClock

/** The composition root: creates all services and merges their IPC handlers. Makes no network requests. */
export async function createEngine(options: EngineOptions): Promise<Engine> {
  const services = await createServices(options)
  const { log, settings, settingsFile, logFile, folder, home } = services
  const { kubeconfig, contexts, watches, snapshots, sample, signIns, opa } = services
  const traces = createTraceService(services)
  const objects = createObjectService({ ...services, onUnexpectedError: createErrorLogger(log, 'objects') })
  const streams = createStreamServices(services)
  const writeServices = createWriteServices(services, objects, traces)
  const helm = createHelm(services)
  const views = createViewHandlers(services, traces, helm, streams.openPort)
  const upgrade = createUpgrade({ ...services, views, readReleaseObjects: helm.readObjects })
  const unwatchSettings = settings.watch()
  const { version, host } = options
  const platform = `${process.platform} ${process.arch}`
  return {
    log,
    settings: settings.value,
    settingsProblem: settings.problem,
    kubeconfig,
    contexts,
    signIns,
    watches,
    snapshots,
    traces,
    opa,
    writes: writeServices.writes,
    handlers: {
      ...contextHandlers(contexts, services.contextDeps),
      ...signIns.handlers,
      ...objects.handlers,
      ...writeServices.handlers,
      ...views,
      ...upgrade.handlers,
      ...createPlanImpactHandlers(services, writeServices.writes, upgrade),
      ...streams.handlers,
      ...snapshotHandlers(snapshots, home),
      ...settingsHandlers(settings, {
        ...{ settingsFile, logFile, pastedFolder: join(folder, 'kubeconfigs') },
        ...writeServices.storage,
      }),
      ...services.diagnostics.handlers({
        info: { version, host, node: process.versions.node, platform, settingsFile, logFile },
        connectionStats: () =>
          contexts.stats().map(stats => ({ ...stats, fallback: watches.fallbackOf(stats.context) })),
        openWatchCount: () => watches.openCount,
        settings: () => settings.value.get(),
        contexts: () => getBundleContexts(kubeconfig, contexts),
        files: () => kubeconfig.list.get().files,
      }),
    },
    isForwarded: streams.isForwarded,
    wake: () => contexts.wake(),
    close: async () => {
      const closing = Promise.all([streams.close(), writeServices.writes.close(), tokenUpdatesSettled()])
      unwatchSettings()
      contexts.closeAll()
      traces.close()
      objects.close()
      kubeconfig.close()
      await closing
      await snapshots.closeAll()
      await sample.stop()
      log.close()
    },
  }
}

type Services = Awaited<ReturnType<typeof createServices>>

/** Creates the services shared by all features. */
async function createServices(options: EngineOptions) {
  const env = {
    ...(options.env ?? process.env),
    ...options.shellEnv,
    ...(options.kubeconfig && { KUBECONFIG: options.kubeconfig }),
  }
  const folder = settingsFolder(options.env ?? process.env, process.platform)
  const logFile = join(folder, 'gatehouse.log')
  const diagnostics = createDiagnostics({ logFile, clock, env })
  const { log } = diagnostics
  if (options.shellEnv === null) log.warn('The login shell failed or timed out. Its variables are not used.')
  const settingsFile = join(folder, 'settings.json')
  const settings = createSettings(settingsFile, { clock })
  const home = homeFolder(env)
  const snapshots = createSnapshotRegistry(settings, home, log, context => contexts.close(context))
  const extraContexts = new Observable<readonly ContextEntry[]>([sampleEntry, ...snapshots.entries.get()])
  snapshots.entries.subscribe(entries => extraContexts.set([sampleEntry, ...entries]))
  const kubeconfig = await createKubeconfig({
    settings,
    clock,
    env,
    home,
    dataFolder: folder,
    offlineContexts: extraContexts,
    impersonate: options.impersonate,
    hasShellFailed: options.shellEnv === null,
  })
  const watches = createWatches({
    clock,
    random: Math.random,
    log: (level, message, error) => log[level](message, error === undefined ? {} : { error: String(error) }),
  })
  const sample = new SampleCluster(text => log.warn('sample cluster', { text }))
  if (options.preloadSample && kubeconfig.list.get().contexts.length === 1) sample.preload()
  const signIns = new SignIns(options.useTerminal)
  const opa = new Opa({ configuredPath: () => settings.value.get().opaPath, env })
  const base = { settings, kubeconfig, snapshots, env, diagnostics, watches, sample, signIns }
  const contextDeps = createContextDeps(base)
  const contexts: Contexts = new Contexts(contextDeps)
  const paths = { folder, home, settingsFile, logFile }
  return {
    ...base,
    ...paths,
    ...createSnapshotChecks(snapshots),
    contextDeps,
    contexts,
    opa,
    clock,
    log,
    maskSecret,
    readManifests: (files: readonly string[], signal: AbortSignal) =>
      readManifests(
        files.map(path => expandHome(path, home)),
        { signal },
      ),
    isSnapshot: (context: ContextId) => snapshots.has(context),
    getSnapshotTime: (context: ContextId) => snapshots.getSnapshotTime(context),
    getContextEntry: (context: ContextId) => kubeconfig.find(context),
  }
}

const createErrorLogger = (log: Log, component: string) => (error: unknown) =>
  log.error(component, { error: String(error) })

interface ContextServices {
  readonly settings: SettingsStore
  readonly env: Readonly<Record<string, string | undefined>>
  readonly kubeconfig: Kubeconfig
  readonly diagnostics: Diagnostics
  readonly snapshots: SnapshotRegistry
  readonly watches: Watches
  readonly sample: SampleCluster
  readonly signIns: SignIns
}

/** Dependencies for resolving a context's target and opening its session. */
function createContextDeps(services: ContextServices) {
  const { settings, env, kubeconfig, diagnostics, snapshots, watches, sample, signIns } = services
  const { log, recorder, secrets } = diagnostics
  const pluginPath = createPluginPathLoader(env, clock)
  const sessionOptions = { settings, clock, env, log, random: Math.random, pluginPath, recorder, signIns }
  const resolveTarget = async (context: ContextId): Promise<SessionTarget> => {
    if (snapshots.has(context)) return { type: 'socket', ...(await snapshots.getEndpoint(context)) }
    if (context === sampleEntry.id) return { type: 'socket', socketPath: await sample.socketPath() }
    const resolved = kubeconfig.resolve(context)
    secrets.add(...collectSecrets(resolved))
    return { type: 'kubeconfig', resolved }
  }
  const open = (entry: ContextEntry, target: SessionTarget): OwnedSession =>
    openSession({
      ...sessionOptions,
      entry,
      target,
      aliases: () => kubeconfig.aliasesOf(entry.id),
      onSuccess: createNamespaceRecorder(settings, entry.id),
    })
  return {
    kubeconfig,
    clock,
    resolveTarget,
    openSession: (entry: ContextEntry, target: SessionTarget) =>
      bindSnapshotToSession(open(entry, target), snapshots),
    watchDiscovery: (api: ApiClient) => watchApiExtensions(api, watches, clock),
    onInternalError: createErrorLogger(log, 'contexts'),
    ...createContextUsage(settings, clock),
  }
}

function createViewHandlers(
  deps: Services,
  traces: TraceService,
  helm: Helm,
  openPort: Forwards['openPort'],
) {
  const { contexts, watches, kubeconfig, log, diagnostics } = deps
  const admission = createAdmission({ ...deps, releaseReader: helm.releaseReader, traces, openPort })
  const overview = createOverview({
    ...deps,
    decode: createBundleDecoder(),
    getCertificates: context => diagnostics.recorder.certificatesOf(context),
  })
  const failureReports = [overview.failures, admission.watchFailures, helm.failures]
  const usage = createUsage(deps)
  return {
    ...resourceHandlers(contexts),
    ...namespaceHandlers(contexts, watches, clock),
    ...createTableHandlers({
      ...deps,
      contextName: context => kubeconfig.find(context)?.name ?? context,
      contextLabel: context => kubeconfig.find(context)?.label ?? context,
      redact: (ref, object) => (isSecret(ref) ? maskSecret(object) : object),
      onInternalError: createErrorLogger(log, 'tables'),
      watchMetric: usage.watchMetric,
    }),
    ...createGraphHandlers({ ...deps, evidence: { reports: failureReports, trace: admission.traceStalled } }),
    ...helm.handlers,
    ...createAccessHandlers(deps, context => getDefaultNamespace(kubeconfig, context)),
    ...createNetworkHandlers(deps),
    ...createSearch(deps),
    ...createApiHandlers({ ...deps, chartCrdReader: helm.chartCrdReader }),
    ...usage.handlers,
    ...createEventHandlers(deps),
    ...admission.handlers,
    ...overview.handlers,
  }
}

/** Predicts what planned writes would do to the rest of the cluster. */
function createPlanImpactHandlers(deps: Services, writes: Writes, upgrade: Upgrade) {
  const getPlanDeps = (planned: PlannedChanges): typeof deps => ({
    ...deps,
    sourcesFor: (context, sources) => deps.sourcesFor(context, withPlanNamespaces(sources, planned)),
  })
  return createImpactHandlers(writes, [
    upgrade.watchImpact,
    createAdmissionImpact(deps),
    (planned, notify) => watchAccessImpact(getPlanDeps(planned), planned, notify),
    (planned, notify) => watchNetworkImpact(getPlanDeps(planned), planned, notify),
  ])
}

/** Logs, terminals, port forwards and file transfers. */
function createStreamServices(services: Services) {
  const { log, home, folder, kubeconfig } = services
  const deps = { ...services, onInternalError: createErrorLogger(log, 'streams') }
  const logs = createLogs(deps)
  const terminals = createTerminals(deps)
  const forwards = createForwards(deps)
  const transfers = createTransfers({
    ...deps,
    localPaths: {
      home,
      getGuardedPaths: () => [
        folder,
        join(home, '.kube'),
        ...kubeconfig.list.get().files.map(file => file.path),
      ],
    },
  })
  return {
    handlers: { ...logs.handlers, ...terminals.handlers, ...forwards.handlers, ...transfers.handlers },
    openPort: forwards.openPort,
    isForwarded: forwards.isForwarded,
    close: async () => {
      for (const service of [logs, terminals, forwards]) service.close()
      await transfers.close()
    },
  }
}

/** Creates the write service and the features that depend on it. */
function createWriteServices(
  deps: Services,
  objects: ReturnType<typeof createObjectService>,
  traces: TraceService,
) {
  const { log, contexts, settings, kubeconfig, folder } = deps
  const contextName = (context: ContextId): string => kubeconfig.nameOf(context)
  const writes: Writes = createWrites({
    ...{ contexts, clock, settings, folder, isSecret, maskSecret, assertDryRunSupported, contextName },
    contextLabel: context => kubeconfig.find(context)?.label ?? contextName(context),
    defaultNamespaceOf: context => getDefaultNamespace(kubeconfig, context),
    watchObject: objects.watch,
    getCachedObject: objects.getCached,
    readManifests: deps.readManifests,
    getAdmissionChanges: (api, request, signal) => findAdmissionChanges(traces, api, request, signal),
    previewPods: (api, objects, signal) => previewPods(traces, api, objects, signal),
    predictDeletion: (context, refs, signal) => {
      const operation = {
        type: 'delete',
        propagation: 'Background',
        grace: -1, // Use each object's default grace period.
        preconditions: 'uid',
      } as const
      return operationHandlers['operations.plan']({ context, targets: [...refs], operation }, signal)
    },
    onInternalError: createErrorLogger(log, 'writes'),
  })
  const operationHandlers = createOperationHandlers({ ...deps, writes })
  const explorerHandlers = createExplorerHandlers({
    ...deps,
    writes,
    contextName,
    onInternalError: createErrorLogger(log, 'explorer'),
  })
  const { paths, clear } = writes
  return {
    writes,
    storage: { draftsFolder: paths.drafts, historyFile: paths.history, clearWrites: clear },
    handlers: {
      ...writes.handlers,
      ...operationHandlers,
      ...explorerHandlers,
      ...createCompareHandlers({ ...deps, writes, onInternalError: createErrorLogger(log, 'compare') }),
    },
  }
}

function createSnapshotRegistry(
  settings: SettingsStore,
  home: string,
  log: Log,
  closeContext: (context: ContextId) => void,
): SnapshotRegistry {
  const savedSnapshots = new Observable(settings.value.get().snapshots)
  settings.value.subscribe(({ snapshots }) => savedSnapshots.set(snapshots))
  return new SnapshotRegistry({
    home,
    saved: savedSnapshots,
    save: snapshots =>
      settings.change({
        snapshots: snapshots.map(snapshot => ({ ...snapshot, paths: [...snapshot.paths] })),
      }),
    closeContext,
    log: text => log.warn('snapshot', { text }),
  })
}

/** Closes the snapshot when its session closes, and reloads it when the user retries. */
function bindSnapshotToSession(session: OwnedSession, snapshots: SnapshotRegistry): OwnedSession {
  session.state.subscribe(({ phase, reason }) => {
    if (phase === 'closed') snapshots.close(session.context)
    // Automatic reconnects keep the previous `reason`, so a missing reason means a manual retry.
    else if (phase === 'connecting' && reason === undefined) snapshots.retry(session.context)
  })
  return session
}

/** Returns the context's default namespace, or '' for the sample cluster and snapshots. */
function getDefaultNamespace(kubeconfig: Kubeconfig, context: ContextId): string {
  return kubeconfig.find(context)?.origin === 'kubeconfig' ? kubeconfig.resolve(context).namespace : ''
}

/** Collects the current state of every context for a support bundle. */
function getBundleContexts(kubeconfig: Kubeconfig, contexts: Contexts): readonly BundleContext[] {
  const sessions = new Map(contexts.sessions.get().map(session => [session.context, session]))
  const statsByContext = new Map(contexts.stats().map(stats => [stats.context, stats]))
  return kubeconfig.list.get().contexts.map(entry => ({
    entry,
    session: sessions.get(entry.id) ?? null,
    discovery: sessions.has(entry.id) ? contexts.get(entry.id).discovery.get() : null,
    connectionStats: statsByContext.get(entry.id) ?? null,
  }))
}
