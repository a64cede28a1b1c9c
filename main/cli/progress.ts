import { getToolCallLimits } from './toolCall.ts'

/** Delay before progress is first shown, and between updates. */
const intervalMs = 250
const logIntervalMs = 5000

export interface Progress {
  update(done: number, total?: number): void
  /** Erases the line. */
  end(): void
}

/** A line such as `Tracing 40/1000` on standard error, or a new line every few seconds if that is not a terminal. */
export function startProgress(
  verb: string,
  initialTotal: number,
  stream: NodeJS.WriteStream = process.stderr,
): Progress {
  let shownAt = performance.now()
  let isShown = false
  const rewriteLine = (text: string): void => {
    // A Buffer bypasses `escapeTerminalOutput`, which would escape the control characters.
    stream.write(Buffer.from(`\r\u001b[K${text}`))
  }
  return {
    update(done, total = initialTotal) {
      if (total < 2 || performance.now() - shownAt < (stream.isTTY ? intervalMs : logIntervalMs)) return
      shownAt = performance.now()
      isShown = stream.isTTY
      if (isShown) rewriteLine(`${verb} ${done}/${total}`)
      else printProgressLine(`${verb} ${done}/${total} …`)
    },
    end() {
      if (isShown) rewriteLine('')
    },
  }
}

/** Prints nothing in a tool call, where the line would be read as part of the result. */
export function printProgressLine(text: string): void {
  if (getToolCallLimits() === undefined) console.error(text)
}
