import { createHash } from 'node:crypto'
import { stat } from 'node:fs/promises'
import path from 'node:path'
import { Observable, type ReadonlyObservable, type Unsubscribe } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import type { ContextEntry, SessionState, Snapshot } from '#shared/ipc/index.ts'
import { type ContextId, omitUndefined } from '#shared/kube/index.ts'
import type { BuildOptions, RepositorySelection } from '../workerProtocol.ts'
import { getSnapshotNames } from './names.ts'
import { OpenSnapshot } from './openSnapshot.ts'

export interface SavedSnapshot {
  readonly id: ContextId
  readonly paths: readonly string[]
  readonly assumeComplete?: true | undefined
  readonly cluster?: string | undefined
}

export interface SnapshotRegistryOptions {
  /** The user's home folder, for paths that begin with `~/`. */
  readonly home: string
  /** Has the PATH in which kustomize and helm are found. */
  readonly env?: BuildOptions['env']
  /** Snapshots saved in the settings, in the order they were added. */
  readonly saved: ReadonlyObservable<readonly SavedSnapshot[]>
  /** Writes the list to the settings, which then updates `saved`. */
  readonly save: (snapshots: readonly SavedSnapshot[]) => void
  readonly closeContext: (context: ContextId) => void
  readonly log: (text: string) => void
  /** Parent of the private socket folders. Defaults to the system temp directory. */
  readonly folder?: string
}

/** The server of an open snapshot. `ready` resolves once the files are loaded. */
export interface SnapshotEndpoint {
  readonly socketPath: string
  /** @throws AppError if the snapshot cannot be read or was closed */
  readonly ready: () => Promise<void>
  readonly getGaps: () => Pick<SessionState, 'snapshotError' | 'partialLists'>
}

const damagedSnapshotError: AppErrorBody = {
  kind: 'invalid',
  reason: 'DamagedSnapshot',
  message:
    'Part of the snapshot could not be read, so objects may be missing. Fix or remove the damaged files.',
}

const closedState = { status: { phase: 'closed' }, problems: [], problemCount: 0 } as const

/** Tracks the known snapshots and which of them are open. */
export class SnapshotRegistry {
  readonly list = new Observable<readonly Snapshot[]>([])
  /** The snapshots as contexts. Each is loaded on first connection. */
  readonly entries = new Observable<readonly ContextEntry[]>([])
  readonly #options: SnapshotRegistryOptions
  readonly #openSnapshots = new Map<ContextId, OpenSnapshot>()
  readonly #pendingCloses = new Set<Promise<void>>()
  readonly #unsubscribe: Unsubscribe
  /** Snapshots passed on the command line, which are not saved. */
  #transient: readonly SavedSnapshot[] = []
  /** Overrides the stored `assumeComplete` until the program ends. */
  readonly #completeOverrides = new Map<ContextId, boolean>()
  /** The parts of a selection that only the command line sets, and that are not saved. */
  readonly #selections = new Map<ContextId, RepositorySelection>()

  constructor(options: SnapshotRegistryOptions) {
    this.#options = options
    this.#unsubscribe = options.saved.subscribe(() => this.#publishAll())
    this.#publishAll()
  }

  has(context: ContextId): boolean {
    return this.#find(context) !== undefined
  }

