import { rm } from 'node:fs/promises'
import path from 'node:path'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import { backgroundSlicer } from '#main/platform/workers/timeSlicer.ts'
import {
  type Clock,
  mapSteps,
  Observable,
  type ReadonlyObservable,
  type Unsubscribe,
} from '#shared/async/index.ts'
import { AppError, appError } from '#shared/errors/index.ts'
import type { ContextEntry, ContextList } from '#shared/ipc/index.ts'
import { ContextAliases } from './aliases.ts'
import { NotRegularFileError, TimeoutFileSystem } from './fileSystem.ts'
import {
  absolutePath,
  describeReadError,
  findCandidates,
  KubeconfigReader,
  maxKubeconfigBytes,
  type SearchPaths,
} from './files.ts'
import { getWatchedFolders } from './folders.ts'
import { parseContextId } from './id.ts'
import { type JoinedContext, joinContexts, type LoadedFile } from './joinContexts.ts'
import { applyContextSettings, findCurrentContext, toEntry, toKubeconfigFile } from './list.ts'
import { savePastedKubeconfig } from './paste.ts'
import { resolveContext } from './resolve.ts'
import type { ImpersonationOverride, Kubeconfig, ResolvedContext } from './types.ts'
import { FolderWatcher } from './watcher.ts'

interface KubeconfigOptions {
  readonly settings: SettingsStore
  readonly clock: Clock
  readonly env: Readonly<Record<string, string | undefined>>
  readonly home: string
  /** The app's data folder, where pasted kubeconfigs are stored. */
  readonly dataFolder: string
  /** Contexts without a kubeconfig: the sample cluster and open snapshots. */
  readonly offlineContexts?: ReadonlyObservable<readonly ContextEntry[]>
  readonly impersonate?: ImpersonationOverride | undefined
  /** True if the login shell failed, so KUBECONFIG may be missing from `env`. */
  readonly hasShellFailed?: boolean
}

/** Loads all kubeconfigs and watches them for changes. Does not contact servers or run exec plugins. */
export async function createKubeconfig(options: KubeconfigOptions): Promise<Kubeconfig> {
  const kubeconfig = new KubeconfigFiles(options)
  await kubeconfig.reload()
  return kubeconfig
}

/** The result of loading all files. Replaced atomically. */
interface LoadedState {
  readonly files: readonly LoadedFile[]
  readonly contextsById: ReadonlyMap<string, JoinedContext>
  readonly entries: readonly ContextEntry[]
  /** The `current-context` name if no such context exists, otherwise empty. */
  readonly missingCurrent: string
}

class KubeconfigFiles implements Kubeconfig {
  readonly list = new Observable<ContextList>({ contexts: [], files: [] })
  readonly revision = new Observable(0)
  readonly #options: KubeconfigOptions
  readonly #aliases = new ContextAliases()
  readonly #fileSystem: TimeoutFileSystem
  readonly #reader: KubeconfigReader
  readonly #watcher: FolderWatcher
  readonly #subscriptions: readonly Unsubscribe[]
  #paths: readonly string[]
  #state: LoadedState = { files: [], contextsById: new Map(), entries: [], missingCurrent: '' }
  /** The last published list as JSON, for change detection. */
  #lastPublished = ''
  #currentLoad: Promise<void> = Promise.resolve()
  #queuedLoad: Promise<void> | null = null
  #isClosed = false

  constructor(options: KubeconfigOptions) {
    const { offlineContexts, settings, clock } = options
    this.#options = options
    this.#paths = settings.value.get().kubeconfigPaths
    const reload = (): void => void this.reload()
    this.#fileSystem = new TimeoutFileSystem(clock, reload)
    this.#reader = new KubeconfigReader(this.#fileSystem)
    this.#watcher = new FolderWatcher(clock, this.#fileSystem, reload)
    this.#subscriptions = [
      settings.value.subscribe(value => {
        const hasSamePaths = value.kubeconfigPaths.join('\n') === this.#paths.join('\n')
        this.#paths = value.kubeconfigPaths
        if (hasSamePaths) this.#publish()
        else reload()
      }),
      ...(offlineContexts === undefined ? [] : [offlineContexts.subscribe(() => this.#publish())]),
    ]
  }

  /** Runs one load at a time. Calls made during a load share the next one, so they see the latest files. */
  reload(): Promise<void> {
    this.#queuedLoad ??= this.#currentLoad.then(() => {
      this.#queuedLoad = null
      const load = this.#readAll()
      this.#currentLoad = load.catch(() => undefined)
      return load
    })
    return this.#queuedLoad
  }

