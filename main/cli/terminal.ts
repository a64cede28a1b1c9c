import { hiddenMark, visibleText } from '#shared/kube/index.ts'

/** A carriage return without a line feed lets what follows overwrite what was read. */
const loneReturn = /\r(?!\n)/g

/**
 * Text as a terminal may have it. Control characters could move its cursor, rename its window,
 * write its clipboard or make it answer; direction marks reorder what is read. All of them show
 * as marks.
 */
export function terminalText(text: string): string {
  return visibleText(text).replace(loneReturn, hiddenMark(0x0d))
}

/** Passes every string that is written to the stream through `terminalText`. Buffers are unchanged. */
export function escapeWrites(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream) as (...args: readonly unknown[]) => boolean
  stream.write = ((chunk: unknown, ...rest: readonly unknown[]) =>
    write(typeof chunk === 'string' ? terminalText(chunk) : chunk, ...rest)) as typeof stream.write
}

/** Cluster content as one line of plain text. */
export function oneLine(text: string): string {
  return visibleText(text).replaceAll(/[\t\r\n]+/g, ' ')
}

/** A message that may have several lines. Only its first line can start at the margin. */
export function hanging(text: string): string {
  return text.split(/\r?\n/).map(oneLine).join('\n  ')
}

/** Each line of a message, indented. */
export function indented(text: string, indent = '  '): readonly string[] {
  return text.split(/\r?\n/).map(line => `${indent}${line}`)
}

export function printError(message: string, causes: readonly string[] = []): void {
  console.error(hanging([`error: ${message}`, ...causes].join('\n')))
}
