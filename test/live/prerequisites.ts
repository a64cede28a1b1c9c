import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach } from 'vitest'

/** Returns the path of an oracle, a binary built from upstream Kubernetes code. */
export function oraclePath(name: string): string {
  return join(import.meta.dirname, '../cluster/bin', process.platform === 'win32' ? `${name}.exe` : name)
}

/** Skips the tests in the current file or suite, with a warning, if `path` does not exist. */
export function requireFile(path: string, hint: string): void {
  const exists = existsSync(path)
  const reason = `Skipped because a required file is missing: ${hint}`
  if (!exists) console.warn(reason)
  beforeEach(({ skip }) => skip(!exists, reason))
}

/** Skips the tests if the oracle has not been built. */
export function requireOracle(name: string): void {
  requireFile(oraclePath(name), `build it with: node test/cluster/build.mjs ${name}`)
}
