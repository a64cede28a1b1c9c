import { join } from 'node:path'
import {
  type ApiClient,
  type Contexts,
  contextHandlers,
  createContexts,
  noteNamespaces,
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
  createPluginPath,
  type OpenedSession,
  openSession,
  type SessionTarget,
  SignIns,
} from '#main/cluster/session/index.ts'
import { createWatches, followKinds, namespaceHandlers, type Watches } from '#main/cluster/watch/index.ts'
import { accessImpact, createAccess } from '#main/features/access/index.ts'
import {
  admissionImpact,
  assertDryRunSupported,
  bundleDecoder,
  changedByAdmission,
  createAdmission,
  createTraces,
  previewPods,
  snapshotChecks,
  type Traces,
} from '#main/features/admission/index.ts'
import { atHome, createCompare } from '#main/features/compare/index.ts'
import { createEvents } from '#main/features/events/index.ts'
import { createExplorer } from '#main/features/explorer/handlers.ts'
import { createForwards, type Forwards } from '#main/features/forwards/index.ts'
import { createHelm } from '#main/features/helm/index.ts'
import { createLogs } from '#main/features/logs/handlers.ts'
import { createNetwork, networkImpact } from '#main/features/network/index.ts'
import { createOperations } from '#main/features/operations/handlers.ts'
import { createOverview } from '#main/features/overview/index.ts'
import { createTables } from '#main/features/resources/list/handlers.ts'
import { createGraph } from '#main/features/resources/map/index.ts'
import { createObjects } from '#main/features/resources/object/handlers.ts'
import { isSecret, maskSecret } from '#main/features/resources/object/secrets.ts'
import { createSearch } from '#main/features/search/index.ts'
import { createTerminals } from '#main/features/terminals/index.ts'
import { createTransfers } from '#main/features/transfers/index.ts'
import { createUsage } from '#main/features/usage/index.ts'
import { createWrites } from '#main/features/writes/create.ts'
import { impactHandlers } from '#main/features/writes/impact.ts'
import { withPlanNamespaces } from '#main/features/writes/planSources.ts'
import { readManifests } from '#main/features/writes/text/folders.ts'
import type { Writes } from '#main/features/writes/types.ts'
import { createDumps, type Dumps } from '#main/offline/snapshot/files/dumps.ts'
import { snapshotHandlers } from '#main/offline/snapshot/files/handlers.ts'
import { SampleCluster } from '#main/offline/snapshot/sampleCluster.ts'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import type { BundleContext } from '#main/platform/diagnostics/bundleContent.ts'
import { createDiagnostics, type Diagnostics } from '#main/platform/diagnostics/create.ts'
import type { Log } from '#main/platform/diagnostics/log.ts'
import { secretsOfTarget } from '#main/platform/diagnostics/secretsOf.ts'
import { Opa } from '#main/platform/opa/opa.ts'
import { rememberedChoices } from '#main/platform/settings/choices.ts'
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
  readonly usesTerminal?: boolean
  /** If the sample cluster is the only context, start it early, while the window loads. */
  readonly opensWindow?: boolean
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
  readonly dumps: Dumps
  readonly traces: Traces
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
  const env = environmentOf(options)
  const folder = settingsFolder(options.env ?? process.env, process.platform)
  const logFile = join(folder, 'gatehouse.log')
  const diagnostics = createDiagnostics({ logFile, clock, env })
  const { log } = diagnostics
  if (options.shellEnv === null) log.warn('The login shell failed or timed out. Its variables are not used.')
  const settingsFile = join(folder, 'settings.json')
  const settings = createSettings(settingsFile, { clock })
  const home = homeFolder(env)
  const dumps = dumpsOf(settings, home, log, context => contexts.close(context))
  const extra = new Observable<readonly ContextEntry[]>([sampleEntry, ...dumps.entries.get()])
  dumps.entries.subscribe(entries => extra.set([sampleEntry, ...entries]))
  const kubeconfig = await createKubeconfig({
    settings,
    clock,
    env,
    home,
    dataFolder: folder,
    extra,
    impersonate: options.impersonate,
    hasShellFailed: options.shellEnv === null,
  })
  const watches = watchesOf(log)
  const sample = new SampleCluster(text => log.warn('sample cluster', { text }))
  if (options.opensWindow && kubeconfig.list.get().contexts.length === 1) sample.preload()
  const signIns = new SignIns(options.usesTerminal)
  const opa = new Opa({ configuredPath: () => settings.value.get().opaPath, env })
  const parts = { settings, env, folder, kubeconfig, diagnostics, dumps, watches, sample, signIns, opa }
  const sources = contextSources(parts)
  const contexts = createContexts(sources)
  const traces = createTraces({ contexts, watches, clock, maskSecret, opa, ...snapshotChecks(dumps) })
  const onBug = (error: unknown): void => log.error('objects', { error: String(error) })
  const objects = createObjects({ contexts, watches, clock, onBug })
  const streams = streamsOf(parts, contexts)
  const changes = changesOf(parts, contexts, { objects, traces, folder, home })
  const unwatchSettings = settings.watch()
  const info = infoOf(options, settingsFile, logFile)
  return {
    log,
    settings: settings.value,
    settingsProblem: settings.problem,
    kubeconfig,
    contexts,
    signIns,
    watches,
    dumps,
    traces,
    opa,
    writes: changes.writes,
    handlers: {
      ...contextHandlers(contexts, sources),
      ...signIns.handlers,
      ...objects.handlers,
      ...changes.handlers,
      ...viewHandlers(parts, contexts, traces, streams.openPort),
      ...predictImpact(parts, contexts, changes.writes),
      ...streams.handlers,
      ...snapshotHandlers(dumps, home),
      ...settingsHandlers(settings, {
        ...{ settingsFile, logFile, pastedFolder: join(folder, 'kubeconfigs') },
        ...changes.kept,
      }),
      ...diagnostics.handlers({
        info,
        figures: () => contexts.figures().map(one => ({ ...one, fallback: watches.fallbackOf(one.context) })),
        openWatches: () => watches.openCount,
        settings: () => settings.value.get(),
        contexts: () => bundleContexts(kubeconfig, contexts),
        files: () => kubeconfig.list.get().files,
      }),
    },
    isForwarded: streams.isForwarded,
    wake: () => contexts.wake(),
    close: async () => {
      const closing = Promise.all([streams.close(), changes.close(), tokenUpdatesSettled()])
      unwatchSettings()
      contexts.closeAll()
      traces.close()
      objects.close()
      kubeconfig.close()
      await closing
      await dumps.closeAll()
      await sample.stop()
      log.close()
    },
  }
}

