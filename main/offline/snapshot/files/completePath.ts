import { readdir, stat } from 'node:fs/promises'
import path from 'node:path'

const maxCompletions = 200

/**
 * Returns the paths that start with `input`, with a trailing separator for folders. Preserves a leading `~`.
 * Returns an empty list if the folder cannot be read.
 */
export async function completePath(input: string, home: string): Promise<readonly string[]> {
  if (input === '' || input === '~') return [`~${path.sep}`]
  const isHome = /^~[/\\]/.test(input)
  const expanded = isHome ? home + input.slice(1) : input
  if (!path.isAbsolute(expanded)) return []
  const start = Math.max(expanded.lastIndexOf('/'), expanded.lastIndexOf(path.sep)) + 1
  const folder = expanded.slice(0, start)
  const namePrefix = expanded.slice(start)
  const inputFolder = input.slice(0, input.length - namePrefix.length)
  try {
    const entries = await readdir(folder, { withFileTypes: true })
    const matches = entries
      .filter(({ name }) => name.startsWith(namePrefix) && (namePrefix !== '' || !name.startsWith('.')))
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .slice(0, maxCompletions)
    return await Promise.all(
      matches.map(async entry => {
        const isFolder =
          entry.isDirectory() ||
          (entry.isSymbolicLink() && (await isDirectory(path.join(folder, entry.name))))
        return `${inputFolder}${entry.name}${isFolder ? path.sep : ''}`
      }),
    )
  } catch (error) {
    if (error instanceof Error && 'code' in error) return []
    throw error
  }
}

async function isDirectory(file: string): Promise<boolean> {
  try {
    return (await stat(file)).isDirectory()
  } catch {
    // Broken symlink.
    return false
  }
}
