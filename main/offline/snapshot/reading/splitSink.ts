import type { LineGap } from '#shared/manifest/lines.ts'

/** Receives a splitter's output in order. Line numbers are 1-based. */
export interface SplitSink {
  /** A whole document or JSON value. */
  onValue(text: Buffer, line: number): void
  /** An element of `items`. `onListEnd` follows the last one. */
  onItem(text: Buffer, line: number): void
  /** The enclosing list, with its items removed. */
  onListEnd(text: Buffer, line: number, gap?: LineGap): void
  onProblem(line: number, message: string): void
  /** A container log follows this marker line. The log is skipped unless a writer is returned. */
  onLog(header: string): LogWriter | undefined
}

export interface LogWriter {
  write(chunk: Buffer): void
  end(): void
}

/** Incrementally splits a stream into objects, without buffering the whole input. */
export interface Splitter {
  /** True inside a container log, which may be of any size. */
  readonly isInLog: boolean
  push(chunk: Buffer): void
  end(): void
}

export const tooLargeMessage = (bytes: number): string =>
  `Skipped the document that starts on this line because it is larger than the limit of ${Math.round(bytes / (1024 * 1024))} MB.`
