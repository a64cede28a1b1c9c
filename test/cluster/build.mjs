// Builds bin/cluster, or runs the Go tests with the same flags:
//
//   node test/cluster/build.mjs          builds
//   node test/cluster/build.mjs cel      builds bin/cel, which evaluates expressions as the API server does
//   node test/cluster/build.mjs defaults builds bin/defaults, which decodes objects as the API server does
//   node test/cluster/build.mjs podsecurity builds bin/podsecurity, for Pod Security and access checks
//   node test/cluster/build.mjs patch    builds bin/patch, which patches and validates as the API server does
//   node test/cluster/build.mjs manifest builds bin/manifest, which reads files as kubectl does
//   node test/cluster/build.mjs old      builds old/bin/oldserver, an older API server in a separate Go module
//   node test/cluster/build.mjs test …   go test ./... …
//   node test/cluster/build.mjs report   go test -json ./..., or its saved output if these sources have passed
//   node test/cluster/build.mjs vet      go vet ./...
//
// Exit code 3 means that Go is missing or too old.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const folder = dirname(fileURLToPath(import.meta.url))
const minGoVersion = { major: 1, minor: 26 }
const missingGoExitCode = 3
const versionPackage = 'k8s.io/component-base/version'
const cacheFolder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'gatehouse-test-programs')
const programs = {
  build: {
    module: folder,
    kubernetes: 'v1.36.3',
    name: 'cluster',
    coldBuildCost: '900 MB of modules, 3 GB of build cache',
  },
  cel: {
    module: folder,
    source: './cel',
    kubernetes: 'v1.36.3',
    name: 'cel',
    coldBuildCost: 'the same modules and cache as the cluster',
  },
  defaults: {
    module: folder,
    source: './defaults',
    kubernetes: 'v1.36.3',
    name: 'defaults',
    coldBuildCost: 'the same modules and cache as the cluster',
  },
  podsecurity: {
    module: folder,
    source: './podsecurity',
    kubernetes: 'v1.36.3',
    name: 'podsecurity',
    coldBuildCost: 'the same modules and cache as the cluster',
  },
  patch: {
    module: folder,
    source: './patch',
    kubernetes: 'v1.36.3',
    name: 'patch',
    coldBuildCost: 'the same modules and cache as the cluster',
  },
  manifest: {
    module: folder,
    source: './manifest',
    kubernetes: 'v1.36.3',
    name: 'manifest',
    coldBuildCost: 'the same modules and cache as the cluster',
  },
  // The oldest Kubernetes version that Gatehouse supports.
  old: {
    module: join(folder, 'old'),
    kubernetes: 'v1.31.0',
    name: 'oldserver',
    coldBuildCost: '2 GB of build cache',
  },
}

// Sets the version that /version and `kubectl version` report.
function linkFlags(kubernetes) {
  const [major, minor] = kubernetes.slice(1).split('.')
  const flags = Object.entries({
    gitVersion: kubernetes,
    gitMajor: major,
    gitMinor: minor,
    gitTreeState: 'clean',
    gitCommit: '0'.repeat(40),
    buildDate: '2026-01-01T00:00:00Z',
  }).map(([name, value]) => `-X ${versionPackage}.${name}=${value}`)
  return `-s -w ${flags.join(' ')}`
}

function goVersion(program) {
  const run = spawnSync(program, ['env', 'GOVERSION'], {
    encoding: 'utf8',
    cwd: folder,
    env: { ...process.env, GOTOOLCHAIN: 'local' },
  })
  const match = /^go(\d+)\.(\d+)\S*/m.exec(run.stdout ?? '')
  return match === null
    ? undefined
    : { program, text: match[0], major: Number(match[1]), minor: Number(match[2]) }
}

function findGo() {
  const root = process.env.GOROOT
  const candidates = ['go', ...(root ? [join(root, 'bin', 'go')] : []), '/usr/local/go/bin/go']
  const installed = candidates.map(goVersion).filter(version => version !== undefined)
  const supported = installed.find(
    ({ major, minor }) =>
      major > minGoVersion.major || (major === minGoVersion.major && minor >= minGoVersion.minor),
  )
  if (supported !== undefined) return supported
  const requirement = `Go ${minGoVersion.major}.${minGoVersion.minor} or later`
  console.error(
    installed.length === 0
      ? `The test cluster needs ${requirement} to be built, and there is no Go in PATH, GOROOT or /usr/local/go. Install it from https://go.dev/dl.`
      : `The test cluster needs ${requirement} to be built, and ${installed[0].program} is ${installed[0].text}.`,
  )
  process.exit(missingGoExitCode)
}

