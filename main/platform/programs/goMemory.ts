/**
 * Limits a Go program's memory by monitoring the heap size that it prints after each garbage collection.
 * OS limits are not portable: macOS ignores rlimits, Windows needs native code, and the child process may be
 * a version manager's shim.
 */

/**
 * Configures Go to run the GC only when the heap is just above the limit. GOMEMLIMIT needs headroom for the
 * runtime's own memory, or the GC would run constantly. `gcstoptheworld` makes the GC report a large
 * allocation before the program fills it, since Go cannot interrupt a copy.
 */
export function memoryEnv(limitMb: number): Readonly<Record<string, string>> {
  return {
    GODEBUG: 'gctrace=1,gcstoptheworld=1',
    GOGC: 'off',
    GOMEMLIMIT: `${Math.ceil(limitMb * 1.2) + 25}MiB`,
  }
}

/** The heap at the start and end of a collection, then the live heap. See `gctrace` in pkg.go.dev/runtime. */
const gcTracePattern = /\d->\d+->(\d+) MB(?:, \d+ MB goal, (\d+) MB stacks)?/g
/** Matches when the OS rejects an allocation before a GC trace can report it. */
const outOfMemoryPattern = /^fatal error: (?:runtime: )?out of memory/m

export function exceedsMemory(stderr: string, limitMb: number): boolean {
  return (
    outOfMemoryPattern.test(stderr) ||
    stderr.matchAll(gcTracePattern).some(([, heap, stacks = 0]) => Number(heap) + Number(stacks) > limitMb)
  )
}

export function withoutGcTraces(stderr: string): string {
  return stderr.replace(/^gc \d+ @[^{\n]*\n?/gm, '')
}
