import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach } from 'vitest'

/** Returns the path of an oracle, a binary built from upstream Kubernetes code. */
export function oraclePath(name: string): string {
  return join(import.meta.dirname, '../cluster/bin', process.platform === 'win32' ? `${name}.exe` : name)
}

/** Skips the tests in the current file or suite, with a warning, if `path` does not exist. */
export function needs(path: string, howToGetIt: string): void {
  const isThere = existsSync(path)
  const why = `left out, there is nothing to compare with: ${howToGetIt}`
  if (!isThere) console.warn(why)
  beforeEach(({ skip }) => skip(!isThere, why))
}

/** Skips the tests if the oracle has not been built. */
export function needsOracle(name: string): void {
  needs(oraclePath(name), `build it with: node test/cluster/build.mjs ${name}`)
}
