import { closeSync, fstatSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'

/** Receives complete lines, including the trailing newline. */
export interface LineSink {
  write(line: string): void
  close?(): void
}

const maxBackups = 2

/**
 * Appends to a file and rotates it to `.1` and `.2` when it exceeds `maxBytes`. Writes are synchronous so
 * that the last line survives a crash. Write errors are ignored, since logging must not crash the app.
 */
export function createRotatingFile(file: string, maxBytes: number): LineSink {
  let currentFd: number | null = null
  let size = 0

  const open = (): number => {
    mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
    currentFd = openSync(file, 'a', 0o600)
    size = fstatSync(currentFd).size
    return currentFd
  }
  const close = (): void => {
    if (currentFd !== null) closeSync(currentFd)
    currentFd = null
  }
  const rotate = (): void => {
    close()
    rmSync(`${file}.${maxBackups}`, { force: true })
    for (let index = maxBackups - 1; index >= 0; index--) {
      renameIfExists(index === 0 ? file : `${file}.${index}`, `${file}.${index + 1}`)
    }
  }
  const write = (line: string): void => {
    try {
      let fd = currentFd ?? open()
      if (size > maxBytes) {
        rotate()
        fd = open()
      }
      writeFileSync(fd, line)
      size += Buffer.byteLength(line)
    } catch {
      close()
    }
  }
  return { write, close }
}

function renameIfExists(from: string, to: string): void {
  try {
    renameSync(from, to)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
  }
}
