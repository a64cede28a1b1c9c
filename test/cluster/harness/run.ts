/**
 * Runs a test cluster subcommand interactively, building the binary first if needed.
 * node test/cluster/harness/run.ts up --profile all
 * node test/cluster/harness/run.ts kubectl --kubeconfig … get pods
 */
import { spawn } from 'node:child_process'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClusterUnavailableError, ensureBinary } from './binary.ts'

/** Matches the exit code of build.mjs when Go is missing. */
const unavailableCode = 3

function withDefaultArgs(args: readonly string[]): readonly string[] {
  const [command = 'up', ...rest] = args
  const hasDirFlag = rest.some(argument => /^--?dir(=|$)/.test(argument))
  if (command !== 'up' || hasDirFlag) return [command, ...rest]
  return [command, '-dir', join(tmpdir(), `gatehouse-cluster-${process.pid}`), ...rest]
}

try {
  const binary = await ensureBinary()
  const child = spawn(binary, withDefaultArgs(process.argv.slice(2)), { stdio: 'inherit' })
  // Ctrl-C reaches both processes, but signals sent only to this one must be forwarded.
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => child.kill(signal))
  child.once('exit', code => process.exit(code ?? 1))
} catch (error) {
  if (!(error instanceof ClusterUnavailableError)) throw error
  process.exit(unavailableCode)
}
