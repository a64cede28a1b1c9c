import { createHash } from 'node:crypto'
import { stat } from 'node:fs/promises'
import path from 'node:path'
import { Observable, type ReadonlyObservable, type Unsubscribe } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import type { ContextEntry, Snapshot } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { dumpNames } from './names.ts'
import { OpenDump } from './openDump.ts'

export interface RememberedDump {
  readonly id: ContextId
  readonly paths: readonly string[]
  readonly assumeComplete?: true | undefined
}

export interface DumpsOptions {
  /** The user's home folder, for paths that begin with `~/`. */
  readonly home: string
  /** Snapshots saved in the settings, in the order they were added. */
  readonly remembered: ReadonlyObservable<readonly RememberedDump[]>
  /** Writes the list to the settings, which then updates `saved`. */
  readonly remember: (dumps: readonly RememberedDump[]) => void
  readonly closeContext: (context: ContextId) => void
  readonly log: (text: string) => void
  /** Parent of the private socket folders. Defaults to the system temp directory. */
  readonly folder?: string
  /** Overrides the worker script. */
  readonly workerUrl?: URL
}

/** The server of an open snapshot. `ready` resolves once the files are loaded. */
export interface DumpTarget {
  readonly socketPath: string
  /** @throws AppError if the snapshot cannot be read or was closed */
  readonly ready: () => Promise<void>
  readonly damage: () => AppErrorBody | undefined
}

/** Tracks the known snapshots and which of them are open. */
export interface Dumps {
  readonly list: ReadonlyObservable<readonly Snapshot[]>
  /** The snapshots as contexts. Each is loaded on first connection. */
  readonly entries: ReadonlyObservable<readonly ContextEntry[]>
  has(context: ContextId): boolean
  /**
   * Registers the paths as one context.
   * @throws AppError `invalid` if a path does not exist
   */
  add(paths: readonly string[], options: { readonly isRemembered: boolean }): Promise<ContextId>
  remove(context: ContextId): void
  /** Whether the files are assumed to be the whole cluster. */
  isComplete(context: ContextId): boolean
  /** Changes that assumption, and closes the snapshot so that it is read again. */
  setComplete(context: ContextId, isComplete: boolean, options?: { readonly isRemembered: boolean }): void
  /** @throws AppError `gone` if the snapshot is not registered */
  target(context: ContextId): Promise<DumpTarget>
  /** Allows a snapshot that failed to load to be read again. Has no effect otherwise. */
  retry(context: ContextId): void
  /**
   * The latest timestamp in the snapshot, in milliseconds since the epoch. Null if the context is not a
   * loaded snapshot.
   */
  takenAt(context: ContextId): number | null
  /** Stops loading or serving the snapshot immediately. */
  close(context: ContextId): void
  closeAll(): Promise<void>
}

export function createDumps(options: DumpsOptions): Dumps {
  return new ListedDumps(options)
}

const damage: AppErrorBody = {
  kind: 'invalid',
  reason: 'DamagedSnapshot',
  message:
    'Part of the snapshot could not be read, so objects may be missing. Fix or remove the damaged files.',
}

const nothingRead = { status: { phase: 'closed' }, problems: [], problemCount: 0 } as const

class ListedDumps implements Dumps {
  readonly list = new Observable<readonly Snapshot[]>([])
  readonly entries = new Observable<readonly ContextEntry[]>([])
  readonly #options: DumpsOptions
  readonly #open = new Map<ContextId, OpenDump>()
  readonly #ending = new Set<Promise<void>>()
  readonly #unsubscribe: Unsubscribe
  /** Snapshots passed on the command line, which are not saved. */
  #passing: readonly RememberedDump[] = []
  /** Overrides the stored `assumeComplete` until the program ends. */
  readonly #isComplete = new Map<ContextId, boolean>()

  constructor(options: DumpsOptions) {
    this.#options = options
    this.#unsubscribe = options.remembered.subscribe(() => this.#publishAll())
    this.#publishAll()
  }

  has(context: ContextId): boolean {
    return this.#find(context) !== undefined
  }

