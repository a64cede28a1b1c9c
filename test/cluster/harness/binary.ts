import { spawn } from 'node:child_process'
import { existsSync, readdirSync, statSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'

const folder = dirname(dirname(fileURLToPath(import.meta.url)))
/** The older API server is a separate Go module. */
const oldServerFolder = 'old'

/** The exit code of build.mjs when Go is missing. */
const missingGoExitCode = 3

/** The cluster cannot be run on this machine. */
export class ClusterUnavailableError extends Error {
  override readonly name = 'ClusterUnavailableError'
}

/** True when the binary is older than any of its sources, or absent. */
function isStale(binary: string, isSource: (file: string) => boolean): boolean {
  if (!existsSync(binary)) return true
  const builtAtMs = statSync(binary).mtimeMs
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(file => isSource(file) && !file.endsWith('_test.go'))
    .some(file => statSync(join(folder, file)).mtimeMs > builtAtMs)
}

const isOldServerFile = (file: string): boolean => file.startsWith(oldServerFolder + sep)
const isGoSource = (file: string): boolean => file.endsWith('.go') || file.endsWith('go.mod')

/**
 * Returns the path of the cluster binary, building it if it is missing or stale. The first build takes
 * minutes, so call this in global setup. GATEHOUSE_CLUSTER_BINARY overrides the path.
 * @throws ClusterUnavailableError if Go is not installed
 */
export function ensureBinary(): Promise<string> {
  const override = process.env.GATEHOUSE_CLUSTER_BINARY
  if (override !== undefined && override !== '') return Promise.resolve(override)
  const isSource = (file: string): boolean =>
    (isGoSource(file) && !isOldServerFile(file)) || file === 'build.mjs'
  return buildIfStale(join(folder, 'bin', 'cluster'), 'build', isSource)
}

/**
 * Like `ensureBinary`, for the older API server.
 * @throws ClusterUnavailableError if Go is not installed
 */
export function ensureOldBinary(): Promise<string> {
  return buildIfStale(
    join(folder, oldServerFolder, 'bin', 'oldserver'),
    oldServerFolder,
    file => isGoSource(file) && isOldServerFile(file),
  )
}

async function buildIfStale(
  binary: string,
  command: string,
  isSource: (file: string) => boolean,
): Promise<string> {
  if (process.platform === 'win32') {
    throw new ClusterUnavailableError('The test cluster runs on Linux and macOS only.')
  }
  if (!isStale(binary, isSource)) return binary
  const build = spawn(process.execPath, [join(folder, 'build.mjs'), command], {
    stdio: ['ignore', 'inherit', 'pipe'],
  })
  let stderr = ''
  build.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text
    process.stderr.write(text)
  })
  const code = await new Promise<number | null>((resolve, reject) => {
    build.once('error', reject).once('close', resolve)
  })
  if (code === missingGoExitCode) throw new ClusterUnavailableError(stderr.trim())
  if (code !== 0) throw new Error(`The test cluster could not be built:\n${stderr.trim()}`)
  return binary
}
