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
export interface LaunchDetails {
  readonly argv: readonly string[]
  readonly cwd: string
  readonly data: unknown
}

/**
 * Allows one instance per profile. The first writes its PID to a lock file, and later ones write their
 * arguments to a directory that the first watches.
 */
export class SingleInstance {
  readonly #lockFile: string
  readonly #inbox: string
  readonly #onSecondInstance: (launch: LaunchDetails) => void
  #watcher: FSWatcher | null = null

  constructor(profile: string, onSecondInstance: (launch: LaunchDetails) => void) {
    this.#lockFile = join(profile, 'mock-lock')
    this.#inbox = join(profile, 'mock-launches')
    this.#onSecondInstance = onSecondInstance
  }

  /** Returns true for the first instance. Otherwise, forwards `launch` to the lock holder. */
  acquire(launch: LaunchDetails): boolean {
    mkdirSync(this.#inbox, { recursive: true })
    if (this.#isLocked()) {
      const tempFile = join(this.#inbox, `${process.pid}.tmp`)
      writeFileSync(tempFile, JSON.stringify(launch))
      renameSync(tempFile, join(this.#inbox, `${process.pid}.json`))
      return false
    }
    writeFileSync(this.#lockFile, String(process.pid))
    this.#watcher = watch(this.#inbox, () => this.#readInbox())
    return true
  }

  release(): void {
    this.#watcher?.close()
    if (this.#watcher !== null) rmSync(this.#lockFile, { force: true })
  }

  #isLocked(): boolean {
    try {
      process.kill(Number(readFileSync(this.#lockFile, 'utf8')), 0)
      return true
    } catch {
      // The lock file is missing or its process has exited.
      return false
    }
  }

  #readInbox(): void {
    for (const name of readdirSync(this.#inbox).filter(name => name.endsWith('.json'))) {
      const file = join(this.#inbox, name)
      const launch: LaunchDetails = JSON.parse(readFileSync(file, 'utf8'))
      rmSync(file)
      this.#onSecondInstance(launch)
    }
  }
}