  /**
   * Registers the paths as one context.
   * @throws AppError `invalid` if a path does not exist
   */
  async add(
    inputPaths: readonly string[],
    { persist, cluster, ...selection }: RepositorySelection & { readonly persist: boolean },
  ): Promise<ContextId> {
    const paths = await Promise.all(inputPaths.map(input => resolveExistingPath(input, this.#options.home)))
    const snapshot = {
      id: computeContextId(paths, cluster),
      paths: [...new Set(paths)],
      ...omitUndefined({ cluster }),
    }
    // A cluster that is chosen in the window keeps the flags of `serve`.
    const unchosen = computeContextId(paths, undefined)
    if (!this.#selections.has(snapshot.id))
      this.#selections.set(snapshot.id, { ...this.#selections.get(unchosen), ...selection })
    if (!this.has(snapshot.id) && this.#completeOverrides.get(unchosen))
      this.#completeOverrides.set(snapshot.id, true)
    const { saved, save } = this.#options
    if (persist) {
      if (!saved.get().some(({ id }) => id === snapshot.id)) save([...saved.get(), snapshot])
    } else if (!this.has(snapshot.id)) {
      this.#transient = [...this.#transient, snapshot]
      this.#publishAll()
    }
    return snapshot.id
  }

  remove(context: ContextId): void {
    this.#options.closeContext(context)
    this.close(context)
    const { saved, save } = this.#options
    this.#completeOverrides.delete(context)
    this.#selections.delete(context)
    this.#transient = this.#transient.filter(({ id }) => id !== context)
    if (saved.get().some(({ id }) => id === context)) save(saved.get().filter(({ id }) => id !== context))
    this.#publishAll()
  }

  /** Whether the snapshot is assumed to contain every object in the cluster. */
  isComplete(context: ContextId): boolean {
    return this.#completeOverrides.get(context) ?? this.#find(context)?.assumeComplete === true
  }

  /** Sets the value of `isComplete`, and closes the snapshot so that it is read again. */
  setComplete(context: ContextId, isComplete: boolean, { persist } = { persist: true }): void {
    if (!this.has(context) || this.isComplete(context) === isComplete) return
    const { saved, save, closeContext } = this.#options
    this.#completeOverrides.set(context, isComplete)
    if (this.#openSnapshots.has(context)) closeContext(context)
    this.close(context)
    const update = ({ assumeComplete: _previous, ...rest }: SavedSnapshot): SavedSnapshot =>
      isComplete ? { ...rest, assumeComplete: true } : rest
    if (persist) save(saved.get().map(snapshot => (snapshot.id === context ? update(snapshot) : snapshot)))
    this.#publishList()
  }

  /** @throws AppError `gone` if the snapshot is not registered */
  async getEndpoint(context: ContextId): Promise<SnapshotEndpoint> {
    const snapshot = this.#find(context)
    if (snapshot === undefined)
      throw new AppError({
        kind: 'gone',
        context,
        message: 'This snapshot was removed from the list. Open its files again.',
      })
    const openSnapshot = this.#openSnapshots.get(context) ?? this.#open(snapshot)
    return {
      socketPath: await openSnapshot.socketPath(),
      ready: () => openSnapshot.ready(),
      getGaps: () => ({
        snapshotError: openSnapshot.isDamaged ? damagedSnapshotError : undefined,
        partialLists: openSnapshot.partialLists,
      }),
    }
  }

  /** What an open snapshot built from repositories. */
  getBuild(context: ContextId): Pick<OpenSnapshot, 'coverage' | 'locate' | 'state'> | undefined {
    return this.#openSnapshots.get(context)
  }

  /** Allows a snapshot that failed to load to be read again. Has no effect otherwise. */
  retry(context: ContextId): void {
    this.#openSnapshots.get(context)?.retry()
  }

  /**
   * The latest timestamp in the snapshot, in milliseconds since the epoch. Null if the context is not a
   * loaded snapshot.
   */
  getSnapshotTime(context: ContextId): number | null {
    const status = this.#openSnapshots.get(context)?.state.status
    return status?.phase === 'ready' ? status.latestTimestamp : null
  }

  /** Stops loading or serving the snapshot immediately. */
  close(context: ContextId): void {
    const openSnapshot = this.#openSnapshots.get(context)
    if (openSnapshot === undefined) return
    this.#openSnapshots.delete(context)
    const closing = openSnapshot.close()
    this.#pendingCloses.add(closing)
    void closing.finally(() => this.#pendingCloses.delete(closing))
    this.#publishList()
  }

  async closeAll(): Promise<void> {
    this.#unsubscribe()
    for (const context of [...this.#openSnapshots.keys()]) this.close(context)
    await Promise.all(this.#pendingCloses)
  }

  #open(snapshot: SavedSnapshot): OpenSnapshot {
    const { log, env, folder: socketFolder } = this.#options
    const openSnapshot = new OpenSnapshot({
      context: snapshot.id,
      name: this.list.get().find(({ context }) => context === snapshot.id)?.name ?? '',
      paths: snapshot.paths,
      build: { ...this.#selections.get(snapshot.id), cluster: snapshot.cluster, ...(env && { env }) },
      assumeComplete: this.isComplete(snapshot.id),
      log,
      onChange: () => this.#publishList(),
      ...omitUndefined({ socketFolder }),
    })
    this.#openSnapshots.set(snapshot.id, openSnapshot)
    return openSnapshot
  }

  #all(): readonly SavedSnapshot[] {
    const saved = this.#options.saved.get()
    const savedIds = new Set(saved.map(({ id }) => id))
    return [...saved, ...this.#transient.filter(({ id }) => !savedIds.has(id))]
  }

  #find(context: ContextId): SavedSnapshot | undefined {
    return this.#all().find(({ id }) => id === context)
  }

  #publishAll(): void {
    const before = this.list.get()
    this.#publishList()
    const after = this.list.get()
    const isSame =
      before.length === after.length &&
      after.every(
        ({ context, name }, index) => before[index]?.context === context && before[index]?.name === name,
      )
    if (!isSame) this.entries.set(after.map(toContextEntry))
  }

  #publishList(): void {
    const snapshots = this.#all()
    const names = getSnapshotNames(
      snapshots.map(({ paths }) => paths),
      snapshots.map(({ cluster }) => cluster),
    )
    this.list.set(
      snapshots.map(({ id, paths, cluster }, index) => ({
        context: id,
        name: names[index] ?? id,
        paths,
        ...omitUndefined({ cluster }),
        ...(this.isComplete(id) ? { assumeComplete: true as const } : {}),
        ...(this.#openSnapshots.get(id)?.state ?? closedState),
      })),
    )
  }
}

/** The ID does not depend on the order of the paths. */
function computeContextId(paths: readonly string[], cluster: string | undefined): ContextId {
  const text = [...new Set(paths)]
    .sort()
    .concat(cluster === undefined ? [] : `\0${cluster}`)
    .join('\n')
  return `snapshot-${createHash('sha256').update(text).digest('hex').slice(0, 20)}`
}

/** @throws AppError `invalid` */
async function resolveExistingPath(input: string, home: string): Promise<string> {
  const expanded = input === '~' || /^~[/\\]/.test(input) ? path.join(home, input.slice(1)) : input
  const absolute = path.resolve(expanded)
  try {
    await stat(absolute)
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : ''
    const isDenied = code === 'EACCES' || code === 'EPERM'
    const reason = isDenied ? 'cannot be read: permission denied' : 'does not exist. Check the path'
    throw new AppError({ kind: 'invalid', message: `${absolute} ${reason}.` }, { cause: error })
  }
  return absolute
}

function toContextEntry({ context, name, paths }: Snapshot): ContextEntry {
  return {
    id: context,
    name,
    label: name,
    source: paths.join(', '),
    origin: 'snapshot',
    cluster: 'dump', // The legacy name for a snapshot.
    server: '',
    user: '',
    signIn: { type: 'none' },
    namespace: '',
    isCurrent: false,
    isReadOnly: false,
    color: 0,
    mergeNotes: [],
    needsConsent: false,
  }
}