  async add(
    written: readonly string[],
    { isRemembered }: { readonly isRemembered: boolean },
  ): Promise<ContextId> {
    const paths = await Promise.all(written.map(one => existingPath(one, this.#options.home)))
    const dump = { id: idOf(paths), paths: [...new Set(paths)] }
    const { remembered, remember } = this.#options
    if (isRemembered) {
      if (!remembered.get().some(({ id }) => id === dump.id)) remember([...remembered.get(), dump])
    } else if (!this.has(dump.id)) {
      this.#passing = [...this.#passing, dump]
      this.#publishAll()
    }
    return dump.id
  }

  remove(context: ContextId): void {
    this.#options.closeContext(context)
    this.close(context)
    const { remembered, remember } = this.#options
    this.#isComplete.delete(context)
    this.#passing = this.#passing.filter(({ id }) => id !== context)
    if (remembered.get().some(({ id }) => id === context))
      remember(remembered.get().filter(({ id }) => id !== context))
    this.#publishAll()
  }

  isComplete(context: ContextId): boolean {
    return this.#isComplete.get(context) ?? this.#find(context)?.assumeComplete === true
  }

  setComplete(context: ContextId, isComplete: boolean, { isRemembered } = { isRemembered: true }): void {
    if (!this.has(context) || this.isComplete(context) === isComplete) return
    const { remembered, remember, closeContext } = this.#options
    this.#isComplete.set(context, isComplete)
    if (this.#open.has(context)) closeContext(context)
    this.close(context)
    const changed = ({ id, paths }: RememberedDump): RememberedDump =>
      isComplete ? { id, paths, assumeComplete: true } : { id, paths }
    if (isRemembered) remember(remembered.get().map(dump => (dump.id === context ? changed(dump) : dump)))
    this.#publishList()
  }

  async target(context: ContextId): Promise<DumpTarget> {
    const found = this.#find(context)
    if (found === undefined)
      throw new AppError({
        kind: 'gone',
        context,
        message: 'This snapshot was removed from the list. Open its files again.',
      })
    const known = this.#open.get(context)
    const open = known ?? this.#opened(found)
    return {
      socketPath: await open.socketPath(),
      ready: () => open.ready(),
      damage: () => (open.isDamaged ? damage : undefined),
    }
  }

  retry(context: ContextId): void {
    this.#open.get(context)?.retry()
  }

  takenAt(context: ContextId): number | null {
    const status = this.#open.get(context)?.reading.status
    return status?.phase === 'ready' ? status.newest : null
  }

  close(context: ContextId): void {
    const open = this.#open.get(context)
    if (open === undefined) return
    this.#open.delete(context)
    const ending = open.end()
    this.#ending.add(ending)
    void ending.finally(() => this.#ending.delete(ending))
    this.#publishList()
  }

  async closeAll(): Promise<void> {
    this.#unsubscribe()
    for (const context of [...this.#open.keys()]) this.close(context)
    await Promise.all(this.#ending)
  }

  #opened(dump: RememberedDump): OpenDump {
    const { log, folder, workerUrl } = this.#options
    const open = new OpenDump({
      context: dump.id,
      name: this.list.get().find(({ context }) => context === dump.id)?.name ?? '',
      paths: dump.paths,
      assumeComplete: this.isComplete(dump.id),
      log,
      changed: () => this.#publishList(),
      ...(folder === undefined ? {} : { folder }),
      ...(workerUrl === undefined ? {} : { workerUrl }),
    })
    this.#open.set(dump.id, open)
    return open
  }

  #all(): readonly RememberedDump[] {
    const remembered = this.#options.remembered.get()
    const known = new Set(remembered.map(({ id }) => id))
    return [...remembered, ...this.#passing.filter(({ id }) => !known.has(id))]
  }

  #find(context: ContextId): RememberedDump | undefined {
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
    if (!isSame) this.entries.set(after.map(entryOf))
  }

  #publishList(): void {
    const dumps = this.#all()
    const names = dumpNames(dumps.map(({ paths }) => paths))
    this.list.set(
      dumps.map(({ id, paths }, index) => ({
        context: id,
        name: names[index] ?? id,
        paths,
        ...(this.isComplete(id) ? { assumeComplete: true as const } : {}),
        ...(this.#open.get(id)?.reading ?? nothingRead),
      })),
    )
  }
}

/** The ID does not depend on the order of the paths. */
function idOf(paths: readonly string[]): ContextId {
  const text = [...new Set(paths)].sort().join('\n')
  return `snapshot-${createHash('sha256').update(text).digest('hex').slice(0, 20)}`
}

/** @throws AppError `invalid` */
async function existingPath(written: string, home: string): Promise<string> {
  const whole = written === '~' || /^~[/\\]/.test(written) ? path.join(home, written.slice(1)) : written
  const absolute = path.resolve(whole)
  try {
    await stat(absolute)
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : ''
    const why =
      code === 'EACCES' || code === 'EPERM'
        ? 'cannot be read: permission denied'
        : 'does not exist. Check the path'
    throw new AppError({ kind: 'invalid', message: `${absolute} ${why}.` }, { cause: error })
  }
  return absolute
}

function entryOf({ context, name, paths }: Snapshot): ContextEntry {
  return {
    id: context,
    name,
    label: name,
    source: paths.join(', '),
    origin: 'snapshot',
    cluster: 'dump',
    server: '',
    user: '',
    signIn: { type: 'none' },
    namespace: '',
    isCurrent: false,
    isProtected: false,
    colour: 0,
    borrowed: [],
    needsConsent: false,
  }
}