function environmentOf({ env = process.env, shellEnv, kubeconfig }: EngineOptions): Parts['env'] {
  return { ...env, ...shellEnv, ...(kubeconfig ? { KUBECONFIG: kubeconfig } : {}) }
}

function watchesOf(log: Log): Watches {
  return createWatches({
    clock,
    random: Math.random,
    log: (level, message, error) => log[level](message, error === undefined ? {} : { error: String(error) }),
  })
}

function infoOf({ version, host }: EngineOptions, settingsFile: string, logFile: string): AppInfo {
  return {
    version,
    host,
    node: process.versions.node,
    platform: `${process.platform} ${process.arch}`,
    settingsFile,
    logFile,
  }
}

interface Parts {
  readonly settings: SettingsStore
  readonly env: Readonly<Record<string, string | undefined>>
  readonly kubeconfig: Kubeconfig
  readonly diagnostics: Diagnostics
  readonly dumps: Dumps
  readonly watches: Watches
  readonly sample: SampleCluster
  readonly signIns: SignIns
  readonly opa: Opa
  /** The settings folder. */
  readonly folder: string
}

/** Dependencies for resolving a context's target and opening its session. */
function contextSources({ settings, env, kubeconfig, diagnostics, dumps, watches, sample, signIns }: Parts) {
  const { log, recorder, secrets } = diagnostics
  const pluginPath = createPluginPath(env, clock)
  const connecting = { settings, clock, env, log, random: Math.random, pluginPath, recorder, signIns }
  const targetOf = async (context: ContextId): Promise<SessionTarget> => {
    if (dumps.has(context)) return { type: 'socket', ...(await dumps.target(context)) }
    if (context === sampleEntry.id) return { type: 'socket', socketPath: await sample.socketPath() }
    const resolved = kubeconfig.resolve(context)
    secrets.add(...secretsOfTarget(resolved))
    return { type: 'kubeconfig', resolved }
  }
  const open = (entry: ContextEntry, target: SessionTarget): OpenedSession =>
    openSession({
      ...connecting,
      entry,
      target,
      aliases: () => kubeconfig.aliasesOf(entry.id),
      answered: noteNamespaces(settings, entry.id),
    })
  return {
    kubeconfig,
    clock,
    targetOf,
    openSession: (entry: ContextEntry, target: SessionTarget) => endingDump(open(entry, target), dumps),
    follow: (api: ApiClient) => followKinds(api, watches, clock),
    onBug: (error: unknown) => log.error('contexts', { error: String(error) }),
    ...rememberedChoices(settings, clock),
  }
}

