import { randomBytes } from 'node:crypto'
import type { Stats } from 'node:fs'
import { stat } from 'node:fs/promises'
import path, { posix } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import { resolveLocalPath } from '#main/platform/files/localPath.ts'
import { AppError, appError, isAppError } from '#shared/errors/index.ts'
import { measureTree, packTree, streamFile } from '../local/tree.ts'
import {
  type ContainerTarget,
  noShellError,
  noTarError,
  readStderr,
  runCommand,
  startCommand,
} from '../remote/command.ts'
import { probePaths, type RemotePathInfo } from '../remote/probe.ts'
import {
  type CopyRequest,
  commandError,
  invalidPathError,
  remoteExistsError,
  remoteTypeMismatchError,
  toLocalError,
  wrapLocalErrors,
} from './copy.ts'

/** Name of the uploaded file or folder inside the staging folder. */
const stagedName = 'copy'

const receiveTarScript = `
mkdir -m 700 -- "$1" || exit 70
tar xf - -C "$1"
code=$?
if [ "$code" != 0 ]; then rm -rf -- "$1"; fi
exit "$code"`
const receiveFileScript = `
mkdir -m 700 -- "$1" || exit 70
cat > "$1/${stagedName}" || exit 71
chmod "$2" "$1/${stagedName}"`

/**
 * Moves the upload into place, merging into an existing folder. Exits with 17 if the destination exists, or
 * 18 on a file/folder mismatch.
 */
const moveScript = `
staging=$1 dest=$2 overwrite=$3
if [ -e "$dest" ] || [ -L "$dest" ]; then
  if [ "$overwrite" != yes ]; then exit 17; fi
  if [ -d "$dest" ]; then
    if [ ! -d "$staging/${stagedName}" ]; then exit 18; fi
    cp -R -P -f "$staging/${stagedName}/." "$dest/" && rm -rf -- "$staging"
    exit
  fi
  if [ -d "$staging/${stagedName}" ]; then exit 18; fi
fi
mv -f -- "$staging/${stagedName}" "$dest" && rm -rf -- "$staging"`

/**
 * Uploads into a staging folder next to the destination, then moves the result into place.
 * @throws AppError
 */
export async function copyToContainer(request: CopyRequest): Promise<void> {
  const { container, localPaths, progress, signal } = request
  const source = resolveLocalPath(request.source, localPaths.home)
  const stats = await statSource(source)
  const { finalPath, hasTar } = await resolveDestination(request, path.basename(source), stats)
  progress.onPaths({ source, destination: finalPath })
  progress.onTotal(await wrapLocalErrors(() => measureTree(source, signal)))
  const stagingDir = posix.join(posix.dirname(finalPath), `.gatehouse-${randomBytes(6).toString('hex')}`)
  try {
    await upload(stagingDir, source, request, hasTar, stats)
    signal.throwIfAborted()
    await moveIntoPlace(stagingDir, finalPath, request)
  } catch (error) {
    throw await cleanUpFailedUpload(container, stagingDir, error)
  }
}

/** Like `cp`, copies into the destination if it is a folder. */
async function resolveDestination(request: CopyRequest, name: string, stats: Stats) {
  const { container, destination, signal, overwrite } = request
  const parent = posix.dirname(destination)
  const childPath = posix.join(destination, name)
  const probe = await probePaths(container, [destination, parent, childPath], signal)
  if (probe === null) throw noShellError(container, 'upload files')
  if (stats.isDirectory() && !probe.hasTar) throw noTarError(container)
  const [destinationInfo, parentInfo, childInfo] = probe.paths as [
    RemotePathInfo,
    RemotePathInfo,
    RemotePathInfo,
  ]
  const isFolderDestination = destinationInfo.kind === 'folder'
  const [folder, folderPath] = isFolderDestination ? [destinationInfo, destination] : [parentInfo, parent]
  const [existing, finalPath] = isFolderDestination
    ? [childInfo, childPath]
    : [destinationInfo, posix.normalize(destination)]
  if (folder.kind !== 'folder' || (destination.endsWith('/') && !isFolderDestination))
    throw invalidPathError(request, folderPath, 'is not a folder. Create it first, or choose another path')
  if (!folder.isWritable)
    throw invalidPathError(request, folderPath, 'is not writable by the container’s user')
  if (existing.kind !== 'missing' && !overwrite) throw remoteExistsError(request, finalPath)
  if (existing.kind !== 'missing' && (existing.kind === 'folder') !== stats.isDirectory())
    throw remoteTypeMismatchError(request, finalPath)
  return { finalPath, hasTar: probe.hasTar }
}

