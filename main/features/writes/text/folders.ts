import { createReadStream } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { join, sep } from 'node:path'
import { readUpTo } from '#main/cluster/api/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { decodeText, type FileEncoding } from '#shared/manifest/encoding.ts'
import { manifestLimits } from '#shared/manifest/limits.ts'
import type { FilePosition } from '#shared/printing/results.ts'

export interface ManifestFile {
  /** The file's path. */
  readonly file: string
  readonly text: string
  readonly encoding?: FileEncoding
  /** Set if the file could not be read. `text` is then empty. */
  readonly readError?: string
  /** The folder, if the text is the output of a Kustomize build. */
  readonly kustomization?: string
  /** Set if the text is one built object. Finds the line that a field comes from. */
  readonly locate?: (field?: string) => FilePosition | undefined
}

interface ReadOptions {
  readonly isRecursive?: boolean
  /** Reads `-` as standard input, and waits for pipes that are named explicitly. */
  readonly allowPipes?: boolean
  readonly onHiddenFolder?: (folder: string) => void
  readonly signal?: AbortSignal
}

/**
 * Reads the given files, and the .yaml, .yml and .json files in the given folders. Detects each encoding.
 * @throws AppError if a path is missing, has no manifests, or exceeds the size limits
 */
export async function readManifests(
  paths: readonly string[],
  options: ReadOptions,
): Promise<readonly ManifestFile[]> {
  const files: ManifestFile[] = []
  const remaining = { bytes: manifestLimits.bytes }
  for (const path of paths) {
    if (path === '-' && options.allowPipes) {
      files.push({ file: 'standard input', ...(await readText('standard input', process.stdin, remaining)) })
      continue
    }
    const filePaths = await listManifestFiles(path, options).catch((error: NodeJS.ErrnoException) => {
      throw inputError(error.code ?? '', `${error.path}: ${fileErrorMessage(error)}`)
    })
    if (filePaths.length === 0)
      throw inputError('NoManifests', `${path}: The folder has no .yaml, .yml or .json files.`)
    if (files.length + filePaths.length > manifestLimits.files) throw tooManyFilesError()
    for (const file of filePaths) {
      options.signal?.throwIfAborted()
      files.push(await readManifestFile(file, options.allowPipes === true && file === path, remaining))
    }
  }
  return files
}

/** Follows symbolic links to files but not to folders, which could form a cycle. Skips hidden folders. */
async function listManifestFiles(
  path: string,
  { isRecursive = true, signal, onHiddenFolder }: ReadOptions,
): Promise<readonly string[]> {
  if (!(await stat(path)).isDirectory()) return [path]
  const files: string[] = []
  const folders = [path]
  for (const folder of folders) {
    signal?.throwIfAborted()
    for (const entry of await readdir(folder, { withFileTypes: true })) {
      const child = join(folder, entry.name)
      if (!entry.isDirectory()) {
        if (/\.(?:ya?ml|json)$/i.test(entry.name)) files.push(child)
      } else if (isRecursive && !entry.name.startsWith('.')) folders.push(child)
      else if (isRecursive && entry.name !== '.git') onHiddenFolder?.(child)
    }
    if (files.length > manifestLimits.files) throw tooManyFilesError()
  }
  // kubectl's order: by name within each folder, depth first.
  return files.sort((a, b) => (a.replaceAll(sep, '\0') < b.replaceAll(sep, '\0') ? -1 : 1))
}

async function readManifestFile(
  file: string,
  allowPipe: boolean,
  remaining: { bytes: number },
): Promise<ManifestFile> {
  try {
    if (allowPipe || (await stat(file)).isFile())
      return { file, ...(await readText(file, createReadStream(file), remaining)) }
    const readError = 'Not a regular file. Devices, pipes and links to folders are not supported.'
    return { file, text: '', readError }
  } catch (error) {
    return { file, text: '', readError: fileErrorMessage(error) }
  }
}

async function readText(
  name: string,
  stream: AsyncIterable<Buffer>,
  remaining: { bytes: number },
): Promise<ReturnType<typeof decodeText>> {
  const bytes = await readUpTo(stream, remaining.bytes)
  remaining.bytes -= bytes.length
  if (remaining.bytes < 0) throw tooLargeError(name)
  return decodeText(bytes)
}

const inputError = (reason: string, message: string): AppError =>
  new AppError({ kind: 'badConfig', reason, message })

const tooLargeError = (name: string): AppError =>
  inputError(
    'TooLarge',
    `The input is too large: the limit is ${manifestLimits.bytes / 1e6} MB. It was reached while reading ${name}. Split the input into smaller parts.`,
  )

const tooManyFilesError = (): AppError =>
  inputError(
    'TooLarge',
    `The input has more than ${manifestLimits.files.toLocaleString('en')} files. Select fewer files.`,
  )

/** Rethrows anything that is not a file system error. */
function fileErrorMessage(error: unknown): string {
  const { code } = error as NodeJS.ErrnoException
  if (typeof code !== 'string') throw error
  if (code === 'ENOENT' || code === 'ENOTDIR') return 'No such file or folder. Check the path.'
  if (code === 'EACCES' || code === 'EPERM') return 'Permission denied. Check the file permissions.'
  return `The file cannot be read (${code}).`
}
