import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { saveFileSync } from '#main/platform/files/saveFile.ts'
import type { ErrorLogger } from '#main/platform/ipc/router.ts'
import { listOf, tryParseJson } from '#shared/kube/index.ts'
import { parseWindowState, type WindowState } from './bounds.ts'

const openWindowsFile = 'open-windows.json'
const maxRestoredWindows = 20

/** Persists window positions and the list of open windows. Uses defaults if a file is missing or corrupt. */
export class WindowStateStore {
  readonly #folder: string
  readonly #log: ErrorLogger

  constructor(folder: string, log: ErrorLogger) {
    this.#folder = folder
    this.#log = log
  }

  readState(index: number): WindowState | null {
    return parseWindowState(this.#read(stateFile(index)))
  }

  writeState(index: number, { bounds, isMaximized }: WindowState): void {
    this.#write(stateFile(index), { bounds, isMaximised: isMaximized }) // The stored spelling.
  }

  /** Returns the window indexes in the order to open them. Never empty. */
  readOpenWindows(): readonly number[] {
    const saved = listOf(tryParseJson(this.#read(openWindowsFile)))
    const indexes = [...new Set(saved.filter(isIndex))].slice(-maxRestoredWindows)
    return indexes.length > 0 ? indexes : [0]
  }

  writeOpenWindows(indexes: readonly number[]): void {
    this.#write(openWindowsFile, indexes)
  }

  #read(name: string): string {
    try {
      return readFileSync(join(this.#folder, name), 'utf8')
    } catch {
      return ''
    }
  }

  #write(name: string, value: unknown): void {
    try {
      saveFileSync(join(this.#folder, name), `${JSON.stringify(value)}\n`)
    } catch (error) {
      this.#log.error('cannot save the window state', { error: String(error) })
    }
  }
}

function stateFile(index: number): string {
  return index === 0 ? 'window.json' : `window-${index}.json`
}

function isIndex(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0
}
