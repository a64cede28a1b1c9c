import { escapeHidden, hiddenCharPlaceholder } from '#shared/kube/index.ts'

/** A bare carriage return would let later text overwrite the line. */
const bareCarriageReturn = /\r(?!\n)/g

/**
 * Replaces control and bidirectional characters with visible escapes. Otherwise they could move the cursor,
 * set the window title, write the clipboard, trigger terminal replies or reorder text.
 */
export function escapeForTerminal(text: string): string {
  return escapeHidden(text).replace(bareCarriageReturn, hiddenCharPlaceholder(0x0d))
}

/** Passes every string written to the stream through `escapeForTerminal`. Buffers are unchanged. */
export function escapeTerminalOutput(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream) as (...args: readonly unknown[]) => boolean
  stream.write = ((chunk: unknown, ...rest: readonly unknown[]) =>
    write(typeof chunk === 'string' ? escapeForTerminal(chunk) : chunk, ...rest)) as typeof stream.write
}

/** Escapes untrusted text and collapses it to one line. */
export function oneLine(text: string): string {
  return escapeHidden(text).replaceAll(/[\t\r\n]+/g, ' ')
}

/** Escapes a message and indents every line after the first. */
export function hangingIndent(text: string): string {
  return text.split(/\r?\n/).map(oneLine).join('\n  ')
}

export function indentLines(text: string, indent = '  '): readonly string[] {
  return text.split(/\r?\n/).map(line => `${indent}${line}`)
}

export function printError(message: string, causes: readonly string[] = []): void {
  console.error(hangingIndent([`error: ${message}`, ...causes].join('\n')))
}
