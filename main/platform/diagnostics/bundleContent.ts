import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { availableParallelism, release, totalmem } from 'node:os'
import type {
  AppInfo,
  ConnectionStats,
  ContextEntry,
  ContextTimings,
  Discovery,
  KubeconfigFile,
  ProcessStats,
  SessionState,
} from '#shared/ipc/index.ts'
import { fieldsOf } from '#shared/kube/index.ts'
import { Anonymizer } from './anonymizer.ts'
import { selectBundleSettings } from './bundleSettings.ts'
import type { KnownSecrets } from './knownSecrets.ts'
import { redact, redactText } from './redact.ts'
import { withLegacyKeys } from './releasedJson.ts'

export interface BundleEntry {
  readonly name: string
  readonly description: string
  readonly text: string
}

/** `discovery` and `session` are null while the context is closed. */
export interface BundleContext {
  readonly entry: ContextEntry
  readonly session: SessionState | null
  readonly discovery: Discovery | null
  readonly connectionStats: ConnectionStats | null
}

export interface BundleSources {
  readonly info: AppInfo
  readonly settings: unknown
  readonly contexts: readonly BundleContext[]
  readonly files: readonly KubeconfigFile[]
  readonly timings: readonly ContextTimings[]
  readonly process: ProcessStats
  readonly secrets: KnownSecrets
}

/** Only the end of the log is included, up to this size. */
const maxLogBytes = 2_000_000

/** Builds a support bundle's files, without credentials, kubeconfig contents or cluster objects. */
export function buildBundleEntries(sources: BundleSources, hideNames: boolean): readonly BundleEntry[] {
  const anonymizer = hideNames ? createAnonymizer(sources) : null
  const toJson = (value: unknown): string =>
    `${JSON.stringify(anonymizer?.anonymizeJson(value) ?? value, null, 2)}\n`
  const { info } = sources
  const timings = sources.timings.map(context => anonymizeTimings(context, anonymizer))
  const contexts = withLegacyKeys(sources.contexts.map(summarizeContext))
  const files: readonly BundleEntry[] = [
    {
      name: 'versions.json',
      description: 'Versions of Gatehouse, its runtime and the operating system',
      text: toJson(collectVersions(info)),
    },
    {
      name: 'settings.json',
      description: 'Preferences, and the number of saved items',
      text: toJson(selectBundleSettings(sources.settings)),
    },
    {
      name: 'contexts.json',
      description: 'Contexts, connection states, API resource counts and kubeconfig paths',
      text: toJson(redact({ contexts, files: sources.files.map(summarizeFile) })),
    },
    {
      name: 'timings.json',
      description: 'Recent requests: method, path, status and duration, without headers or bodies',
      text: toJson(redact(withLegacyKeys(timings))),
    },
    {
      name: 'process.json',
      description: 'Memory usage and event loop delay',
      text: toJson(withLegacyKeys(sources.process)),
    },
    { name: 'log.jsonl', description: 'Recent log entries', text: readLog(info.logFile, anonymizer) },
  ]
  const entries = [buildReadme(files, hideNames, info), ...files]
  // A final pass over the serialized text catches secrets that field-level redaction missed.
  return entries.map(file => ({ ...file, text: sources.secrets.mask(redactText(file.text)) }))
}

function collectVersions(info: AppInfo): unknown {
  const { electron, chrome, v8, openssl } = process.versions
  return {
    gatehouse: info.version,
    host: info.host,
    platform: info.platform,
    system: release(),
    node: info.node,
    v8,
    openssl,
    ...(electron === undefined ? {} : { electron, chrome }),
    processors: availableParallelism(),
    memoryBytes: totalmem(),
    locale: Intl.DateTimeFormat().resolvedOptions().locale,
    at: new Date().toISOString(),
  }
}

function summarizeContext({ entry, session, discovery, connectionStats }: BundleContext): unknown {
  const { id, name, source, origin, cluster, server, user, signIn, namespace, isReadOnly, problem } = entry
  return {
    id,
    name,
    source,
    origin,
    cluster,
    server,
    user,
    // Report only the type, since an exec plugin's command can contain a personal path.
    signIn: signIn.type,
    namespace,
    isReadOnly,
    ...(problem === undefined ? {} : { problem: problem.kind }),
    session,
    figures: connectionStats, // The key is part of the bundle format.
    ...(discovery === null ? {} : { discovery: summarizeDiscovery(discovery) }),
  }
}

function summarizeDiscovery({ resources, failures, readAt }: Discovery): unknown {
  const kindCounts = new Map<string, number>()
  for (const { group, version } of resources) {
    // Custom API group names can identify products and companies.
    const key = !isCustomGroup(group) ? `${group === '' ? '' : `${group} `}${version}` : 'custom API groups'
    kindCounts.set(key, (kindCounts.get(key) ?? 0) + 1)
  }
  return {
    readAt,
    kinds: resources.length,
    byGroup: [...kindCounts].map(([group, count]) => `${group}: ${count}`),
    failures: failures.map(({ error }) => ({ kind: error.kind, status: error.status })),
  }
}

