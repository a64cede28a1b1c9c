import { join } from 'node:path'
import { type Contexts, contextHandlers, resourceHandlers } from '#main/cluster/api/index.ts'
import { createProblemHandlers } from '#main/cluster/diagnosis/index.ts'
import { createForecastHandlers, type ForecastDependencies } from '#main/cluster/forecast/index.ts'
import { type Kubeconfig, tokenUpdatesSettled } from '#main/cluster/kubeconfig/index.ts'
import { namespaceHandlers } from '#main/cluster/watch/index.ts'
import { createAccessHandlers, createAccessImpact } from '#main/features/access/index.ts'
import {
  assertDryRunSupported,
  createAdmission,
  createAdmissionImpact,
  createAdmissionSessions,
  createBundleDecoder,
  createRolloutHandlers,
  createTraceService,
  findAdmissionChanges,
  predictWrites,
  readAdmissionRules,
  readLoaded,
  type TraceService,
} from '#main/features/admission/index.ts'
import { createApiHandlers } from '#main/features/apis/index.ts'
import { createClusterHandlers } from '#main/features/clusters/index.ts'
import { createCompareHandlers } from '#main/features/compare/index.ts'
import { createDriftHandlers } from '#main/features/drift/index.ts'
import { createEventHandlers } from '#main/features/events/index.ts'
import { createExplorerHandlers } from '#main/features/explorer/handlers.ts'
import { createFixHandlers } from '#main/features/fixes/index.ts'
import { createForwards, type Forwards } from '#main/features/forwards/index.ts'
import { createHelm, type Helm } from '#main/features/helm/index.ts'
import { createLogs } from '#main/features/logs/handlers.ts'
import { createNetworkHandlers, createNetworkImpact } from '#main/features/network/index.ts'
import { createOperationHandlers } from '#main/features/operations/handlers.ts'
import { createOverview } from '#main/features/overview/index.ts'
import { createPromotionHandlers } from '#main/features/promotion/index.ts'
import { createReportHandlers } from '#main/features/report/index.ts'
import { createTableHandlers } from '#main/features/resources/list/handlers.ts'
import { createMapHandlers } from '#main/features/resources/map/index.ts'
import { createObjectService } from '#main/features/resources/object/handlers.ts'
import { createSearch } from '#main/features/search/index.ts'
import { createTerminals } from '#main/features/terminals/index.ts'
import { createTimeline } from '#main/features/timeline/index.ts'
import { createTransfers } from '#main/features/transfers/index.ts'
import { createUpgrade, type Upgrade } from '#main/features/upgrade/index.ts'
import { createUsage } from '#main/features/usage/index.ts'
import { createWrites } from '#main/features/writes/create.ts'
import { createForecastPredictor } from '#main/features/writes/forecastPredictor.ts'
import { createImpactHandlers } from '#main/features/writes/impact.ts'
import type { Writes } from '#main/features/writes/types.ts'
import { buildManifests } from '#main/offline/snapshot/building/buildManifests.ts'
import { snapshotHandlers } from '#main/offline/snapshot/files/handlers.ts'
import type { BundleContext } from '#main/platform/diagnostics/bundleContent.ts'
import { settingsHandlers } from '#main/platform/settings/handlers.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import { type ReadonlyObservable, systemClock } from '#shared/async/index.ts'
import type { EngineHandlers, Settings } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { createErrorLogger, createServices, type EngineOptions, type Services } from './services.ts'

export type { EngineOptions }

