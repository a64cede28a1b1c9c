import { open, stat } from 'node:fs/promises'
import type { Clock, Timer } from '#shared/async/index.ts'
import { errorMessage } from '#shared/errors/index.ts'
import { excerpt } from '#shared/text/index.ts'
import type { LaunchTargets } from './argv.ts'
import { detectFileType, headSize } from './fileType.ts'
import { addressOfLink } from './links.ts'
import type { HostRequestInput } from './requests.ts'

/** The OS can deliver files one at a time. Files that arrive within this delay are opened together. */
const batchDelayMs = 60

/** More errors than this do not fit in a dialog. */
const maxReportedErrors = 5

export interface LaunchHandlerOptions {
  readonly clock: Clock
  readonly onRequest: (request: HostRequestInput) => void
  /** Called with one user-facing line for each item that cannot be opened. */
  readonly onError: (reason: string) => void
}

/** Converts links and files from the OS into renderer requests. Reads only the start of each file. */
export class LaunchHandler {
  readonly #options: LaunchHandlerOptions
  #pendingPaths: string[] = []
  #pendingErrors: string[] = []
  #timer: Timer | null = null

  constructor(options: LaunchHandlerOptions) {
    this.#options = options
  }

  open({ links, paths }: LaunchTargets): void {
    for (const link of links) this.#openLink(link)
    this.#pendingPaths.push(...paths)
    if (this.#pendingPaths.length === 0 && this.#pendingErrors.length === 0) return
    this.#timer ??= this.#options.clock.after(batchDelayMs, () => void this.#flush())
  }

  #openLink(link: string): void {
    const route = addressOfLink(link)
    if (route !== null) this.#options.onRequest({ type: 'link', route })
    else this.#pendingErrors.push(`“${excerpt(link, 200)}” is not a valid Gatehouse link.`)
  }

  async #flush(): Promise<void> {
    const paths = [...new Set(this.#pendingPaths)]
    this.#pendingPaths = []
    this.#timer = null
    const fileTypes = await Promise.all(paths.map(classifyPath))
    for (const contentType of ['kubeconfig', 'objects'] as const) {
      const matchingPaths = paths.filter((_path, index) => fileTypes[index] === contentType)
      if (matchingPaths.length > 0)
        this.#options.onRequest({ type: 'files', paths: matchingPaths, contentType })
    }
    for (const [index, fileType] of fileTypes.entries()) {
      if (fileType instanceof Error)
        this.#pendingErrors.push(`Cannot open “${excerpt(paths[index] ?? '', 200)}”: ${fileType.message}`)
    }
    this.#reportErrors()
  }

  /** Reports all pending errors in a single dialog. */
  #reportErrors(): void {
    const lines = this.#pendingErrors.slice(0, maxReportedErrors)
    const omittedCount = this.#pendingErrors.length - lines.length
    this.#pendingErrors = []
    if (omittedCount > 0) lines.push(`${omittedCount} more files or links could not be opened.`)
    if (lines.length > 0) this.#options.onError(lines.join('\n'))
  }
}

async function classifyPath(path: string): Promise<'kubeconfig' | 'objects' | Error> {
  try {
    const stats = await stat(path)
    if (stats.isDirectory()) return 'objects'
    // Reading a pipe or device could block forever.
    if (!stats.isFile()) return new Error('not a file or folder.')
    const file = await open(path, 'r')
    try {
      const head = new Uint8Array(headSize)
      const { bytesRead } = await file.read(head, 0, headSize, 0)
      return detectFileType(head.subarray(0, bytesRead))
    } finally {
      await file.close()
    }
  } catch (error) {
    return new Error(describeFileError(error))
  }
}

function describeFileError(error: unknown): string {
  const code = (error as NodeJS.ErrnoException).code
  if (code === 'ENOENT') return 'file not found.'
  if (code === 'EACCES' || code === 'EPERM') return 'permission denied.'
  return errorMessage(error)
}
