import { mkdtemp, rm } from 'node:fs/promises'
import path, { posix } from 'node:path'
import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import { AppError } from '#shared/errors/index.ts'
import { resolveLocalTarget } from '../local/paths.ts'
import {
  type Container,
  isCommandUnavailable,
  noShellError,
  noTarError,
  readStderr,
  startCommand,
} from '../remote/command.ts'
import { probePaths } from '../remote/probe.ts'
import { parseTarErrors } from '../remote/tarErrors.ts'
import { UnexpectedEofError } from '../tar/bytes.ts'
import { TarReader } from '../tar/reader.ts'
import { writeContent } from '../unpack/contentFile.ts'
import { Extractor } from '../unpack/extractor.ts'
import { moveIntoPlace } from '../unpack/moveIntoPlace.ts'
import { detectFileSystemRules } from '../unpack/rules.ts'
import { type CopyRequest, commandError, invalidPathError, toLocalError, wrapLocalErrors } from './copy.ts'

interface DownloadStrategy {
  readonly command: readonly string[]
  /** Name of the archive's root entry. Empty if entries are relative to the root, or null for a raw file. */
  readonly rootName: string | null
  /** Prints one file size per line. Null if the size comes from the archive's only entry. */
  readonly sizeCommand: readonly string[] | null
}

/**
 * Downloads into a private staging folder next to the destination, then moves the result into place.
 * @throws AppError
 */
export async function copyFromContainer(copy: CopyRequest): Promise<void> {
  const { source, destination, overwrite, localPaths, progress, signal } = copy
  const name = posix.basename(source)
  const target = await wrapLocalErrors(() => resolveLocalTarget(destination, name, { overwrite, localPaths }))
  progress.onPaths({ destination: target.file })
  const strategy = await chooseStrategy(copy)
  signal.throwIfAborted()
  const stagingDir = await wrapLocalErrors(() => mkdtemp(path.join(target.folder, '.gatehouse-')))
  try {
    const stagingPath = path.join(stagingDir, 'copy')
    await download(stagingPath, strategy, copy)
    signal.throwIfAborted()
    await wrapLocalErrors(() =>
      moveIntoPlace(stagingPath, target.file, { overwrite, ...target, ...progress }),
    )
  } finally {
    await rm(stagingDir, { recursive: true, force: true })
  }
}

/** Resolves tar through the shell, because the runtime may search a different path. */
const tar = ['sh', '-c', 'exec "$@"', 'sh', 'tar']

async function chooseStrategy(copy: CopyRequest): Promise<DownloadStrategy> {
  const { container, source, signal } = copy
  const [parent, name] = [posix.dirname(source), posix.basename(source)]
  const probe = await probePaths(container, [source], signal)
  // A container without a shell may still have tar, which reports missing paths itself.
  if (probe === null)
    return { command: ['tar', 'cf', '-', '-C', parent, '--', name], rootName: name, sizeCommand: null }
  const kind = probe.paths[0]?.kind
  if (kind === 'folder') {
    if (!probe.hasTar) throw noTarError(container)
    const sizeCommand = ['find', `${source}/.`, '-type', 'f', '-exec', 'stat', '-c', '%s', '{}', '+']
    return { command: [...tar, 'cf', '-', '-C', source, '.'], rootName: '', sizeCommand }
  }
  if (kind === 'other') throw invalidPathError(copy, source, 'is a device, a pipe or a broken symlink')
  if (kind !== 'file')
    throw invalidPathError(copy, source, 'does not exist, or the container’s user cannot access it')
  if (probe.hasTar)
    return { command: [...tar, 'chf', '-', '-C', parent, '--', name], rootName: name, sizeCommand: null }
  const sizeCommand = ['stat', '-L', '-c', '%s', '--', source]
  return { command: ['sh', '-c', 'exec cat < "$1"', 'sh', source], rootName: null, sizeCommand }
}

async function download(stagingPath: string, strategy: DownloadStrategy, copy: CopyRequest): Promise<void> {
  const { container, signal, progress } = copy
  const sizeController = new AbortController()
  const process = await startCommand(container, strategy.command, { signal })
  try {
    const { sizeCommand, rootName } = strategy
    const sizeSignal = AbortSignal.any([signal, sizeController.signal])
    if (sizeCommand !== null) void reportTotalSize(container, sizeCommand, sizeSignal, progress.onTotal)
    if (rootName === null) await fetchFile(stagingPath, process, copy)
    else await fetchArchive(stagingPath, rootName, process, { ...copy, isFile: sizeCommand === null })
  } catch (error) {
    throw isCommandUnavailable(error) ? noShellError(container, 'copy its files') : error
  } finally {
    sizeController.abort()
    process.close()
  }
}

async function fetchFile(stagingPath: string, process: RemoteProcess, copy: CopyRequest): Promise<void> {
  const file = { mode: 0o644, modified: Date.now(), content: process.output }
  await wrapLocalErrors(() => writeContent(stagingPath, file, copy.progress.onBytes))
  copy.progress.onEntry()
  const { code } = await process.exit
  if (code !== 0) throw commandError(copy, 'Reading the file', code, await readStderr(process))
}

async function fetchArchive(
  stagingPath: string,
  rootName: string,
  process: RemoteProcess,
  copy: CopyRequest & { readonly isFile: boolean },
): Promise<void> {
  const { progress, isFile } = copy
  const rules = await wrapLocalErrors(() => detectFileSystemRules(path.dirname(stagingPath)))
  const extractor = new Extractor({ destination: stagingPath, rootName, rules, ...progress })
  const reader = new TarReader(process.output)
  let entryCount = 0
  try {
    for await (const item of reader.items()) {
      if (++entryCount === 1 && isFile && item.type === 'file') progress.onTotal(item.size)
      await extractor.add(item)
    }
  } catch (error) {
    // The exit status below explains why the archive was truncated.
    if (!(error instanceof UnexpectedEofError)) throw toLocalError(error)
  }
  const { code } = await process.exit
  const stderr = await readStderr(process)
  if (!reader.hasEndMarker || (entryCount === 0 && code !== 0))
    throw commandError(copy, 'Reading with tar', code, stderr)
  for (const { path: entry, reason } of parseTarErrors(stderr)) progress.onSkipped(entry, reason)
  await wrapLocalErrors(() => extractor.finish())
  if (!extractor.hasRoot) throw nothingCopiedError(copy)
}

function nothingCopiedError({ container, source }: CopyRequest): AppError {
  return new AppError({
    kind: 'invalid',
    context: container.session.context,
    message: `No files from “${source}” were copied. See the skipped entries.`,
  })
}

/** Runs a command that prints one size per line, and reports the sum. */
async function reportTotalSize(
  container: Container,
  command: readonly string[],
  signal: AbortSignal,
  onTotal: (bytes: number) => void,
): Promise<void> {
  try {
    const process = await startCommand(container, command, { signal })
    let sum = 0
    let partialLine = ''
    for await (const chunk of process.output) {
      const lines = (partialLine + Buffer.from(chunk).toString('latin1')).slice(-1_000_000).split('\n')
      partialLine = lines.pop() ?? ''
      for (const line of lines) sum += Number(line) || 0
    }
    await process.exit
    process.close()
    if (!signal.aborted && Number.isSafeInteger(sum)) onTotal(sum)
  } catch {
    // The total is only used for progress. The transfer reports any error that affects it.
  }
}
