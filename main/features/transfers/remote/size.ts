import { type Container, startCommand } from './command.ts'

/** Runs a command that prints one size per line, and reports the sum. */
export async function reportTotalSize(
  container: Container,
  command: readonly string[],
  signal: AbortSignal,
  onTotal: (bytes: number) => void,
): Promise<void> {
  try {
    const process = await startCommand(container, command, { signal })
    let sum = 0
    let rest = ''
    for await (const chunk of process.output) {
      const lines = (rest + Buffer.from(chunk).toString('latin1')).slice(-1_000_000).split('\n')
      rest = lines.pop() ?? ''
      for (const line of lines) sum += Number(line) || 0
    }
    await process.exit
    process.close()
    if (!signal.aborted && Number.isSafeInteger(sum)) onTotal(sum)
  } catch {
    // The total is only used for progress. The transfer reports any error that affects it.
  }
}
