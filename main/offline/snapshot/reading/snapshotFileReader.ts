import { createReadStream } from 'node:fs'
import { decodeText } from '#shared/manifest/encoding.ts'
import { isKustomizationFile } from '#shared/manifest/kustomization.ts'
import {
  type ArchiveEntry,
  DecompressionLimiter,
  decompressGzip,
  detectArchiveType,
  openZip,
  readNestedZip,
  readTarEntries,
  readZipEntries,
} from './archives.ts'
import { detectEncoding, isBinary, type PeekResult, peek, toUtf8 } from './bytes.ts'
import {
  classifyFile,
  detectUnsupportedCompression,
  isHiddenEntry,
  looksLikeObjects,
} from './classifyFile.ts'
import { DocumentReader, type DocumentReaderOptions } from './documentReader.ts'
import { type DiskFile, LimitExceededError } from './files.ts'
import type { LayoutFile } from './layouts.ts'
import type { Limits } from './limits.ts'
import type { LogFiles } from './logFiles.ts'
import { SnapshotTooLargeError } from './objectCollector.ts'
import { parsePathHint } from './pathHint.ts'
import { describeReadError } from './problems.ts'
import { JsonSplitter } from './splitJson.ts'
import { YamlSplitter } from './splitYaml.ts'

/** Progress counters, including skipped files. */
export interface ReadStats {
  files: number
  bytes: number
  skippedLogs: number
  skippedFiles: number
  archiveEntries: number
}

interface FileReaderOptions
  extends Pick<DocumentReaderOptions, 'collector' | 'problems' | 'limits' | 'onProgress'> {
  readonly stats: ReadStats
  /** Set if the headers of the archives already exceed a limit. */
  readonly archiveError?: LimitExceededError | undefined
  readonly logs: LogFiles
}

/** A file on disk or inside an archive. Only files on disk allow random access. */
interface InputFile {
  /** Shown in messages. */
  readonly label: string
  /** The label without compression extensions, used to detect the file type. */
  readonly name: string
  readonly isExplicit: boolean // Named by the user, not found in a folder or archive.
  readonly depth: number // Levels of archives and compression around the file.
  readonly diskPath: string | null
  /** In bytes, if an archive declares it. */
  readonly size?: number
}

/** Documentation often quotes manifests. */
const documentationPattern = /\.(?:mdx?|markdown|rst|adoc)$/i
const peekBytes = 4096
const chunkBytes = 1024 * 1024

/** Reads files and archives, passes their objects to the collector and records any problems. */
export class SnapshotFileReader {
  readonly #options: FileReaderOptions
  readonly #limiter: DecompressionLimiter

  constructor(options: FileReaderOptions) {
    this.#options = options
    this.#limiter = new DecompressionLimiter(options.limits)
  }

  async read({ path, bytes, isExplicit }: DiskFile): Promise<void> {
    const file = { label: path, name: path, isExplicit, depth: 0, diskPath: path }
    // Log files in a folder are indexed without being opened.
    if (!isExplicit && classifyFile(path) === 'log') {
      if (!this.#options.logs.addFromDisk(path)) this.#options.stats.skippedLogs++
      return
    }
    await this.#recordErrors(path, () => this.#readBytes(this.#streamFile(path, bytes), file))
  }

  async *#streamFile(path: string, size: number): AsyncGenerator<Buffer> {
    const { stats, onProgress } = this.#options
    const highWaterMark = Math.max(peekBytes, Math.min(chunkBytes, size + 1))
    for await (const chunk of createReadStream(path, { highWaterMark })) {
      stats.bytes += (chunk as Buffer).length
      onProgress()
      yield chunk as Buffer
    }
  }

