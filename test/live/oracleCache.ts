import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

const folder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'gatehouse-test-answers')
const binaryHashes = new Map<string, string>()

const hashOf = (data: string | Uint8Array): string => createHash('sha256').update(data).digest('hex')

/** The output of a reference program, cached on disk. It must depend only on the binary, the input and the arguments. */
export function runOracle(binary: string, input: string, args: readonly string[] = []): string {
  const binaryHash = binaryHashes.get(binary) ?? hashOf(readFileSync(binary))
  binaryHashes.set(binary, binaryHash)
  const file = join(folder, hashOf(JSON.stringify([binaryHash, args, hashOf(input)])))
  if (existsSync(file)) return readFileSync(file, 'utf8')
  const output = execFileSync(binary, args, { input, maxBuffer: 2 ** 30, encoding: 'utf8', stdio: 'pipe' })
  mkdirSync(folder, { recursive: true })
  // The rename keeps other test processes from reading a partial file.
  writeFileSync(`${file}.${process.pid}`, output)
  renameSync(`${file}.${process.pid}`, file)
  return output
}
