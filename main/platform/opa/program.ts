import { findProgram, type RunOptions, type RunResult, runProgram } from '#main/platform/programs/run.ts'

/** Parsed input takes about 15 times its JSON size in opa. The rest is headroom for evaluation. */
function memoryLimitMb(inputLength: number): number {
  return Math.min(2000, 100 + Math.floor((40 * inputLength) / 1e6))
}

export function findOpa(configured: string, searchPath: string): string | null {
  return findProgram('opa', searchPath, configured)
}

/** @throws the signal's reason if it aborts */
export function runOpa(path: string, args: readonly string[], options: RunOptions): Promise<RunResult> {
  const memoryMb = memoryLimitMb(options.input?.length ?? 0)
  const memoryHint = 'Check the template’s Rego for very large values.'
  return runProgram({ name: 'opa', path, memoryMb, memoryHint }, args, options)
}