  /** Records an error as a problem with this file, so that other files are still read. */
  async #recordErrors(label: string, read: () => Promise<void>): Promise<void> {
    try {
      await read()
    } catch (error) {
      if (error instanceof SnapshotTooLargeError) throw error
      if (error instanceof LimitExceededError) this.#options.problems.addFirst(label, error.message)
      else this.#options.problems.add(label, 0, `Cannot read the whole file: ${describeReadError(error)}.`)
    }
  }

  async #readBytes(stream: AsyncIterable<Uint8Array>, file: InputFile): Promise<void> {
    const peeked = await peek(stream, peekBytes)
    const type = detectArchiveType(peeked.head, file.name)
    const { archiveError } = this.#options
    if (type === 'gzip') await this.#readGzip(peeked, file)
    else if (type !== null && archiveError !== undefined) {
      await stream[Symbol.asyncIterator]().return?.()
      throw archiveError
    } else if (type === 'zip') await this.#readZip(peeked, file)
    else if (type === 'tar') await this.#readTar(peeked, file)
    else await this.#readPlainFile(peeked, file)
  }

  async #readPlainFile(peeked: PeekResult, file: InputFile): Promise<void> {
    const { bundles } = this.#options.collector
    const layout = bundles.addFile(file.name)
    if (!layout?.isErrorReport) return this.#readText(peeked, file, layout)
    await peeked.bytes.return(undefined)
    const hasErrors = !/^(?:null|\[\s*\]|\{\s*\})?$/.test(peeked.head.toString().trim())
    if (hasErrors) bundles.addFailure(layout.type, file.label)
  }

  #createNestedFile(file: InputFile, label: string): InputFile {
    const depth = file.depth + 1
    if (depth > this.#options.limits.maxNesting + 1)
      throw new LimitExceededError('Archives are nested too deeply. Extract the archive first.')
    return { label, name: label, isExplicit: false, depth, diskPath: null }
  }

  async #readGzip({ bytes }: PeekResult, file: InputFile): Promise<void> {
    const name = file.name.replace(/\.tgz$/i, '.tar').replace(/\.gz$/i, '')
    const inner = { ...this.#createNestedFile(file, file.label), name, isExplicit: file.isExplicit }
    await this.#readBytes(decompressGzip(bytes, this.#limiter), inner)
  }

  async #readTar({ bytes }: PeekResult, file: InputFile): Promise<void> {
    for await (const entry of readTarEntries(bytes)) await this.#readEntry(entry, file)
  }

  async #readZip({ bytes }: PeekResult, file: InputFile): Promise<void> {
    const { stats, limits, problems } = this.#options
    const zip = await openZip(file.diskPath ?? (await readNestedZip(bytes, file.size, limits.innerZipBytes)))
    await bytes.return(undefined)
    if (zip.entryCount > limits.files) {
      zip.close()
      throw tooManyFiles(limits)
    }
    for await (const entry of readZipEntries(zip, this.#limiter)) {
      if (file.diskPath !== null) stats.bytes += entry.compressedBytes
      const label = `${file.label} » ${entry.name}`
      if (entry.isEncrypted) problems.add(label, 0, 'The file is encrypted. Extract the archive first.')
      else if (!entry.hasSupportedCompression)
        problems.add(label, 0, 'The file uses an unsupported compression method. Extract the archive first.')
      else await this.#readEntry({ name: entry.name, size: entry.size, bytes: entry.open() }, file)
    }
  }

  async #readEntry({ name, size, bytes }: ArchiveEntry, file: InputFile): Promise<void> {
    const { stats, limits } = this.#options
    if (++stats.archiveEntries > limits.files) throw tooManyFiles(limits)
    if (isHiddenEntry(name)) return
    const label = `${file.label} » ${name}`
    const isLog = classifyFile(`/${name}`) === 'log'
    await this.#recordErrors(label, async () => {
      if (!isLog) await this.#readBytes(bytes, { ...this.#createNestedFile(file, label), size })
      else if (!(await this.#options.logs.addFromArchive(name, bytes))) stats.skippedLogs++
    })
  }

  async #readText({ head, bytes }: PeekResult, file: InputFile, layout: LayoutFile | null): Promise<void> {
    const { stats, problems, collector, limits, onProgress } = this.#options
    const { label, name, isExplicit } = file
    const { encoding, bomLength } = detectEncoding(head)
    const category = classifyFile(name)
    const shouldRead =
      isExplicit ||
      category === 'objects' ||
      (!documentationPattern.test(name) && !isBinary(head, encoding) && looksLikeObjects(head))
    const compression = detectUnsupportedCompression(head)
    if (head.length === 0 || !shouldRead || compression !== '' || isBinary(head, encoding)) {
      await bytes.return(undefined)
      if (compression !== '')
        problems.add(label, 0, `${compression} compression is not supported. Extract the file first.`)
      else if (head.length === 0) this.#handleEmptyFile(file, category === 'objects')
      else if (shouldRead) problems.add(label, 0, 'Not a text file: it contains null bytes.')
      else stats.skippedFiles++
      return
    }
    stats.files++
    const format = detectFormat(head.subarray(bomLength))
    const reader = new DocumentReader({
      file: label,
      hint: parsePathHint(name),
      layout,
      isGuess: !isExplicit && category !== 'objects',
      format,
      collector,
      problems,
      limits,
      onLog: header => {
        const writer = this.#options.logs.addSection(header)
        if (writer === undefined) stats.skippedLogs++
        return writer
      },
      onProgress,
    })
    const peeked = await peek(bytes, Math.min(getWholeFileLimit(format, name), limits.objectBytes))
    if (peeked.isComplete && reader.tryWholeFile(decodeText(peeked.head).text)) return
    const Splitter = format === 'json' ? JsonSplitter : YamlSplitter
    const splitter = new Splitter(reader, limits.objectBytes)
    try {
      for await (const chunk of toUtf8(peeked.bytes, encoding, bomLength)) {
        if (!splitter.isInLog) reader.countBytes(chunk.length)
        splitter.push(chunk)
      }
    } catch (error) {
      // If a limit stopped the read, skip `end()`, which would wrongly report the file as truncated.
      if (!(error instanceof LimitExceededError || error instanceof SnapshotTooLargeError)) splitter.end()
      throw error
    }
    splitter.end()
  }

  #handleEmptyFile({ label, isExplicit }: InputFile, isManifest: boolean): void {
    if (isExplicit || (isManifest && !isKustomizationFile(label)))
      this.#options.collector.reportNonObject({ file: label, line: 0, layout: null }, 'The file is empty.')
    else this.#options.stats.skippedFiles++
  }
}

/** Smaller files are parsed whole. Larger or damaged ones are split into objects first, which takes less memory. */
function getWholeFileLimit(format: 'json' | 'yaml', name: string): number {
  if (format === 'yaml') return 64 * 1024
  // Without a .json extension, a file that starts like JSON may be YAML, so try parsing it whole.
  return /\.json$/i.test(name) ? 0 : chunkBytes
}

/** `{{` starts a template, not JSON. */
function detectFormat(head: Buffer): 'json' | 'yaml' {
  return /^\s*(?:\[|\{(?!\{))/.test(head.toString('latin1').replaceAll('\0', '')) ? 'json' : 'yaml'
}

function tooManyFiles({ files }: Limits): LimitExceededError {
  return new LimitExceededError(
    `The archives contain more than ${files.toLocaleString('en')} files. The rest were skipped.`,
  )
}
