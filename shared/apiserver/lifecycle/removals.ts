import table from './removals.gen.json' with { type: 'json' }

export interface ApiRemoval {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly resource: string
  /** The first minor release without the API. Above `removalTableMinor`, the removal is only scheduled. */
  readonly removedIn: number
  /** The `apiVersion` to use in release `removalTableMinor`. Empty if there is none. */
  readonly replacement: string
}

/** Generated from the Go types by `build/generate-removals.mjs`. */
export const apiRemovals: readonly ApiRemoval[] = table.removals

/** The newest Kubernetes minor release that the table was generated from. */
export const removalTableMinor: number = table.minor