function isCustomGroup(group: string): boolean {
  return group.includes('.') && !group.endsWith('.k8s.io')
}

/** Reports only the kind of a problem, since its message may quote the kubeconfig. */
function summarizeFile({ path, from, contexts, problem }: KubeconfigFile): unknown {
  return { path, from, contexts, ...(problem === undefined ? {} : { problem: problem.kind }) }
}

function anonymizeTimings(timings: ContextTimings, anonymizer: Anonymizer | null): ContextTimings {
  if (anonymizer === null) return timings
  const anonymize = (request: ContextTimings['requests'][number]) => ({
    ...request,
    path: anonymizer.anonymizePath(request.path),
  })
  return { ...timings, requests: timings.requests.map(anonymize), streams: timings.streams.map(anonymize) }
}

/** Reads the rotated and current logs, oldest first. Non-JSON lines are replaced with a placeholder. */
function readLog(file: string, anonymizer: Anonymizer | null): string {
  const combined = [`${file}.1`, file].map(name => readTail(name, maxLogBytes)).join('')
  const text = combined.slice(-maxLogBytes)
  const lines = text.slice(combined.length > maxLogBytes ? text.indexOf('\n') + 1 : 0).split('\n')
  return lines
    .filter(line => line !== '')
    .map(line => `${sanitizeLine(line, anonymizer)}\n`)
    .join('')
}

function sanitizeLine(line: string, anonymizer: Anonymizer | null): string {
  try {
    const { level, time, ...rest } = JSON.parse(line) as Readonly<Record<string, unknown>>
    const redacted = redact(rest)
    return JSON.stringify({ level, time, ...((anonymizer?.anonymizeJson(redacted) ?? redacted) as object) })
  } catch {
    return JSON.stringify({ msg: '[omitted a line that is not JSON]' })
  }
}

function readTail(file: string, bytes: number): string {
  let handle: number
  try {
    handle = openSync(file, 'r')
  } catch {
    return '' // The log file is missing or cannot be opened.
  }
  try {
    const { size } = fstatSync(handle)
    const buffer = Buffer.alloc(Math.min(size, bytes))
    readSync(handle, buffer, 0, buffer.length, size - buffer.length)
    return buffer.toString('utf8')
  } finally {
    closeSync(handle)
  }
}

function createAnonymizer({ contexts, files, settings }: BundleSources): Anonymizer {
  const anonymizer = new Anonymizer()
  for (const { entry, session, discovery } of contexts) {
    if (entry.origin === 'sample') continue
    for (const { group } of discovery?.resources ?? [])
      if (isCustomGroup(group)) anonymizer.add('group', group)
    anonymizer.add('file', entry.source)
    anonymizer.add('context', entry.name)
    anonymizer.add('cluster', entry.cluster)
    anonymizer.add('user', entry.user)
    anonymizer.add('server', entry.server)
    anonymizer.add('server', URL.parse(entry.server)?.hostname ?? '')
    anonymizer.add('namespace', entry.namespace)
    anonymizer.add('user', session?.userName ?? '')
  }
  for (const { path } of files) anonymizer.add('file', path)
  addSettingNames(anonymizer, settings)
  return anonymizer
}

/** Registers the paths, aliases, patterns and namespaces in the settings for anonymization. */
function addSettingNames(anonymizer: Anonymizer, settings: unknown): void {
  const { kubeconfigPaths, contextAliases, ...others } = fieldsOf(settings)
  const { protectedContexts: readOnlyPatterns, confirmTyping: confirmationPatterns } = others
  const { namespaces, usedNamespaces: recentNamespaces, defaultNamespaces } = others
  for (const path of collectStrings(kubeconfigPaths)) anonymizer.add('file', path)
  for (const alias of collectStrings(contextAliases)) anonymizer.add('context', alias)
  for (const pattern of collectStrings([readOnlyPatterns, confirmationPatterns]))
    anonymizer.add('context', pattern)
  for (const name of collectStrings([namespaces, recentNamespaces, defaultNamespaces]))
    anonymizer.add('namespace', name)
}

function collectStrings(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(collectStrings) : []
}

function buildReadme(files: readonly BundleEntry[], hideNames: boolean, info: AppInfo): BundleEntry {
  const namesNote = hideNames
    ? 'Names of contexts, clusters, users, servers, files, namespaces and objects are replaced with placeholders. The same name always has the same placeholder.'
    : 'This bundle includes the real names of contexts, clusters, users, servers, files, namespaces and objects.'
  const lines = [
    `Gatehouse ${info.version} support bundle`,
    '',
    'This bundle was created on your computer. Gatehouse does not upload it.',
    'This bundle contains no credentials, kubeconfig contents or cluster objects.',
    namesNote,
    '',
    ...files.map(({ name, description }) => `${name}: ${description}.`),
    '',
  ]
  return { name: 'README.txt', description: 'Description of this bundle', text: lines.join('\n') }
}
