import { mkdtemp, rm } from 'node:fs/promises'
import path, { posix } from 'node:path'
import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import { AppError } from '#shared/errors/index.ts'
import { resolveLocalTarget } from '../local/paths.ts'
import {
  type ContainerTarget,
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
export async function copyFromContainer(request: CopyRequest): Promise<void> {
  const { source, destination, overwrite, localPaths, progress, signal } = request
  const name = posix.basename(source)
  const target = await wrapLocalErrors(() => resolveLocalTarget(destination, name, { overwrite, localPaths }))
  progress.onPaths({ destination: target.file })
  const strategy = await chooseStrategy(request)
  signal.throwIfAborted()
  const stagingDir = await wrapLocalErrors(() => mkdtemp(path.join(target.folder, '.gatehouse-')))
  try {
    const stagingPath = path.join(stagingDir, 'copy')
    await download(stagingPath, strategy, request)
    signal.throwIfAborted()
    await wrapLocalErrors(() =>
      moveIntoPlace(stagingPath, target.file, { overwrite, ...target, ...progress }),
    )
  } finally {
    await rm(stagingDir, { recursive: true, force: true })
  }
}

/** Resolves tar through the shell, because the runtime may search a different path. */
const tarCommand = ['sh', '-c', 'exec "$@"', 'sh', 'tar']

async function chooseStrategy(request: CopyRequest): Promise<DownloadStrategy> {
  const { container, source, signal } = request
  const [parent, name] = [posix.dirname(source), posix.basename(source)]
  const probe = await probePaths(container, [source], signal)
  // A container without a shell may still have tar, which reports missing paths itself.
  if (probe === null)
    return { command: ['tar', 'cf', '-', '-C', parent, '--', name], rootName: name, sizeCommand: null }
  const kind = probe.paths[0]?.kind
  if (kind === 'folder') {
    if (!probe.hasTar) throw noTarError(container)
    const sizeCommand = ['find', `${source}/.`, '-type', 'f', '-exec', 'stat', '-c', '%s', '{}', '+']
    return { command: [...tarCommand, 'cf', '-', '-C', source, '.'], rootName: '', sizeCommand }
  }
  if (kind === 'other') throw invalidPathError(request, source, 'is a device, a pipe or a broken symlink')
  if (kind !== 'file')
    throw invalidPathError(request, source, 'does not exist, or the container’s user cannot access it')
  if (probe.hasTar) {
    const command = [...tarCommand, 'chf', '-', '-C', parent, '--', name]
    return { command, rootName: name, sizeCommand: null }
  }
  const sizeCommand = ['stat', '-L', '-c', '%s', '--', source]
  return { command: ['sh', '-c', 'exec cat < "$1"', 'sh', source], rootName: null, sizeCommand }
}

async function download(
  stagingPath: string,
  strategy: DownloadStrategy,
  request: CopyRequest,
): Promise<void> {
  const { container, signal, progress } = request
  const sizeController = new AbortController()
  const remote = await startCommand(container, strategy.command, { signal })
  try {
    const { sizeCommand, rootName } = strategy
    const sizeSignal = AbortSignal.any([signal, sizeController.signal])
    if (sizeCommand !== null) void reportTotalSize(container, sizeCommand, sizeSignal, progress.onTotal)
    if (rootName === null) await downloadFile(stagingPath, remote, request)
    else await downloadArchive(stagingPath, rootName, remote, { ...request, isFile: sizeCommand === null })
  } catch (error) {
    throw isCommandUnavailable(error) ? noShellError(container, 'copy its files') : error
  } finally {
    sizeController.abort()
    remote.close()
  }
}

async function downloadFile(stagingPath: string, remote: RemoteProcess, request: CopyRequest): Promise<void> {
  const file = { mode: 0o644, mtimeMs: Date.now(), content: remote.output }
  await wrapLocalErrors(() => writeContent(stagingPath, file, request.progress.onBytes))
  request.progress.onEntry()
  const { code } = await remote.exit
  if (code !== 0) throw commandError(request, 'Reading the file', code, await readStderr(remote))
}

async function downloadArchive(
  stagingPath: string,
  rootName: string,
  remote: RemoteProcess,
  request: CopyRequest & { readonly isFile: boolean },
): Promise<void> {
  const { progress, isFile } = request
  const rules = await wrapLocalErrors(() => detectFileSystemRules(path.dirname(stagingPath)))
  const extractor = new Extractor({ destination: stagingPath, rootName, rules, ...progress })
  const reader = new TarReader(remote.output)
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
  const { code } = await remote.exit
  const stderr = await readStderr(remote)
  if (!reader.hasEndMarker || (entryCount === 0 && code !== 0))
    throw commandError(request, 'Reading with tar', code, stderr)
  for (const { path: entry, reason } of parseTarErrors(stderr)) progress.onSkipped(entry, reason)
  await wrapLocalErrors(() => extractor.finish())
  if (!extractor.hasRoot) throw nothingCopiedError(request)
}

function nothingCopiedError({ container, source }: CopyRequest): AppError {
  const message = `No files from “${source}” were copied. See the skipped entries.`
  return new AppError({ kind: 'invalid', context: container.session.context, message })
}

/** Runs a command that prints one size per line, and reports the sum. */
async function reportTotalSize(
  container: ContainerTarget,
  command: readonly string[],
  signal: AbortSignal,
  onTotal: (bytes: number) => void,
): Promise<void> {
  try {
    const remote = await startCommand(container, command, { signal })
    let sum = 0
    let partialLine = ''
    for await (const chunk of remote.output) {
      const lines = (partialLine + Buffer.from(chunk).toString('latin1')).slice(-1_000_000).split('\n')
      partialLine = lines.pop() ?? ''
      for (const line of lines) sum += Number(line) || 0
    }
    await remote.exit
    remote.close()
    if (!signal.aborted && Number.isSafeInteger(sum)) onTotal(sum)
  } catch {
    // The total is only used for progress. The transfer reports any error that affects it.
  }
}