function viewHandlers(
  { kubeconfig, diagnostics, dumps, watches, settings, opa }: Parts,
  contexts: Contexts,
  traces: Traces,
  openPort: Forwards['openPort'],
) {
  const { log, recorder } = diagnostics
  const takenAt = (context: ContextId): number | null => dumps.takenAt(context)
  const setup = { contexts, watches, clock, takenAt, ...snapshotChecks(dumps) }
  const helm = createHelm({ ...setup, isSnapshot: id => dumps.has(id) })
  const admission = createAdmission({ ...setup, releaseReader: helm.releaseReader, traces, openPort, opa })
  const overview = createOverview({
    ...setup,
    decode: bundleDecoder(),
    certificatesOf: context => recorder.certificatesOf(context),
  })
  const reports = [overview.failures, admission.failures, helm.failures]
  const usage = createUsage({ contexts, watches, clock, settings })
  return {
    ...resourceHandlers(contexts),
    ...namespaceHandlers(contexts, watches, clock),
    ...createTables({
      contexts,
      watches,
      clock,
      contextName: context => kubeconfig.find(context)?.name ?? context,
      contextLabel: context => kubeconfig.find(context)?.label ?? context,
      shareable: (ref, object) => (isSecret(ref) ? maskSecret(object) : object),
      onBug: error => log.error('tables', { error: String(error) }),
      numbers: usage.follow,
    }),
    ...createGraph({ ...setup, evidence: { reports, trace: admission.traceStalled } }),
    ...helm.handlers,
    ...createAccess(setup, context => ownNamespace(kubeconfig, context)),
    ...createNetwork(setup),
    ...createSearch({ contexts, clock }),
    ...usage.handlers,
    ...createEvents({ contexts, watches, clock }),
    ...admission.handlers,
    ...overview.handlers,
  }
}

/** Predicts what planned writes would do to the rest of the cluster. */
function predictImpact({ dumps, watches, opa }: Parts, contexts: Contexts, writes: Writes) {
  const setup = { contexts, watches, clock, ...snapshotChecks(dumps) }
  const setupFor = (planned: PlannedChanges): typeof setup => ({
    ...setup,
    sourcesFor: (context, sources) => setup.sourcesFor(context, withPlanNamespaces(sources, planned)),
  })
  return impactHandlers(writes, [
    admissionImpact({ ...setup, opa }),
    (planned, notify) => accessImpact(setupFor(planned), planned, notify),
    (planned, notify) => networkImpact(setupFor(planned), planned, notify),
  ])
}

/** Logs, terminals, port forwards and file transfers. */
function streamsOf(
  { diagnostics: { log }, watches, settings, kubeconfig, env, dumps, folder }: Parts,
  contexts: Contexts,
) {
  const home = homeFolder(env)
  const onBug = (error: unknown): void => log.error('streams', { error: String(error) })
  const sources = { contexts, clock, onBug }
  const logs = createLogs({ ...sources, watches, home, isDump: context => dumps.has(context) })
  const terminals = createTerminals(sources)
  const forwards = createForwards({
    ...sources,
    watches,
    settings,
    entryOf: context => kubeconfig.find(context),
  })
  const transfers = createTransfers({
    ...sources,
    entryOf: context => kubeconfig.find(context),
    places: {
      home,
      guarded: () => [folder, join(home, '.kube'), ...kubeconfig.list.get().files.map(file => file.path)],
    },
  })
  return {
    handlers: { ...logs.handlers, ...terminals.handlers, ...forwards.handlers, ...transfers.handlers },
    openPort: forwards.openPort,
    isForwarded: forwards.isForwarded,
    close: async () => {
      for (const stream of [logs, terminals, forwards]) stream.close()
      await transfers.close()
    },
  }
}

