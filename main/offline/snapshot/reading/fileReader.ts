import { createReadStream } from 'node:fs'
import { decodeText } from '#shared/manifest/encoding.ts'
import {
  type ArchiveEntry,
  archiveType,
  Expansion,
  gunzipped,
  openZip,
  readInnerZip,
  tarEntries,
  zipEntries,
} from './archives.ts'
import { asUtf8, encodingOf, isBinary, type Peeked, peek } from './bytes.ts'
import { DocumentReader } from './documentReader.ts'
import { type DiskFile, Refused } from './files.ts'
import { fileUse, foreignCompression, isHiddenEntry, looksLikeObjects } from './fileUse.ts'
import { DumpTooLarge, type Intake } from './intake.ts'
import { isKustomizationFile } from './kustomization.ts'
import type { Limits } from './limits.ts'
import type { LogFiles } from './logFiles.ts'
import { pathHint } from './pathHint.ts'
import { failureWords, type Problems } from './problems.ts'
import { JsonSplitter } from './splitJson.ts'
import { YamlSplitter } from './splitYaml.ts'

/** Progress counters, including skipped files. */
export interface ReadFigures {
  files: number
  bytes: number
  logs: number
  others: number
  readonly inner: { count: number }
}

interface FileReaderOptions {
  readonly intake: Intake
  readonly problems: Problems
  readonly limits: Limits
  readonly figures: ReadFigures
  /** Set if the headers of the archives already exceed a limit. */
  readonly archiveRefusal?: Refused | undefined
  readonly logs: LogFiles
  readonly tick: () => void
}

/** A file on disk or inside an archive. Only files on disk allow random access. */
interface Source {
  /** Shown in messages. */
  readonly label: string
  /** The label without compression extensions, used to detect the file type. */
  readonly name: string
  readonly isNamed: boolean
  readonly depth: number
  readonly diskPath: string | null
  /** In bytes, if an archive declares it. */
  readonly size?: number
}

const headBytes = 4096
const chunkBytes = 1024 * 1024

/** Reads files and archives, passes their objects to the collector and records any problems. */
export class FileReader {
  readonly #options: FileReaderOptions
  readonly #expansion: Expansion

  constructor(options: FileReaderOptions) {
    this.#options = options
    this.#expansion = new Expansion(options.limits)
  }

  async read({ path, bytes, isNamed }: DiskFile): Promise<void> {
    const source = { label: path, name: path, isNamed, depth: 0, diskPath: path }
    // Log files in a folder are indexed without being opened.
    if (!isNamed && fileUse(path) === 'log') {
      if (!this.#options.logs.takeDisk(path)) this.#options.figures.logs++
      return
    }
    await this.#guarded(path, () => this.#readBytes(this.#fromDisk(path, bytes), source))
  }

  async *#fromDisk(path: string, bytes: number): AsyncGenerator<Buffer> {
    const { figures, tick } = this.#options
    const highWaterMark = Math.max(headBytes, Math.min(chunkBytes, bytes + 1))
    for await (const chunk of createReadStream(path, { highWaterMark })) {
      figures.bytes += (chunk as Buffer).length
      tick()
      yield chunk as Buffer
    }
  }

