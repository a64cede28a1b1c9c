import { open, stat } from 'node:fs/promises'
import type { Clock, Timer } from '#shared/async/index.ts'
import { errorMessage } from '#shared/errors/index.ts'
import { excerpt } from '#shared/text/index.ts'
import type { Handed } from './argv.ts'
import { contentOf, headSize } from './content.ts'
import { addressOfLink } from './links.ts'
import type { NewRequest } from './requests.ts'

/** The OS can deliver files one at a time. Files that arrive within this delay are opened together. */
const gathering = 60

/** More errors than this do not fit in a dialog. */
const mostSaid = 5

export interface HandoverOptions {
  readonly clock: Clock
  readonly ask: (request: NewRequest) => void
  /** Called with one user-facing line for each item that cannot be opened. */
  readonly refuse: (reason: string) => void
}

/** Converts links and files from the OS into renderer requests. Reads only the start of each file. */
export class Handover {
  readonly #options: HandoverOptions
  #paths: string[] = []
  #refused: string[] = []
  #timer: Timer | null = null

  constructor(options: HandoverOptions) {
    this.#options = options
  }

  take({ links, paths }: Handed): void {
    for (const link of links) this.#takeLink(link)
    this.#paths.push(...paths)
    if (this.#paths.length === 0 && this.#refused.length === 0) return
    this.#timer ??= this.#options.clock.after(gathering, () => void this.#takePaths())
  }

  #takeLink(link: string): void {
    const address = addressOfLink(link)
    if (address !== null) this.#options.ask({ type: 'link', address })
    else this.#refused.push(`“${excerpt(link, 200)}” is not a valid Gatehouse link.`)
  }

  async #takePaths(): Promise<void> {
    const paths = [...new Set(this.#paths)]
    this.#paths = []
    this.#timer = null
    const kinds = await Promise.all(paths.map(kindOf))
    for (const as of ['kubeconfig', 'objects'] as const) {
      const some = paths.filter((_path, index) => kinds[index] === as)
      if (some.length > 0) this.#options.ask({ type: 'files', paths: some, as })
    }
    for (const [index, kind] of kinds.entries()) {
      if (kind instanceof Error)
        this.#refused.push(`Cannot open “${excerpt(paths[index] ?? '', 200)}”: ${kind.message}`)
    }
    this.#sayRefused()
  }

  /** Reports all pending errors in a single dialog. */
  #sayRefused(): void {
    const said = this.#refused.slice(0, mostSaid)
    const others = this.#refused.length - said.length
    this.#refused = []
    if (others > 0) said.push(`${others} more files or links could not be opened.`)
    if (said.length > 0) this.#options.refuse(said.join('\n'))
  }
}

async function kindOf(path: string): Promise<'kubeconfig' | 'objects' | Error> {
  try {
    const status = await stat(path)
    if (status.isDirectory()) return 'objects'
    // Reading a pipe or device could block forever.
    if (!status.isFile()) return new Error('not a file or folder.')
    const file = await open(path, 'r')
    try {
      const head = new Uint8Array(headSize)
      const { bytesRead } = await file.read(head, 0, headSize, 0)
      return contentOf(head.subarray(0, bytesRead))
    } finally {
      await file.close()
    }
  } catch (error) {
    return new Error(reasonOf(error))
  }
}

function reasonOf(error: unknown): string {
  const code = (error as NodeJS.ErrnoException).code
  if (code === 'ENOENT') return 'file not found.'
  if (code === 'EACCES' || code === 'EPERM') return 'permission denied.'
  return errorMessage(error)
}
