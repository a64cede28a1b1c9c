import { mkdir, rm, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import path from 'node:path'
import { appError, errorMessage } from '#shared/errors/index.ts'

export interface NewFile {
  /** An absolute path, or one that starts with `~/`. */
  readonly folder: string
  readonly name: string
  readonly content: Uint8Array | string
  /** The subject of error messages, such as "The audit". */
  readonly description: string
}

/**
 * Writes a file without overwriting. If the name is taken, a numeric suffix is added.
 * @returns the path of the file, which is readable only by its owner
 * @throws AppError `invalid` if the folder is not absolute, or `badConfig` if it is not writable
 */
export async function writeNewFile({ folder, name, content, description }: NewFile): Promise<string> {
  const directory = resolveFolder(folder)
  const fileName = path.basename(name)
  if (['', '.', '..'].includes(fileName)) throw appError('invalid', `“${name}” is not a valid file name.`)
  try {
    await mkdir(directory, { recursive: true, mode: 0o700 })
    return await writeWithUniqueName(path.join(directory, fileName), content)
  } catch (error) {
    throw appError('badConfig', `${description} could not be saved: ${errorMessage(error)}.`)
  }
}

function resolveFolder(folder: string): string {
  const expanded = folder.replace(/^~(?=[/\\]|$)/, homedir())
  if (path.isAbsolute(expanded)) return path.normalize(expanded)
  throw appError('invalid', `“${folder}” is not an absolute path. Start it with / or ~/.`)
}

async function writeWithUniqueName(file: string, content: Uint8Array | string): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    const candidate = attempt === 1 ? file : file.replace(/((?:(?:\.tar)?\.[^./\\]+)?)$/, `-${attempt}$1`)
    try {
      await writeFile(candidate, content, { flag: 'wx', mode: 0o600 })
      return candidate
    } catch (error) {
      const { code, syscall } = error as NodeJS.ErrnoException
      // A truncated file could be mistaken for a complete one.
      if (syscall === 'write') await rm(candidate, { force: true })
      if (code !== 'EEXIST' || attempt >= 100) throw error
    }
  }
}
