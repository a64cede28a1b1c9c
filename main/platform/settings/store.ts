import { setAside } from '#main/platform/files/damagedData.ts'
import { saveFileSync } from '#main/platform/files/saveFile.ts'
import { type Clock, Observable, type ReadonlyObservable, type Unsubscribe } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, errorMessage } from '#shared/errors/index.ts'
import { defaultSettings, type Settings } from '#shared/ipc/index.ts'
import { getFileFingerprint } from './file.ts'
import { readSettings, type SettingsFile, writeRestrictionKeys } from './read.ts'

export interface SettingsStore {
  /** Also notifies when `readOnlyReason` changes. */
  readonly value: ReadonlyObservable<Settings>
  /** Set while the file is invalid or could not be saved. */
  readonly problem: ReadonlyObservable<AppErrorBody | null>
  /** Why all cluster writes are blocked. Set while the read-only context settings cannot be loaded. */
  readonly readOnlyReason: string | null
  /** Rereads the file if it changed on disk. */
  refresh(): void
  /** Calls `refresh` periodically. */
  watch(): Unsubscribe
  /**
   * Replaces the named keys and saves the file, keeping what other processes changed. Invalid content is
   * never overwritten: a change that cannot be saved lasts until the process exits or the file is repaired.
   * @throws AppError if the patch changes a write restriction while the file cannot be read
   */
  change(patch: SettingsPatch): void
  /** Restores the defaults. An invalid file is kept as a backup. @throws AppError */
  reset(): void
}

/** Omitted and `undefined` keys are left unchanged. */
type SettingsPatch = { readonly [Key in keyof Settings]?: Settings[Key] | undefined }

const pollMs = 1000

/** @param file path of the settings file; neither the file nor its folder needs to exist */
export function createSettings(file: string, { clock }: { readonly clock: Clock }): SettingsStore {
  return new FileSettings(file, clock)
}

class FileSettings implements SettingsStore {
  readonly value = new Observable<Settings>(defaultSettings)
  readonly problem = new Observable<AppErrorBody | null>(null)
  readOnlyReason: string | null = null
  readonly #file: string
  readonly #clock: Clock
  #fingerprint: string | null = null
  #content: SettingsFile = { raw: null, valid: {}, invalidKeys: [], error: null }
  /** The last values read. They stay in use while the file is missing or not parsable. */
  #saved: Settings = defaultSettings
  #unsaved: Partial<Settings> = {}
  #saveError: string | null = null

  constructor(file: string, clock: Clock) {
    this.#file = file
    this.#clock = clock
    this.#load()
    this.#publish()
  }

  refresh(): void {
    if (this.#fingerprint !== null && this.#fingerprint === getFileFingerprint(this.#file)) return
    const before = this.#serializeRestrictions()
    this.#load()
    // Notify only for errors and write restrictions. Otherwise two running instances would keep applying each
    // other's saved tabs.
    if (this.#serializeRestrictions() !== before) this.#publish()
  }

  /** Polls, because fs.watch misses files behind symbolic links, on network drives and in new folders. */
  watch(): Unsubscribe {
    const timer = setInterval(() => this.refresh(), pollMs).unref()
    return () => clearInterval(timer)
  }

  change(patch: SettingsPatch): void {
    this.#load()
    const changed = Object.fromEntries(Object.entries(patch).filter(([, value]) => value !== undefined))
    const blockReason = this.#getWriteBlockReason()
    // If the file was just repaired, reject the patch, because the caller computed it from default values.
    const rejection =
      blockReason ?? (this.readOnlyReason === null ? null : 'The settings file has changed. Try again.')
    if (rejection !== null && writeRestrictionKeys.some(key => key in changed)) {
      this.#publish()
      throw new AppError({ kind: 'badConfig', message: rejection })
    }
    this.#unsaved = { ...this.#unsaved, ...changed }
    if (blockReason === null) this.#save()
    this.#publish()
  }

  reset(): void {
    this.#load()
    try {
      if (this.#getLoadError() !== null) setAside(this.#file, this.#clock.now())
    } catch (error) {
      const message = `Could not back up ${this.#file}, so the settings were not reset: ${errorMessage(error)}.`
      throw new AppError({ kind: 'badConfig', message })
    }
    this.#load()
    this.#unsaved = defaultSettings
    this.#save()
    this.#publish()
  }

  #load(): void {
    const previous = this.#content
    this.#fingerprint = getFileFingerprint(this.#file)
    const content = readSettings(this.#file)
    this.#content = content
    if (content.raw !== null) this.#saved = { ...defaultSettings, ...content.valid }
    // Read errors can be temporary.
    else if (content.error !== null) this.#fingerprint = null
    // Changes made while the file was invalid were based on defaults, and would overwrite the repaired
    // values.
    if (previous.error !== null && content.error === null)
      this.#unsaved = pick(this.#unsaved, key =>
        writeRestrictionKeys.some(restrictionKey => restrictionKey === key),
      )
    const repaired = previous.invalidKeys.filter(key => !content.invalidKeys.includes(key))
    this.#unsaved = pick(this.#unsaved, key => !repaired.includes(key))
  }

  #save(): void {
    const { raw, invalidKeys } = this.#content
    const savable = pick(this.#unsaved, key => !invalidKeys.includes(key))
    try {
      saveFileSync(this.#file, `${JSON.stringify({ ...this.#saved, ...raw, ...savable }, null, 2)}\n`)
      this.#saved = { ...this.#saved, ...savable }
      this.#unsaved = pick(this.#unsaved, key => invalidKeys.includes(key))
      this.#saveError = null
    } catch (error) {
      this.#saveError = `Could not save the settings to ${this.#file}: ${errorMessage(error)}.`
    }
  }

  #publish(): void {
    this.readOnlyReason = this.#getWriteBlockReason()
    const message = this.#getLoadError() ?? this.#saveError
    if (message !== (this.problem.get()?.message ?? null)) {
      const nonBlockingReason = message === this.#saveError ? 'NotSaved' : 'InvalidValues'
      const reason = this.readOnlyReason === null ? nonBlockingReason : 'WritesBlocked'
      this.problem.set(message === null ? null : { kind: 'badConfig', message, reason })
    }
    this.value.set({ ...this.#saved, ...this.#unsaved })
  }

  /** Serializes the load errors and write restrictions, so that `refresh` can detect changes to them. */
  #serializeRestrictions(): string {
    return JSON.stringify([this.#getLoadError(), writeRestrictionKeys.map(key => this.#saved[key])])
  }

  #getWriteBlockReason(): string | null {
    const { error } = this.#content
    if (error === null) return null
    return `All contexts are read-only because ${this.#file} cannot be read. ${error} Repair the file, or reset it in Settings › Storage.`
  }

  #getLoadError(): string | null {
    const { error, invalidKeys } = this.#content
    if (error !== null || invalidKeys.length === 0) return this.#getWriteBlockReason()
    return `${this.#file} has invalid values for ${invalidKeys.join(', ')}. Gatehouse uses the defaults for these settings and does not save them. Correct or remove the values.`
  }
}

function pick(settings: Partial<Settings>, predicate: (key: string) => boolean): Partial<Settings> {
  return Object.fromEntries(Object.entries(settings).filter(([key]) => predicate(key)))
}