/** The application backend, shared by the desktop host, the browser host and the CLI. */
export interface Engine
  extends Pick<
    Services,
    'log' | 'kubeconfig' | 'contexts' | 'signIns' | 'watches' | 'snapshots' | 'opa' | 'getCommandTarget'
  > {
  /** Everything but `host.*`, which the host adds. */
  readonly handlers: EngineHandlers
  readonly settings: ReadonlyObservable<Settings>
  readonly settingsProblem: SettingsStore['problem']
  readonly storageWarnings: ReadonlyObservable<readonly string[]>
  readonly traces: TraceService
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
  const openAdmission = createAdmissionSessions(services, options.requestLimit === undefined)
  const forecastDeps = { ...services, openAdmission }
  const upgrade = createUpgrade({
    ...services,
    views,
    forecastDeps,
    readAdmissionRules,
    readReleaseObjects: helm.readObjects,
  })
  const timeline = createTimeline(services, options.isRecording)
  const unwatchSettings = settings.watch()
  const { version, host } = options
  const platform = `${process.platform} ${process.arch}`
  return {
    log,
    settings: settings.value,
    settingsProblem: settings.problem,
    storageWarnings: services.storageWarnings,
    kubeconfig,
    contexts,
    signIns,
    watches,
    snapshots,
    traces,
    opa,
    getCommandTarget: services.getCommandTarget,
    writes: writeServices.writes,
    handlers: {
      ...contextHandlers(contexts, services.contextDeps),
      'commands.target': async ({ context }) => services.getCommandTarget(context),
      ...signIns.handlers,
      ...objects.handlers,
      ...writeServices.handlers,
      ...views,
      ...upgrade.handlers,
      ...timeline.handlers,
      ...createMultiClusterHandlers(services, helm, { ...views, ...upgrade.handlers }),
      ...createPromotionHandlers({
        ...services,
        views,
        readState: (context, signal, read) => readLoaded(services, { context, signal }, read),
        openDraft: writeServices.handlers['writes.openDraft'],
      }),
      ...createFixHandlers(forecastDeps),
      ...createPredictionHandlers(forecastDeps, writeServices.writes, upgrade),
      ...streams.handlers,
      ...snapshotHandlers(snapshots, home),
      ...settingsHandlers(settings, services.storageWarnings, {
        ...{ settingsFile, logFile, pastedFolder: join(folder, 'kubeconfigs') },
        ...writeServices.storage,
        ...timeline.storage,
      }),
      ...services.diagnostics.handlers({
        info: { version, host, node: process.versions.node, platform, settingsFile, logFile },
        connectionStats: () =>
          contexts.stats().map(stats => ({ ...stats, fallback: watches.fallbackOf(stats.context) })),
        openWatchCount: () => watches.connectionCount,
        settings: () => settings.value.get(),
        contexts: () => getBundleContexts(kubeconfig, contexts),
        files: () => kubeconfig.list.get().files,
      }),
    },
    isForwarded: streams.isForwarded,
    wake: () => contexts.wake(),
    close: async () => {
      const closing = Promise.all([streams.close(), writeServices.writes.close(), tokenUpdatesSettled()])
      const recording = timeline.close()
      unwatchSettings()
      contexts.closeAll()
      traces.close()
      objects.close()
      kubeconfig.close()
      await Promise.all([closing, recording])
      await snapshots.closeAll()
      await sample.stop()
      log.close()
    },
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
  const diagnosisDeps = { ...deps, evidence: { reports: failureReports, trace: admission.traceStalled } }
  const usage = createUsage(deps)
  return {
    ...resourceHandlers(contexts),
    ...namespaceHandlers(contexts, watches, clock),
    ...createTableHandlers({
      ...deps,
      contextName: context => kubeconfig.find(context)?.name ?? context,
      contextLabel: context => kubeconfig.find(context)?.label ?? context,
      onInternalError: createErrorLogger(log, 'tables'),
      watchMetric: usage.watchMetric,
    }),
    ...createProblemHandlers(diagnosisDeps),
    ...createMapHandlers(diagnosisDeps),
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

/** Features that combine the views of several clusters. */
function createMultiClusterHandlers(
  services: Services,
  helm: Helm,
  views: ReturnType<typeof createViewHandlers> & Upgrade['handlers'],
) {
  const deps = { ...services, views }
  const drift = createDriftHandlers({ ...deps, releaseReader: helm.comparableReader })
  return {
    ...drift,
    ...createClusterHandlers(deps),
    ...createReportHandlers({ ...deps, views: { ...views, ...drift } }),
  }
}

/** Predicts what outages and planned writes would do to the rest of the cluster. */
function createPredictionHandlers(deps: Services & ForecastDependencies, writes: Writes, upgrade: Upgrade) {
  const impactHandlers = createImpactHandlers(deps, writes, [
    createForecastPredictor(deps),
    upgrade.watchImpact,
    createAdmissionImpact(deps),
    createAccessImpact(deps),
    createNetworkImpact(deps),
  ])
  return { ...createForecastHandlers(deps), ...impactHandlers }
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
    ...{ contexts, clock, settings, folder, assertDryRunSupported, contextName },
    contextLabel: context => kubeconfig.find(context)?.label ?? contextName(context),
    listContexts: () => kubeconfig.list.get().contexts,
    warnAboutStorage: deps.warnAboutStorage,
    defaultNamespaceOf: context => getDefaultNamespace(kubeconfig, context),
    watchObject: objects.watch,
    getCachedObject: objects.getCached,
    readManifests: deps.readManifests,
    getAdmissionChanges: (api, request, signal) => findAdmissionChanges(traces, api, request, signal),
    predictWrites: (api, submitted, signal) => predictWrites(traces, api, submitted, signal),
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
    onInternalError: createErrorLogger(log, 'explorer'),
  })
  const { paths, clear } = writes
  return {
    writes,
    storage: { draftsFolder: paths.drafts, historyFile: paths.history, clearWrites: clear },
    handlers: {
      ...writes.handlers,
      ...operationHandlers,
      ...createRolloutHandlers(deps, writes),
      ...explorerHandlers,
      ...createCompareHandlers({
        ...deps,
        writes,
        defaultNamespaceOf: context => getDefaultNamespace(kubeconfig, context),
        buildManifests: (path, options, signal) =>
          buildManifests(path, { ...options, env: deps.env }, signal),
        onInternalError: createErrorLogger(log, 'compare'),
      }),
    },
  }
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
