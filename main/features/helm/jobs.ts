/** The work that runs in the Helm worker. */
import { textAt } from '#shared/kube/index.ts'
import { decodeRelease, type StoredRelease } from './decode.ts'
import { driftOf } from './drift.ts'
import { manifestObjects } from './manifest.ts'
import { contentOf, detailsOf, diffReleases } from './release.ts'

export const jobs = {
  details: (stored: StoredRelease) => detailsOf(decodeRelease(stored)),
  content: (stored: StoredRelease, reveal: boolean) => contentOf(decodeRelease(stored), reveal),
  diff: (before: StoredRelease | null, after: StoredRelease, reveal: boolean) =>
    diffReleases(before === null ? {} : decodeRelease(before), decodeRelease(after), reveal),
  /** The result includes Secret data and must stay in the main process. */
  objects: (stored: StoredRelease) => manifestObjects(textAt(decodeRelease(stored), 'manifest')),
  drift: driftOf,
}

export type Jobs = typeof jobs

export interface Job {
  readonly name: keyof Jobs
  readonly args: readonly unknown[]
}

export type RunJob = <Name extends keyof Jobs>(
  signal: AbortSignal,
  name: Name,
  ...args: Parameters<Jobs[Name]>
) => Promise<ReturnType<Jobs[Name]>>