/** Returns the exit code, and the output if `stdout` is 'pipe'. */
function run(go, args, { cwd = folder, stdout = 'inherit' } = {}) {
  const env = {
    ...process.env,
    GOTOOLCHAIN: 'local',
    // Set in GOFLAGS so that build, vet and test share compiled packages. A VCS stamp would change the link,
    // and the linker would discard debug information anyway.
    GOFLAGS: `${process.env.GOFLAGS ?? ''} -trimpath -buildvcs=false -gcflags=all=-dwarf=false`.trim(),
  }
  const result = spawnSync(go.program, args, {
    cwd,
    stdio: ['inherit', stdout, 'inherit'],
    env,
    maxBuffer: 2 ** 28,
  })
  if (result.error) console.error(`${go.program} could not be run: ${result.error.message}`)
  return { status: result.status ?? 1, output: result.stdout }
}

/** Hashes all build inputs, for use as a cache key. */
function buildHash(go, { module, kubernetes }, withTests = false) {
  const hash = createHash('sha256').update([go.text, process.arch, linkFlags(kubernetes)].join())
  const sources = readdirSync(module, { recursive: true })
    .filter(file => /\.go$|go\.(mod|sum)$/.test(file) && !/^old[\\/]/.test(file))
    .filter(file => withTests || !file.endsWith('_test.go'))
    .sort()
  for (const file of sources) hash.update(file).update(readFileSync(join(module, file)))
  return hash.digest('hex').slice(0, 16)
}

/** Go caches packages but links every time, so linked programs are cached too, one version of each. */
function build(go, program) {
  const { module, source = '.', kubernetes, name, coldBuildCost } = program
  const cache = join(cacheFolder, name)
  const cached = join(cache, buildHash(go, program))
  const target = join(module, 'bin', process.platform === 'win32' ? `${name}.exe` : name)
  // Write to a temporary file and rename it, so a running server's binary is not overwritten.
  const temporary = `${target}.${process.pid}`
  mkdirSync(dirname(target), { recursive: true })
  if (existsSync(cached)) copyFileSync(cached, temporary)
  else {
    console.error(`Building ${target} with ${go.text}. The first build takes minutes (${coldBuildCost}) …`)
    const { status } = run(go, ['build', '-ldflags', linkFlags(kubernetes), '-o', temporary, source], {
      cwd: module,
    })
    if (status !== 0) return status
    rmSync(cache, { recursive: true, force: true })
    mkdirSync(cache, { recursive: true })
    copyFileSync(temporary, `${cached}.${process.pid}`)
    renameSync(`${cached}.${process.pid}`, cached)
  }
  renameSync(temporary, target)
  return 0
}

/** Go's own test cache misses in every new clone, because it includes the folder's path. */
function report(go, testArgs) {
  const cache = join(cacheFolder, 'reports')
  const saved = join(cache, buildHash(go, programs.build, true))
  if (existsSync(saved) && process.env.GATEHOUSE_SOAK !== '1') {
    process.stdout.write(`(cached)\n${readFileSync(saved, 'utf8')}`)
    return 0
  }
  const { status, output } = run(go, [...testArgs, '-json', './...'], { stdout: 'pipe' })
  process.stdout.write(output ?? '')
  if (status === 0) {
    rmSync(cache, { recursive: true, force: true })
    mkdirSync(cache, { recursive: true })
    writeFileSync(`${saved}.${process.pid}`, output)
    renameSync(`${saved}.${process.pid}`, saved)
  }
  return status
}

const [command = 'build', ...rest] = process.argv.slice(2)
const go = findGo()
const testArgs = ['test', '-ldflags', linkFlags(programs.build.kubernetes)]
if (command === 'test') {
  process.exitCode = run(go, [...testArgs, ...(rest.length > 0 ? rest : ['./...'])]).status
} else if (command === 'report') {
  process.exitCode = report(go, testArgs)
} else if (command === 'vet') {
  process.exitCode = run(go, ['vet', './...']).status
} else if (Object.hasOwn(programs, command)) {
  process.exitCode = build(go, programs[command])
} else {
  console.error(
    `unknown command ${command}: use build, cel, defaults, manifest, patch, podsecurity, old, test, report or vet`,
  )
  process.exitCode = 2
}
