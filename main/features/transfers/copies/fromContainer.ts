import { mkdtemp, rm } from 'node:fs/promises'
import path, { posix } from 'node:path'
import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import { AppError } from '#shared/errors/index.ts'
import { resolveLocalTarget } from '../local/paths.ts'
import { isCommandUnavailable, readStderr, startCommand } from '../remote/command.ts'
import { noShellError, noTarError } from '../remote/errors.ts'
import { probePaths } from '../remote/probe.ts'
import { reportTotalSize } from '../remote/size.ts'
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

async function chooseStrategy(copy: CopyRequest): Promise<DownloadStrategy> {
  const { container, source, signal } = copy
  const [parent, name] = [posix.dirname(source), posix.basename(source)]
  const probe = await probePaths(container, [source], signal)
  // A container without a shell may still have tar, which reports missing paths itself.
  if (probe === null)
    return { command: ['tar', 'cf', '-', '-C', parent, '--', name], rootName: name, sizeCommand: null }
  switch (probe.paths[0]?.kind) {
    case 'folder':
      if (!probe.hasTar) throw noTarError(container)
      return {
        command: viaShell('tar', 'cf', '-', '-C', source, '.'),
        rootName: '',
        sizeCommand: folderSizeCommand(source),
      }
    case 'file':
      return probe.hasTar
        ? {
            command: viaShell('tar', 'chf', '-', '-C', parent, '--', name),
            rootName: name,
            sizeCommand: null,
          }
        : {
            command: ['sh', '-c', 'exec cat < "$1"', 'sh', source],
            rootName: null,
            sizeCommand: fileSizeCommand(source),
          }
    case 'other':
      throw invalidPathError(copy, source, 'is a device, a pipe or a broken symlink')
    default:
      throw invalidPathError(copy, source, 'does not exist, or the container’s user cannot access it')
  }
}

/** Resolves the program through the shell, because the runtime may search a different path. */
function viaShell(...command: readonly string[]): readonly string[] {
  return ['sh', '-c', 'exec "$@"', 'sh', ...command]
}

function fileSizeCommand(file: string): readonly string[] {
  return ['stat', '-L', '-c', '%s', '--', file]
}

function folderSizeCommand(folder: string): readonly string[] {
  return ['find', `${folder}/.`, '-type', 'f', '-exec', 'stat', '-c', '%s', '{}', '+']
}

async function download(stagingPath: string, strategy: DownloadStrategy, copy: CopyRequest): Promise<void> {
  const { container, signal, progress } = copy
  const sizeController = new AbortController()
  const process = await startCommand(container, strategy.command, { signal })
  try {
    if (strategy.sizeCommand !== null)
      void reportTotalSize(
        container,
        strategy.sizeCommand,
        AbortSignal.any([signal, sizeController.signal]),
        progress.onTotal,
      )
    if (strategy.rootName === null) await fetchFile(stagingPath, process, copy)
    else
      await fetchArchive(stagingPath, strategy.rootName, process, {
        ...copy,
        isFile: strategy.sizeCommand === null,
      })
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
  if (code !== 0)
    throw commandError(copy, 'Reading the file', { code, errors: parseTarErrors(await readStderr(process)) })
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
  let entries = 0
  try {
    for await (const item of reader.items()) {
      if (++entries === 1 && isFile && item.type === 'file') progress.onTotal(item.size)
      await extractor.add(item)
    }
  } catch (error) {
    // The exit status below explains why the archive was truncated.
    if (!(error instanceof UnexpectedEofError)) throw toLocalError(error)
  }
  const { code } = await process.exit
  const errors = parseTarErrors(await readStderr(process))
  if (!reader.hasEnd || (entries === 0 && code !== 0))
    throw commandError(copy, 'Reading with tar', { code, errors })
  for (const { path: entry, reason } of errors) progress.onSkipped(entry, reason)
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
