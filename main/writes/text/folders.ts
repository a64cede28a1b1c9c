import { createReadStream } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { AppError } from '../../../shared/errors/index.ts'
import { decodeText, type FileEncoding } from '../../../shared/manifest/index.ts'

export interface ManifestFile {
  /** Its path. */
  readonly file: string
  readonly text: string
  readonly encoding?: FileEncoding
  /** Why it could not be read, in a sentence; it has no text then. */
  readonly unread?: string
}

interface Reading {
  readonly isRecursive?: boolean
  /** On a command line `-` is standard input, and a pipe that is named is waited for. */
  readonly takesPipes?: boolean
  readonly signal?: AbortSignal
}

const mostFiles = 2000
/** Together; with their names it is a text that `parseManifest` and drafts take. */
const mostBytes = 15_000_000

/**
 * Files, and the .yaml, .yml and .json files of folders by name, each in its own encoding.
 * @throws AppError where a path cannot be read, holds no manifest or too much
 */
export async function readManifests(
  paths: readonly string[],
  reading: Reading,
): Promise<readonly ManifestFile[]> {
  const files: ManifestFile[] = []
  const budget = { bytes: mostBytes }
  for (const path of paths) {
    if (path === '-' && reading.takesPipes) {
      files.push({ file: 'standard input', ...(await textOf(process.stdin, budget)) })
      continue
    }
    const names = await filesAt(path, reading).catch((error: NodeJS.ErrnoException) => {
      throw refusal(error.code ?? '', `${error.path}: ${whyUnread(error)}`)
    })
    if (names.length === 0)
      throw refusal('NoManifests', `${path}: There is no .yaml, .yml or .json file in it.`)
    for (const file of names) {
      reading.signal?.throwIfAborted()
      files.push(await readOne(file, reading.takesPipes === true && file === path, budget))
    }
  }
  return files
}

/** Links to files are followed, those to folders not: they could lead around in a circle. Nor are `.git` and its like. */
async function filesAt(path: string, { isRecursive = true, signal }: Reading): Promise<readonly string[]> {
  if (!(await stat(path)).isDirectory()) return [path]
  const found: string[] = []
  const folders = [path]
  for (const folder of folders) {
    signal?.throwIfAborted()
    for (const entry of await readdir(folder, { withFileTypes: true })) {
      if (entry.isDirectory()) {
        if (isRecursive && !entry.name.startsWith('.')) folders.push(join(folder, entry.name))
      } else if (/\.(?:ya?ml|json)$/i.test(entry.name)) found.push(join(folder, entry.name))
    }
    if (found.length > mostFiles) throw tooLarge()
  }
  return found.sort()
}

async function readOne(file: string, takesPipe: boolean, budget: { bytes: number }): Promise<ManifestFile> {
  try {
    if (takesPipe || (await stat(file)).isFile())
      return { file, ...(await textOf(createReadStream(file), budget)) }
    return { file, text: '', unread: 'It is a device, a pipe or a link to a folder, and may never end.' }
  } catch (error) {
    return { file, text: '', unread: whyUnread(error) }
  }
}

async function textOf(
  stream: AsyncIterable<Buffer>,
  budget: { bytes: number },
): Promise<ReturnType<typeof decodeText>> {
  const chunks: Buffer[] = []
  for await (const chunk of stream) {
    budget.bytes -= chunk.length
    if (budget.bytes < 0) throw tooLarge()
    chunks.push(chunk)
  }
  return decodeText(Buffer.concat(chunks))
}

const refusal = (reason: string, message: string): AppError =>
  new AppError({ kind: 'badConfig', reason, message })

const tooLarge = (): AppError =>
  refusal(
    'TooLarge',
    `These are more than ${mostFiles.toLocaleString('en')} files or ${mostBytes / 1e6} MB. Take fewer of them together.`,
  )

/** By the code alone: what the system says is written for programmers. @throws what is no error of a file */
export function whyUnread(error: unknown): string {
  const { code } = error as NodeJS.ErrnoException
  switch (code) {
    case 'ENOENT':
      return 'There is no such file. Check how it is spelt.'
    case 'ENOTDIR':
      return 'There is no such file: a part of its path is no folder. Check how it is spelt.'
    case 'EISDIR':
      return 'It is a folder. Name a file in it, or pipe several into -f -.'
    case 'EACCES':
    case 'EPERM':
      return 'It may not be read: permission is denied. Ask its owner for the right to read it.'
    case 'ERR_FS_FILE_TOO_LARGE':
    case 'ERR_STRING_TOO_LONG':
      return 'It is too large to be read.'
    default:
      if (typeof code !== 'string') throw error
      return `It cannot be read (${code}). Copy it to another place and try again.`
  }
}
