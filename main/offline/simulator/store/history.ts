import { bisect } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

/** For a deletion, `object` has the resource version of the deletion. */
export interface Change {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly version: number
  readonly object: KubeObject
  readonly previous: KubeObject | null
}

/** A ring buffer of recent changes, replayed to watches that start at an earlier version. */
export class History {
  readonly #limit: number
  #changes: Change[] = []
  /** Index of the oldest change in the ring once it is full. */
  #oldestIndex = 0
  #minVersion: number

  constructor(limit: number, minVersion: number) {
    this.#limit = limit
    this.#minVersion = minVersion
  }

  /** The oldest version that a watch can start from. */
  get minVersion(): number {
    return this.#minVersion
  }

  push(change: Change): void {
    if (this.#changes.length < this.#limit) {
      this.#changes.push(change)
      return
    }
    this.#minVersion = this.#changes[this.#oldestIndex]?.version ?? this.#minVersion
    this.#changes[this.#oldestIndex] = change
    this.#oldestIndex = (this.#oldestIndex + 1) % this.#limit
  }

  /** Returns the changes after `version`, oldest first, or null if any have been discarded. */
  since(version: number): Change[] | null {
    if (version < this.#minVersion) return null
    const length = this.#changes.length
    const first = bisect(length, index => (this.#at(index)?.version ?? 0) > version)
    const changes: Change[] = []
    for (let index = first; index < length; index++) {
      const change = this.#at(index)
      if (change !== undefined) changes.push(change)
    }
    return changes
  }

  /** Discards all changes up to and including `version`. */
  compact(version: number): void {
    this.#changes = this.since(Math.max(version, this.#minVersion)) ?? []
    this.#oldestIndex = 0
    this.#minVersion = Math.max(version, this.#minVersion)
  }

  #at(index: number): Change | undefined {
    return this.#changes[(this.#oldestIndex + index) % this.#changes.length]
  }
}
