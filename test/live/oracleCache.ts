import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

const cacheDir = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'gatehouse-test-answers')
const binaryHashes = new Map<string, string>()

const sha256 = (data: string | Uint8Array): string => createHash('sha256').update(data).digest('hex')

/** The output of a reference program, cached on disk. It must depend only on the binary, the input and the arguments. */
export function runOracle(binary: string, input: string, args: readonly string[] = []): string {
  const binaryHash = binaryHashes.get(binary) ?? sha256(readFileSync(binary))
  binaryHashes.set(binary, binaryHash)
  const file = join(cacheDir, sha256(JSON.stringify([binaryHash, args, sha256(input)])))
  if (existsSync(file)) return readFileSync(file, 'utf8')
  const output = execFileSync(binary, args, { input, maxBuffer: 2 ** 30, encoding: 'utf8', stdio: 'pipe' })
  mkdirSync(cacheDir, { recursive: true })
  // The rename keeps other test processes from reading a partial file.
  writeFileSync(`${file}.${process.pid}`, output)
  renameSync(`${file}.${process.pid}`, file)
  return output
}