  /** Yields to the event loop, because loading hundreds of contexts is slow. */
  async #readAll(): Promise<void> {
    if (this.#isClosed) return
    const searchPaths = this.#getSearchPaths()
    // Watch before reading, so that no change is missed in between.
    await this.#watcher.watch(await getWatchedFolders(searchPaths, this.#fileSystem))
    const candidates = await findCandidates(searchPaths, this.#fileSystem)
    this.#reader.retain(new Set(candidates.map(candidate => candidate.path)))
    const files: LoadedFile[] = []
    for (const { path: file, from, isFromFolder } of candidates) {
      const parsed = await this.#reader.read(file)
      if (!isFromFolder || parsed.isKubeconfig) files.push({ path: file, from, parsed })
    }
    const { protectedIds: readOnlyIds } = this.#options.settings.value.get()
    const paths = files.map(loaded => loaded.path)
    await this.#aliases.load(paths, readOnlyIds, this.#fileSystem)
    const contexts = await backgroundSlicer.run(joinContexts(files))
    const current = findCurrentContext(files, contexts)
    const entries = await backgroundSlicer.run(
      mapSteps(contexts, context => toEntry(context, context.id === current.id)),
    )
    if (this.#isClosed) return
    this.#aliases.groupOverrides(contexts)
    const previousFiles = this.#state.files
    this.#state = {
      files,
      contextsById: new Map(contexts.map(context => [context.id, context])),
      entries,
      missingCurrent: current.id === null ? current.name : '',
    }
    this.#publish()
    const hasSameFiles =
      previousFiles.length === files.length &&
      previousFiles.every((loaded, index) => loaded.parsed === files[index]?.parsed)
    if (!hasSameFiles) this.revision.set(this.revision.get() + 1)
  }

  find(id: string): ContextEntry | null {
    return this.list.get().contexts.find(entry => entry.id === id) ?? null
  }

  aliasesOf(id: string): readonly string[] {
    const { protectedIds: readOnlyIds } = this.#options.settings.value.get()
    return this.#aliases.getAliases(id, readOnlyIds)
  }

  nameOf(id: string): string {
    return this.find(id)?.name ?? parseContextId(id)?.name ?? id
  }

  resolve(id: string): ResolvedContext {
    const context = this.#state.contextsById.get(id)
    const entry = this.find(id)
    if (context === undefined || entry === null) {
      const message = 'The context no longer exists in any kubeconfig.'
      throw new AppError({ kind: 'gone', context: id, message })
    }
    if (context.problem !== undefined) throw new AppError({ ...context.problem, context: id })
    if (context.cluster === null) {
      const message = 'The context does not specify a cluster.'
      throw new AppError({ kind: 'badConfig', context: id, message })
    }
    if (entry.needsConsent) {
      const message =
        `${entry.consentPrompt ?? ''} Gatehouse needs your permission before it opens this context, and asks only once.`.trim()
      throw new AppError({ kind: 'badConfig', context: id, message, reason: 'ConsentNeeded' })
    }
    return resolveContext(context, context.cluster, this.#options.impersonate)
  }

  async addPath(rawPath: string): Promise<void> {
    const file = absolutePath(rawPath.trim(), this.#options.home)
    await this.#assertReadable(file)
    if (this.#paths.includes(file)) return
    this.#options.settings.change({ kubeconfigPaths: [...this.#paths, file] })
    await this.reload()
  }

  async removePath(rawPath: string): Promise<void> {
    const file = absolutePath(rawPath, this.#options.home)
    if (path.dirname(file) === this.#getSearchPaths().pastedFolder) await rm(file, { force: true })
    else {
      const remaining = this.#paths.filter(added => absolutePath(added, this.#options.home) !== file)
      this.#options.settings.change({ kubeconfigPaths: remaining })
    }
    await this.reload()
  }

  async paste(text: string): Promise<void> {
    savePastedKubeconfig(text, this.#getSearchPaths().pastedFolder)
    await this.reload()
  }

  close(): void {
    this.#isClosed = true
    this.#watcher.close()
    for (const unsubscribe of this.#subscriptions) unsubscribe()
  }

  /** @throws AppError `badConfig` */
  async #assertReadable(file: string): Promise<void> {
    const createError = (reason: string) => appError('badConfig', `${file}: ${reason}`)
    try {
      const stats = await this.#fileSystem.stat(file)
      if (stats === null) throw createError('The path does not exist.')
      if (stats.isDirectory()) return
      if (!stats.isFile()) throw new NotRegularFileError()
      await this.#fileSystem.read(file, maxKubeconfigBytes)
    } catch (error) {
      if (error instanceof AppError) throw error
      throw createError(describeReadError(error))
    }
  }

  #getSearchPaths(): SearchPaths {
    const { env, home, dataFolder } = this.#options
    return { env, home, addedPaths: this.#paths, pastedFolder: path.resolve(dataFolder, 'kubeconfigs') }
  }

  /** Publishes the list only if it changed. Settings change far more often than contexts. */
  #publish(): void {
    const { value, readOnlyReason } = this.#options.settings
    const offlineContexts = this.#options.offlineContexts?.get() ?? []
    const { files, entries, missingCurrent } = this.#state
    const withAliases = entries.map(entry => {
      const aliases = this.aliasesOf(entry.id)
      return aliases.length === 0 ? entry : { ...entry, aliases }
    })
    const contexts = applyContextSettings([...withAliases, ...offlineContexts], value.get()).map(entry =>
      readOnlyReason === null ? entry : { ...entry, isReadOnly: true, readOnlyReason },
    )
    const list = {
      ...(this.#options.hasShellFailed && { hasShellFailed: true }),
      contexts,
      files: files.map(toKubeconfigFile),
      ...(missingCurrent === '' ? {} : { missingCurrent }),
    }
    const serialized = JSON.stringify(list)
    if (serialized === this.#lastPublished) return
    this.#lastPublished = serialized
    this.list.set(list)
  }
}
