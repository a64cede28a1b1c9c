import { join } from 'node:path'
import { type ApiClient, Contexts, createNamespaceRecorder } from '#main/cluster/api/index.ts'
import {
  createKubeconfig,
  homeFolder,
  type ImpersonationOverride,
  type Kubeconfig,
} from '#main/cluster/kubeconfig/index.ts'
import {
  createPluginPathLoader,
  type OwnedSession,
  openSession,
  type RequestLimit,
  type SessionTarget,
  SignIns,
} from '#main/cluster/session/index.ts'
import { createWatches, type Watches, watchApiExtensions } from '#main/cluster/watch/index.ts'
import { createSnapshotChecks } from '#main/features/admission/index.ts'
import { expandHome } from '#main/features/compare/index.ts'
import { readManifests } from '#main/features/writes/text/folders.ts'
import { SnapshotRegistry } from '#main/offline/snapshot/files/snapshotRegistry.ts'
import { SampleCluster } from '#main/offline/snapshot/sampleCluster.ts'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import { collectSecrets } from '#main/platform/diagnostics/collectSecrets.ts'
import { createDiagnostics, type Diagnostics } from '#main/platform/diagnostics/create.ts'
import type { Log } from '#main/platform/diagnostics/log.ts'
import { createStorageWarnings } from '#main/platform/files/damagedData.ts'
import { Opa } from '#main/platform/opa/opa.ts'
import { createContextUsage } from '#main/platform/settings/contextUsage.ts'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { Observable, systemClock } from '#shared/async/index.ts'
import type { AppInfo, ContextEntry } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { findCommandTarget } from './commandTarget.ts'

export interface EngineOptions {
  readonly host: AppInfo['host']
  readonly version: string
  /** Overrides `KUBECONFIG`. */
  readonly kubeconfig?: string | undefined
  /** `--as`, `--as-group` and `--as-uid`. Applies to kubeconfig contexts only. */
  readonly impersonate?: ImpersonationOverride | undefined
  /** Exec plugins use this process's terminal instead of the window. */
  readonly useTerminal?: boolean
  /** For `gatehouse mcp`. Also discards the messages of exec plugins, which can contain credentials. */
  readonly requestLimit?: RequestLimit
  /** If the sample cluster is the only context, start it early, while the window loads. */
  readonly preloadSample?: boolean
  /** Records the timeline of open contexts. Otherwise, recording starts when a timeline is requested. */
  readonly isRecording?: boolean
  /**
   * Login shell variables. They override `env`, except for locating the settings folder. Null if the shell
   * failed.
   */
  readonly shellEnv?: Readonly<Record<string, string | undefined>> | null
  readonly env?: Readonly<Record<string, string | undefined>>
}

const clock = systemClock

export type Services = Awaited<ReturnType<typeof createServices>>

/** Creates the services shared by all features. */
export async function createServices(options: EngineOptions) {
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
  const snapshots = createSnapshotRegistry(settings, env, log, context => contexts.close(context))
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
  const signIns = new SignIns(options.useTerminal, options.requestLimit !== undefined)
  const opa = new Opa({ configuredPath: () => settings.value.get().opaPath, env })
  const base = { settings, kubeconfig, snapshots, env, diagnostics, watches, sample, signIns }
  const contextDeps = createContextDeps(base, options.requestLimit)
  const contexts: Contexts = new Contexts(contextDeps)
  const paths = { folder, home, settingsFile, logFile }
  return {
    ...base,
    ...paths,
    ...createStorageWarnings(message => log.warn('storage', { error: message })),
    ...createSnapshotChecks(snapshots),
    contextDeps,
    contexts,
    opa,
    clock,
    log,
    readManifests: (files: readonly string[], signal: AbortSignal) =>
      readManifests(
        files.map(path => expandHome(path, home)),
        { signal },
      ),
    getSnapshotTime: (context: ContextId) => snapshots.getSnapshotTime(context),
    getCommandTarget: (context: ContextId) =>
      findCommandTarget(context, {
        ...kubeconfig.list.get(),
        sessions: contexts.sessions.get(),
        snapshots: snapshots.list.get(),
      }),
    getContextEntry: (context: ContextId) => kubeconfig.find(context),
  }
}

export const createErrorLogger = (log: Log, component: string) => (error: unknown) =>
  log.error(component, { error: (error instanceof Error && error.stack) || String(error) })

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
function createContextDeps(services: ContextServices, requestLimit: RequestLimit | undefined) {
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
      requestLimit,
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

function createSnapshotRegistry(
  settings: SettingsStore,
  env: Readonly<Record<string, string | undefined>>,
  log: Log,
  closeContext: (context: ContextId) => void,
): SnapshotRegistry {
  const savedSnapshots = new Observable(settings.value.get().snapshots)
  settings.value.subscribe(({ snapshots }) => savedSnapshots.set(snapshots))
  return new SnapshotRegistry({
    home: homeFolder(env),
    env,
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
