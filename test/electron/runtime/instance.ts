import {
  type FSWatcher,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  watch,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'

/** Passed from a second instance to the first. */
export interface OtherStart {
  readonly argv: readonly string[]
  readonly folder: string
  readonly data: unknown
}

/**
 * Allows one instance per profile. The first writes its PID to a lock file, and later ones write their
 * arguments to a directory that the first watches.
 */
export class SingleInstance {
  readonly #lock: string
  readonly #inbox: string
  readonly #heard: (other: OtherStart) => void
  #watcher: FSWatcher | null = null

  constructor(profile: string, heard: (other: OtherStart) => void) {
    this.#lock = join(profile, 'mock-lock')
    this.#inbox = join(profile, 'mock-launches')
    this.#heard = heard
  }

  /** Returns true for the first instance. Otherwise, forwards `launch` to the lock holder. */
  take(start: OtherStart): boolean {
    mkdirSync(this.#inbox, { recursive: true })
    if (this.#isHeld()) {
      const draft = join(this.#inbox, `${process.pid}.tmp`)
      writeFileSync(draft, JSON.stringify(start))
      renameSync(draft, join(this.#inbox, `${process.pid}.json`))
      return false
    }
    writeFileSync(this.#lock, String(process.pid))
    this.#watcher = watch(this.#inbox, () => this.#read())
    return true
  }

  release(): void {
    this.#watcher?.close()
    if (this.#watcher !== null) rmSync(this.#lock, { force: true })
  }

  #isHeld(): boolean {
    try {
      process.kill(Number(readFileSync(this.#lock, 'utf8')), 0)
      return true
    } catch {
      // The lock file is missing or its process has exited.
      return false
    }
  }

  #read(): void {
    for (const name of readdirSync(this.#inbox).filter(name => name.endsWith('.json'))) {
      const file = join(this.#inbox, name)
      const other: OtherStart = JSON.parse(readFileSync(file, 'utf8'))
      rmSync(file)
      this.#heard(other)
    }
  }
}
