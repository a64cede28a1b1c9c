import { writeFileSync } from 'node:fs'
import { Socket } from 'node:net'

/** Not 1, which most commands use to report a negative result. */
const outputErrorCode = 2

/** How each platform reports that the reader of a pipe or socket has exited. */
const closedPipeCodes = ['EPIPE', 'ECONNRESET', 'ENOTCONN', 'EOF']

/** Whether a write failed only because the reader closed the output, as with `| head`. */
export function isClosedOutput({ isTTY }: NodeJS.WriteStream, { code = '' }: NodeJS.ErrnoException): boolean {
  return closedPipeCodes.includes(code) || (isTTY && code === 'EIO')
}

/** Sets a failing exit code if a write to the stream fails, unless the reader closed it. */
export function reportOutputErrors(stream: NodeJS.WriteStream & { readonly fd: number }): void {
  const { fd } = stream
  if (!((stream as object) instanceof Socket)) {
    // For files, Node ignores short writes. `writeFileSync` continues until it is done or fails.
    stream._write = (chunk: Buffer, _encoding, done): void => {
      try {
        writeFileSync(fd, chunk)
      } catch (error) {
        done(error as Error)
        return
      }
      done()
    }
  }
  let hasFailed = false
  stream.on('error', (error: Error) => {
    if (hasFailed || isClosedOutput(stream, error)) return
    hasFailed = true
    if (fd === 1)
      console.error(`error: Could not write to standard output (${error.message}). The output is incomplete.`)
    // The error can arrive after the command has chosen its exit code.
    process.once('exit', () => {
      process.exitCode = outputErrorCode
    })
  })
}
