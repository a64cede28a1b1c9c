// Generates the table of removed Kubernetes APIs from the Go types of each release.
// Usage: node build/generate-removals.mjs NEWEST_MINOR (requires the Go version of that release)
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'

/** The first release with lifecycle declarations. */
const oldestMinor = 19
const apiFolders = { api: '.', 'apiextensions-apiserver': 'pkg/apis', 'kube-aggregator': 'pkg/apis' }
const output = new URL('../shared/apiserver/lifecycle/removals.gen.json', import.meta.url)

function downloadModule(name, minor) {
  const args = ['mod', 'download', '-json', `k8s.io/${name}@v0.${minor}.0`]
  return JSON.parse(execFileSync('go', args, { cwd: tmpdir(), encoding: 'utf8' })).Dir
}

const readSources = (folder, pattern) =>
  readdirSync(folder)
    .filter(name => pattern.test(name))
    .map(name => readFileSync(join(folder, name), 'utf8'))
    .join('\n')

/** The resource kinds of one API version. Lists, subresources and webhook payloads have no client. */
function readKinds(folder) {
  const group = /GroupName = "(.*)"/.exec(readSources(folder, /^register\.go$/))[1]
  const lifecycle = readSources(folder, /lifecycle\.go$/)
  const types = readSources(folder, /types.*\.go$/).matchAll(/^\/\/ \+genclient$(.*?)^type (\w+) struct/gms)
  return [...types]
    .filter(([, tags]) => !tags.includes('+genclient:noVerbs'))
    .map(([, , kind]) => {
      const returned = method =>
        new RegExp(`\\*${kind}\\) APILifecycle${method}\\(.*\\s+return (.*)`).exec(lifecycle)?.[1] ?? ''
      const [, successorGroup = group, successorVersion] =
        /Group: "(.*?)", Version: "(.*?)"/.exec(returned('Replacement')) ?? []
      const removedIn = Number(/^1, (\d+)/.exec(returned('Removed'))?.[1] ?? Number.POSITIVE_INFINITY)
      return { group, version: basename(folder), kind, removedIn, successorGroup, successorVersion }
    })
}

const readRelease = minor =>
  Object.entries(apiFolders).flatMap(([name, apiFolder]) => {
    const root = join(downloadModule(name, minor), apiFolder)
    return readdirSync(root, { recursive: true })
      .map(path => join(root, path))
      .filter(path => /^v\d\w*$/.test(basename(path)) && dirname(dirname(path)) === root)
      .filter(path => existsSync(join(path, 'register.go')))
      .flatMap(readKinds)
  })

/** The newest declaration wins. A kind is removed at the latest in the first release without its type. */
function mergeReleases(newestMinor) {
  const kinds = new Map()
  for (let minor = oldestMinor; minor <= newestMinor; minor++)
    for (const entry of readRelease(minor)) {
      const removedIn = minor < newestMinor ? Math.min(entry.removedIn, minor + 1) : entry.removedIn
      kinds.set(`${entry.group}/${entry.version}/${entry.kind}`, { ...entry, removedIn })
    }
  return [...kinds.keys()].sort().map(key => kinds.get(key))
}

/** Declared replacements can be missing or removed themselves, so this falls back to a remaining version. */
function findReplacement(entry, kinds, newestMinor) {
  const candidates = kinds
    .filter(({ group, kind }) => kind === entry.kind && group === entry.successorGroup)
    .filter(({ removedIn }) => removedIn > Math.max(entry.removedIn, newestMinor))
    .filter(({ version, removedIn }) => !version.includes('alpha') || Number.isFinite(removedIn))
  const replacement =
    candidates.findLast(({ version }) => /^v\d+$/.test(version)) ??
    candidates.find(({ version }) => version === entry.successorVersion) ??
    candidates.at(-1)
  return replacement ? [replacement.group, replacement.version].filter(Boolean).join('/') : ''
}

function toResource(kind) {
  const name = kind.toLowerCase()
  if (/(ss|us)$/.test(name)) return `${name}es`
  return name.endsWith('s') ? name : `${name.replace(/(?<![aeiou])y$/, 'ie')}s`
}

const minor = Number(process.argv[2])
if (!Number.isInteger(minor) || minor < oldestMinor)
  throw new Error('Pass the minor version of the newest Kubernetes release, such as 37.')
const kinds = mergeReleases(minor)
const rows = kinds
  .filter(({ removedIn }) => Number.isFinite(removedIn))
  .map(entry => {
    const { group, version, kind, removedIn } = entry
    const replacement = findReplacement(entry, kinds, minor)
    return { group, version, kind, resource: toResource(kind), removedIn, replacement }
  })
writeFileSync(output, `${JSON.stringify({ minor, removals: rows })}\n`)
