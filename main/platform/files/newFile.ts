import { homedir } from 'node:os'
import path from 'node:path'
import { appError, errorMessage } from '#shared/errors/index.ts'
import { resolveLocalPath } from './localPath.ts'
import { isFileExistsError, saveFile } from './saveFile.ts'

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
  const directory = resolveLocalPath(folder, homedir())
  const fileName = path.basename(name)
  if (['', '.', '..'].includes(fileName)) throw appError('invalid', `“${name}” is not a valid file name.`)
  try {
    return await writeWithUniqueName(path.join(directory, fileName), content)
  } catch (error) {
    throw appError('badConfig', `${description} could not be saved: ${errorMessage(error)}.`)
  }
}

async function writeWithUniqueName(file: string, content: Uint8Array | string): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    const candidate = attempt === 1 ? file : file.replace(/((?:(?:\.tar)?\.[^./\\]+)?)$/, `-${attempt}$1`)
    try {
      await saveFile(candidate, content, { isNew: true })
      return candidate
    } catch (error) {
      if (!isFileExistsError(error) || attempt >= 100) throw error
    }
  }
}