interface ChangeParts {
  readonly objects: ReturnType<typeof createObjects>
  readonly traces: Traces
  /** The settings folder. */
  readonly folder: string
  readonly home: string
}

/** Creates the write service and the features that depend on it. */
function changesOf(
  { diagnostics: { log }, watches, settings, kubeconfig }: Parts,
  contexts: Contexts,
  { objects, traces, folder, home }: ChangeParts,
) {
  const onBug =
    (part: string) =>
    (error: unknown): void =>
      log.error(part, { error: String(error) })
  const contextName = (context: ContextId): string => kubeconfig.nameOf(context)
  const writes: Writes = createWrites({
    ...{ contexts, clock, settings, folder, isSecret, maskSecret, assertDryRunSupported, contextName },
    contextLabel: context => kubeconfig.find(context)?.label ?? contextName(context),
    namespaceOf: context => ownNamespace(kubeconfig, context),
    follow: objects.follow,
    watched: objects.watched,
    readManifests: (paths, signal) =>
      readManifests(
        paths.map(path => atHome(path, home)),
        { signal },
      ),
    admissionOf: (api, asked, signal) => changedByAdmission(traces, api, asked, signal),
    previewPods: (api, objects, signal) => previewPods(traces, api, objects, signal),
    deletionOf: (context, refs, signal) => {
      const operation = {
        type: 'delete',
        propagation: 'Background',
        grace: -1,
        preconditions: 'uid',
      } as const
      return operations.handlers['operations.plan']({ context, targets: [...refs], operation }, signal)
    },
    onBug: onBug('writes'),
  })
  const operations = createOperations({ contexts, watches, clock, writes, onBug: onBug('operations') })
  const explorer = createExplorer({
    ...{ contexts, clock, writes, maskSecret, contextName },
    onBug: onBug('explorer'),
  })
  const { places, clear } = writes
  return {
    writes,
    kept: { draftsFolder: places.drafts, journalFile: places.journal, clearWrites: clear },
    handlers: {
      ...writes.handlers,
      ...operations.handlers,
      ...explorer.handlers,
      ...createCompare({ contexts, writes, home, maskSecret, onBug: onBug('compare') }),
    },
    close: async () => {
      explorer.close()
      await writes.close()
    },
  }
}

function dumpsOf(
  settings: SettingsStore,
  home: string,
  log: Log,
  closeContext: (context: ContextId) => void,
): Dumps {
  const remembered = new Observable(settings.value.get().snapshots)
  settings.value.subscribe(({ snapshots }) => remembered.set(snapshots))
  return createDumps({
    home,
    remembered,
    remember: snapshots =>
      settings.change({ snapshots: snapshots.map(dump => ({ ...dump, paths: [...dump.paths] })) }),
    closeContext,
    log: text => log.warn('dump', { text }),
  })
}

/** Closes the snapshot when its session closes, and reloads it when the user retries. */
function endingDump(session: OpenedSession, dumps: Dumps): OpenedSession {
  session.state.subscribe(({ phase, reason }) => {
    if (phase === 'closed') dumps.close(session.context)
    // Automatic reconnects keep the previous `reason`, so a missing reason means a manual retry.
    else if (phase === 'connecting' && reason === undefined) dumps.retry(session.context)
  })
  return session
}

/** Returns the context's default namespace, or '' for the sample cluster and snapshots. */
function ownNamespace(kubeconfig: Kubeconfig, context: ContextId): string {
  return kubeconfig.find(context)?.origin === 'kubeconfig' ? kubeconfig.resolve(context).namespace : ''
}

/** Collects the current state of every context for a support bundle. */
function bundleContexts(kubeconfig: Kubeconfig, contexts: Contexts): readonly BundleContext[] {
  const sessions = new Map(contexts.sessions.get().map(session => [session.context, session]))
  const figures = new Map(contexts.figures().map(each => [each.context, each]))
  return kubeconfig.list.get().contexts.map(entry => ({
    entry,
    session: sessions.get(entry.id) ?? null,
    discovery: sessions.has(entry.id) ? contexts.get(entry.id).discovery.get() : null,
    figures: figures.get(entry.id) ?? null,
  }))
}
