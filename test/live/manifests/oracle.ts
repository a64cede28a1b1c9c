import { execFileSync } from 'node:child_process'
import { readFileSync, statSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import { defaultLimits } from '#main/offline/snapshot/reading/limits.ts'
import { LogFiles } from '#main/offline/snapshot/reading/logFiles.ts'
import { ObjectCollector } from '#main/offline/snapshot/reading/objectCollector.ts'
import { Problems } from '#main/offline/snapshot/reading/problems.ts'
import { SnapshotFileReader } from '#main/offline/snapshot/reading/snapshotFileReader.ts'
import { parseJsonExact } from '#shared/kube/index.ts'
import { fillEmptyLabels } from '#shared/manifest/emptyLabels.ts'
import { decodeText } from '#shared/manifest/encoding.ts'
import { listItems } from '#shared/manifest/lists.ts'
import { readObjects } from '#shared/manifest/objects.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { oraclePath } from '../prerequisites.ts'

export interface ReadResult {
  readonly objects: readonly unknown[]
  readonly error?: string | undefined
}

export type Reader = (path: string) => ReadResult | Promise<ReadResult>

/** Reads many files in one run of kubectl's resource builder. */
export function readWithKubectl(paths: readonly string[]): readonly ReadResult[] {
  const input = paths.map(path => JSON.stringify(path)).join('\n')
  const output = execFileSync(oraclePath('manifest'), { input, encoding: 'utf8', maxBuffer: 2 ** 30 })
  return output
    .trimEnd()
    .split('\n')
    .map(line => parseJsonExact(line) as ReadResult)
}

/** kubectl sends null labels unchanged and the API server stores them as "". See commands.test.ts. */
export function matchesKubectl(ours: ReadResult, kubectl: ReadResult): boolean {
  return isDeepStrictEqual(parseJsonExact(JSON.stringify(ours.objects)), fillEmptyLabels(kubectl.objects))
}

const readText = (path: string): string => decodeText(readFileSync(path)).text
const itemsOf = (value: unknown): unknown[] =>
  value === null ? [] : [...listItems(value)].map(item => item.value)

/** The reader used by diff, apply and the editor. */
export const readAsManifest: Reader = path => {
  const { documents, problems } = parseManifest(readText(path))
  const error = problems.find(({ severity }) => severity === 'error')?.message
  return { objects: documents.flatMap(({ value }) => itemsOf(value)), error }
}

/** The reader used by trace and audit. */
export const readAsTrace: Reader = path => {
  const result = readObjects(readText(path))
  return result.ok
    ? { objects: result.objects.map(({ object }) => object) }
    : { objects: [], error: result.message }
}

/** Records objects before a snapshot adds server fields and merges duplicates. */
class RecordingCollector extends ObjectCollector {
  readonly recorded: unknown[] = []

  override addDocument(value: unknown): void {
    this.recorded.push(...itemsOf(fillEmptyLabels(value)))
  }
}

const builtInKinds = new BuiltInKinds()

export async function readAsSnapshot(path: string, limits = defaultLimits): Promise<ReadResult> {
  const problems = new Problems()
  const collector = new RecordingCollector(problems, builtInKinds, limits.totalObjectBytes)
  const stats = { files: 0, bytes: 0, skippedLogs: 0, skippedFiles: 0, archiveEntries: 0 }
  const reader = new SnapshotFileReader({
    collector,
    problems,
    limits,
    stats,
    logs: new LogFiles(),
    onProgress: () => undefined,
  })
  await reader.read({ path, bytes: statSync(path).size, isExplicit: true })
  return { objects: collector.recorded, error: problems.items[0]?.message }
}

/** A file that reaches `objectBytes` goes through the streaming splitter, as large snapshots do. */
export const readAsLargeSnapshot: Reader = path =>
  readAsSnapshot(path, { ...defaultLimits, objectBytes: statSync(path).size })