async function upload(
  stagingDir: string,
  source: string,
  request: CopyRequest,
  hasTar: boolean,
  stats: Stats,
) {
  const { container, signal, progress } = request
  const mode = stats.mode & 0o100 ? '755' : '644'
  const [script, ...args] = hasTar ? [receiveTarScript] : [receiveFileScript, mode]
  const command = ['sh', '-c', script, 'sh', stagingDir, ...args]
  const remote = await startCommand(container, command, { signal, hasInput: true })
  const content = hasTar
    ? packTree(source, { rootName: stagedName, signal, ...progress })
    : streamFile(source, { signal, ...progress })
  try {
    const [writeResult, exitResult] = await Promise.allSettled([writeToStdin(content, remote), remote.exit])
    signal.throwIfAborted()
    if (writeResult.status === 'rejected') throw writeResult.reason
    if (exitResult.status === 'rejected') throw exitResult.reason
    const { code } = exitResult.value
    if (code !== 0 || !writeResult.value)
      throw commandError(request, 'Writing the copy', code, await readStderr(remote))
  } finally {
    remote.close()
  }
}

/** Returns false if the process stopped accepting input. Its exit status has the reason. */
async function writeToStdin(content: AsyncIterable<Uint8Array>, remote: RemoteProcess): Promise<boolean> {
  try {
    for await (const bytes of content) {
      const isWritten = await remote.write(bytes).then(
        () => true,
        () => false,
      )
      if (!isWritten) return false
    }
    await remote.endInput()
    return true
  } catch (error) {
    // Otherwise the remote process would keep waiting for input.
    remote.close()
    throw toLocalError(error)
  }
}

async function statSource(source: string): Promise<Stats> {
  const stats = await stat(source).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT' && error.code !== 'ENOTDIR') throw toLocalError(error)
    throw appError('invalid', `The local path “${source}” does not exist.`)
  })
  if (stats.isFile() || stats.isDirectory()) return stats
  throw appError('invalid', `“${source}” is neither a file nor a folder.`)
}

async function moveIntoPlace(stagingDir: string, finalPath: string, request: CopyRequest): Promise<void> {
  const { signal, container, overwrite } = request
  const command = ['sh', '-c', moveScript, 'sh', stagingDir, finalPath, overwrite ? 'yes' : 'no']
  const { code, stderr } = await runCommand(container, command, { signal })
  if (code === 17) throw remoteExistsError(request, finalPath)
  if (code === 18) throw remoteTypeMismatchError(request, finalPath)
  if (code !== 0) throw commandError(request, 'Renaming the copy', code, stderr)
}

/** A lost connection usually recovers quickly or stays down, so retry only briefly. */
const retryDelaysMs = [0, 300, 1500]
const cleanupTimeoutMs = 5000

/**
 * Removes the staging folder of a failed upload.
 * @returns the original error, with an added cause if the folder could not be removed
 */
async function cleanUpFailedUpload(
  container: ContainerTarget,
  stagingDir: string,
  error: unknown,
): Promise<unknown> {
  for (const delayMs of retryDelaysMs) {
    if (delayMs > 0) await setTimeout(delayMs)
    if (container.session.state.get().phase === 'closed') break
    try {
      const signal = AbortSignal.timeout(cleanupTimeoutMs)
      // This can fail while the aborted process is still writing.
      const { code } = await runCommand(container, ['rm', '-rf', '--', stagingDir], { signal })
      if (code === 0) return error
    } catch (cleanupError) {
      if (!isAppError(cleanupError)) throw cleanupError
    }
  }
  const warning = `A partial copy may remain in ${stagingDir}.`
  if (!isAppError(error)) return error
  return new AppError({ ...error.body, causes: [...(error.body.causes ?? []), warning] }, { cause: error })
}
