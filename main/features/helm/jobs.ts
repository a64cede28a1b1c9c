/** The work that runs in the Helm worker. */
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { compareCrdFiles, printCrdFile, readCrdFiles } from './crdFiles.ts'
import { decodeRelease, type StoredRelease } from './decode.ts'
import { detectDrift } from './drift.ts'
import { getReleaseEffect } from './effect.ts'
import { parseManifestObjects } from './manifest.ts'
import { diffReleases, getReleaseContent, getReleaseDetails } from './release.ts'

export const jobs = {
  details: (stored: StoredRelease) => getReleaseDetails(decodeRelease(stored)),
  content: (stored: StoredRelease, revealSecrets: boolean) =>
    getReleaseContent(decodeRelease(stored), revealSecrets),
  diff: (before: StoredRelease | null, after: StoredRelease, revealSecrets: boolean) =>
    diffReleases(before === null ? {} : decodeRelease(before), decodeRelease(after), revealSecrets),
  /** The result includes Secret data and must stay in the main process. */
  objects: (stored: StoredRelease) => parseManifestObjects(textAt(decodeRelease(stored), 'manifest')),
  effect: (stored: StoredRelease, key: Uint8Array) => getReleaseEffect(decodeRelease(stored), key),
  crdNames: (stored: StoredRelease) => [...readCrdFiles(decodeRelease(stored)).keys()],
  crd: (stored: StoredRelease, name: string) => printCrdFile(decodeRelease(stored), name),
  compareCrds: (stored: StoredRelease, history: readonly StoredRelease[], crds: readonly KubeObject[]) =>
    compareCrdFiles(decodeRelease(stored), history.map(decodeRelease), crds),
  drift: detectDrift,
}

export type Jobs = typeof jobs

export type Job = readonly [name: keyof Jobs, args: readonly unknown[]]

export type RunJob = <Name extends keyof Jobs>(
  signal: AbortSignal,
  name: Name,
  ...args: Parameters<Jobs[Name]>
) => Promise<ReturnType<Jobs[Name]>>
