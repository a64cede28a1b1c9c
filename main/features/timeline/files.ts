/** The stored format, which docs/reference/settings.md describes. */

import * as fs from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { z } from 'zod'
import { setAside } from '#main/platform/files/damagedData.ts'
import { saveFileSync } from '#main/platform/files/saveFile.ts'
import { appError } from '#shared/errors/index.ts'
import { numberAt, tryParseJson } from '#shared/kube/index.ts'
import { digest } from './content.ts'

export const maxAgeMs = 30 * 24 * 3_600_000
/** Another instance may be about to add a file this new to the index. */
const unusedGraceMs = 600_000

const text = z.string()
const time = z.number()
const id = z.string().regex(/^([0-9a-f]{32})?$/)
const entry = z.object({ uid: text, fingerprint: text, content: id, writes: z.array(text), readAt: time })
const change = z.object({
  time,
  earliest: time.optional(),
  foundAt: time,
  group: text,
  kind: text,
  key: text,
  type: z.enum(['created', 'updated', 'deleted']),
  manager: text,
  summary: text,
  versions: z.array(id),
})
const indexSchema = z.object({
  version: z.literal(1),
  /** By `group/Kind`, and their objects by `namespace/name`. */
  kinds: z.record(text, z.object({ checkedAt: time, objects: z.record(text, entry) })),
  changes: z.array(change),
  watched: z.array(z.object({ from: time, to: time })),
})

export type Entry = z.infer<typeof entry>
export type RecordedChange = z.infer<typeof change>
export type Index = z.infer<typeof indexSchema>

const versionFile = (folder: string, name: string): string => join(folder, `${name}.json.gz`)
const statOf = (path: string): fs.Stats | undefined => fs.statSync(path, { throwIfNoEntry: false })
const ageOf = (path: string): number => Date.now() - (statOf(path)?.mtimeMs ?? Date.now())
const isNewer = (index: unknown): boolean => (numberAt(index, 'version') ?? 0) > 1

/** A missing index is empty, so its time becomes a gap. */
function readIndexFile(folder: string): unknown {
  const file = join(folder, 'index.json')
  return fs.existsSync(file)
    ? tryParseJson(fs.readFileSync(file, 'utf8').trim())
    : { version: 1, kinds: {}, changes: [], watched: [] }
}

/** @throws AppError if the index is damaged, or its format is newer */
export function readIndex(folder: string): Index {
  const index = readIndexFile(folder)
  if (isNewer(index)) throw appError('badConfig', `A newer release wrote ${folder}. Upgrade Gatehouse.`)
  const { data } = indexSchema.safeParse(index)
  if (data === undefined) throw appError('badConfig', `The recording in ${folder} is damaged.`)
  return data
}

/** Makes room for a new recording. Returns the new path of the damaged one, or null if it is intact. */
export function setAsideIfDamaged(folder: string): string | null {
  const index = readIndexFile(folder)
  return isNewer(index) || indexSchema.safeParse(index).success ? null : setAside(folder, Date.now())
}

/** Deletes the versions that exceed `maxBytes`, starting at the end of `ids`, and leftover temporary files. */
export function writeIndex(folder: string, index: Index, ids: ReadonlySet<string>, maxBytes: number): void {
  saveFileSync(join(folder, 'index.json'), JSON.stringify(index))
  const files = new Set([join(folder, 'index.json'), ...[...ids].map(name => versionFile(folder, name))])
  let bytes = 0
  for (const file of files) {
    bytes += statOf(file)?.size ?? 0
    if (bytes > maxBytes && file.endsWith('.gz')) fs.rmSync(file, { force: true })
  }
  for (const file of fs.readdirSync(folder).map(name => join(folder, name)))
    if (!files.has(file) && ageOf(file) > unusedGraceMs) fs.rmSync(file, { force: true })
}

/** Returns the version's ID. The file is not flushed, because gzip's checksum detects a damaged one. */
export function saveVersion(folder: string, json: string): string {
  saveFileSync(versionFile(folder, digest(json)), gzipSync(json), { skipsFlush: true })
  return digest(json)
}

/** Null if the file is missing or damaged. */
export function readVersion(folder: string, name: string): string | null {
  try {
    return gunzipSync(fs.readFileSync(versionFile(folder, name))).toString()
  } catch {
    return null
  }
}

/** Deletes the recordings that have not been written for `ageMs`, except those in a newer format. */
export function prune(root: string, ageMs = maxAgeMs): void {
  for (const name of fs.existsSync(root) ? fs.readdirSync(root) : []) {
    const folder = join(root, name)
    const isRecording = /^[0-9a-f]{32}(\.broken-.*)?$/.test(name)
    if (isRecording && ageOf(folder) >= ageMs && !isNewer(readIndexFile(folder)))
      fs.rmSync(folder, { recursive: true, force: true })
  }
}