  /** Records an error as a problem with this file, so that other files are still read. */
  async #guarded(label: string, read: () => Promise<void>): Promise<void> {
    try {
      await read()
    } catch (error) {
      if (error instanceof DumpTooLarge) throw error
      if (error instanceof Refused) this.#options.problems.addFirst(label, error.message)
      else this.#options.problems.add(label, 0, `Cannot read the whole file: ${failureWords(error)}.`)
    }
  }

  async #readBytes(source: AsyncIterable<Uint8Array>, from: Source): Promise<void> {
    const peeked = await peek(source, headBytes)
    const type = archiveType(peeked.head, from.name)
    const { archiveRefusal } = this.#options
    if (type === 'gzip') await this.#readGzip(peeked, from)
    else if (type !== null && archiveRefusal !== undefined) {
      await source[Symbol.asyncIterator]().return?.()
      throw archiveRefusal
    } else if (type === 'zip') await this.#readZip(peeked, from)
    else if (type === 'tar') await this.#readTar(peeked, from)
    else await this.#readText(peeked, from)
  }

  #deeper(from: Source, label: string): Source {
    const depth = from.depth + 1
    if (depth > this.#options.limits.nesting + 1)
      throw new Refused('Archives are nested too deeply. Extract the archive first.')
    return { label, name: label, isNamed: false, depth, diskPath: null }
  }

  async #readGzip({ bytes }: Peeked, from: Source): Promise<void> {
    const name = from.name.replace(/\.tgz$/i, '.tar').replace(/\.gz$/i, '')
    const inner = { ...this.#deeper(from, from.label), name, isNamed: from.isNamed }
    await this.#readBytes(gunzipped(bytes, this.#expansion), inner)
  }

  async #readTar({ bytes }: Peeked, from: Source): Promise<void> {
    for await (const entry of tarEntries(bytes)) await this.#readEntry(entry, from)
  }

  async #readZip({ bytes }: Peeked, from: Source): Promise<void> {
    const { figures, limits, problems } = this.#options
    const zip = await openZip(from.diskPath ?? (await readInnerZip(bytes, from.size, limits.innerZipBytes)))
    await bytes.return(undefined)
    if (zip.entryCount > limits.files) {
      zip.close()
      throw tooManyFiles(limits)
    }
    for await (const entry of zipEntries(zip, this.#expansion)) {
      if (from.diskPath !== null) figures.bytes += entry.compressedBytes
      const label = `${from.label} » ${entry.name}`
      if (entry.isEncrypted) problems.add(label, 0, 'The file is encrypted. Extract the archive first.')
      else if (!entry.hasSupportedCompression)
        problems.add(label, 0, 'The file uses an unsupported compression method. Extract the archive first.')
      else await this.#readEntry({ name: entry.name, size: entry.size, bytes: entry.open() }, from)
    }
  }

  async #readEntry({ name, size, bytes }: ArchiveEntry, from: Source): Promise<void> {
    const { figures, limits } = this.#options
    if (++figures.inner.count > limits.files) throw tooManyFiles(limits)
    if (isHiddenEntry(name)) return
    if (fileUse(`/${name}`) === 'log') {
      await this.#guarded(`${from.label} » ${name}`, async () => {
        if (!(await this.#options.logs.takePacked(name, bytes))) figures.logs++
      })
      return
    }
    const label = `${from.label} » ${name}`
    await this.#guarded(label, () => this.#readBytes(bytes, { ...this.#deeper(from, label), size }))
  }

  async #readText({ head, bytes }: Peeked, from: Source): Promise<void> {
    const { figures, problems, intake, limits, tick } = this.#options
    const { label, name, isNamed } = from
    const { encoding, markLength } = encodingOf(head)
    const use = fileUse(name)
    const isRead = isNamed || use === 'objects' || (!isBinary(head, encoding) && looksLikeObjects(head))
    const compression = foreignCompression(head)
    if (head.length === 0 || !isRead || compression !== '' || isBinary(head, encoding)) {
      await bytes.return(undefined)
      if (compression !== '')
        problems.add(label, 0, `${compression} compression is not supported. Extract the file first.`)
      else if (head.length === 0) this.#empty(from, use === 'objects')
      else if (isRead) problems.add(label, 0, 'Not a text file: it contains null bytes.')
      else figures.others++
      return
    }
    figures.files++
    const format = formatOf(head.subarray(markLength))
    const reader = new DocumentReader({
      file: label,
      hint: pathHint(name),
      format,
      intake,
      problems,
      limits,
      log: () => figures.logs++,
      tick,
    })
    const start = await peek(bytes, Math.min(maxWholeBytes(format, name), limits.objectBytes))
    if (start.isComplete && reader.tryWholeFile(decodeText(start.head).text)) return
    const splitter =
      format === 'json'
        ? new JsonSplitter(reader, limits.objectBytes)
        : new YamlSplitter(reader, limits.objectBytes)
    try {
      for await (const chunk of asUtf8(start.bytes, encoding, markLength)) {
        if (!splitter.isInLog) reader.countBytes(chunk.length)
        splitter.push(chunk)
      }
    } catch (error) {
      // After a limit, the last object is incomplete although the file is not truncated.
      if (!(error instanceof Refused || error instanceof DumpTooLarge)) splitter.end()
      throw error
    }
    splitter.end()
  }

  #empty({ label, isNamed }: Source, isObjects: boolean): void {
    if (isNamed || (isObjects && !isKustomizationFile(label)))
      this.#options.problems.add(label, 0, 'The file is empty.')
    else this.#options.figures.others++
  }
}

/** Smaller files are parsed whole. Larger or damaged ones are split into objects first, which takes less memory. */
function maxWholeBytes(format: 'json' | 'yaml', name: string): number {
  if (format === 'yaml') return 64 * 1024
  // Under another name, a file that starts like JSON may continue as YAML.
  return /\.json$/i.test(name) ? 0 : chunkBytes
}

/** `{{` starts a template, not JSON. */
function formatOf(head: Buffer): 'json' | 'yaml' {
  return /^\s*(?:\[|\{(?!\{))/.test(head.toString('latin1').replaceAll('\0', '')) ? 'json' : 'yaml'
}

function tooManyFiles({ files }: Limits): Refused {
  return new Refused(
    `The archives contain more than ${files.toLocaleString('en')} files. The rest were skipped.`,
  )
}
