/**
 * Bounds opa's memory in the same way on every platform. No operating system limit does that: macOS ignores
 * rlimits, Windows needs native code, and behind a shim the child process may not be opa. Instead, the Go
 * runtime reports its heap after each garbage collection, and a large allocation starts a collection.
 */

/** In opa, typical objects take about 15 times the size of their JSON. The rest is room for the template. */
export function memoryLimitMb(inputLength: number): number {
  return Math.min(2000, 100 + Math.floor((40 * inputLength) / 1e6))
}

/**
 * Makes Go collect only just above the limit. GOMEMLIMIT includes the runtime's own memory: without room for
 * that, Go collects constantly as the heap nears the limit. `gcstoptheworld` finishes the collection before
 * opa fills a large allocation. Go cannot interrupt a copy, so the report would otherwise come after it.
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

export function withoutMemoryReports(stderr: string): string {
  return stderr.replace(/^gc \d+ @[^{\n]*\n?/gm, '')
}
