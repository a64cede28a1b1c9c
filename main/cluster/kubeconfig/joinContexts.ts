import path from 'node:path'
import type { Steps } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { at, isMapping } from '#shared/kube/index.ts'
import { type Cluster, readCluster } from './cluster.ts'
import type { KubeconfigSource } from './files.ts'
import { formatContextId } from './id.ts'
import { scalarText } from './scalars.ts'
import type { NamedEntry, ParsedKubeconfig, ResolvedContext } from './types.ts'
import { anonymousUser, readUser, type User, withoutCredentials } from './user.ts'

export interface LoadedFile {
  readonly path: string
  readonly from: KubeconfigSource
  readonly parsed: ParsedKubeconfig
}

/** A context joined with its cluster and user, which can come from other files. */
export interface JoinedContext
  extends Pick<ResolvedContext, 'id' | 'name' | 'namespace' | 'clusterLabel' | 'userLabel'> {
  readonly file: LoadedFile
  readonly clusterName: string
  readonly userName: string
  readonly cluster: Cluster | null
  readonly user: User
  readonly externalRefs: readonly string[]
  /** True if the credentials and the server come from different files. */
  readonly mixesFiles: boolean
  readonly problem?: AppErrorBody
}

/** An entry and its file. `duplicateLines` locates conflicting entries with the same name. */
interface EntryMatch {
  readonly entry: NamedEntry
  readonly file: LoadedFile
  readonly duplicateLines: readonly number[]
}

/**
 * Joins each context with its cluster and user. Names in one file never shadow those in another. A file in
 * KUBECONFIG falls back to the other KUBECONFIG files only for entries that it does not define.
 */
export function* joinContexts(files: readonly LoadedFile[]): Steps<readonly JoinedContext[]> {
  const envFiles = files.filter(file => file.from === 'KUBECONFIG')
  const joined: JoinedContext[] = []
  for (const file of files) {
    const others = file.from === 'KUBECONFIG' ? envFiles.filter(other => other !== file) : []
    const indexes = [file, ...others].map(source => ({
      file: source,
      clusters: Map.groupBy(source.parsed.clusters, ({ name }) => name),
      users: Map.groupBy(source.parsed.users, ({ name }) => name),
    }))
    const countByName = new Map<string, number>()
    for (const context of file.parsed.contexts) {
      const occurrence = countByName.get(context.name) ?? 0
      countByName.set(context.name, occurrence + 1)
      joined.push(joinContext(context, occurrence, file, indexes))
      yield
    }
  }
  return joined
}

type EntriesByName = ReadonlyMap<string, readonly NamedEntry[]>
type FileIndexes = readonly {
  readonly file: LoadedFile
  readonly clusters: EntriesByName
  readonly users: EntriesByName
}[]

function findEntry(indexes: FileIndexes, list: 'clusters' | 'users', name: string): EntryMatch | null {
  for (const candidate of indexes) {
    const [entry, ...duplicates] = candidate[list].get(name) ?? []
    if (entry === undefined) continue
    const isSame = duplicates.every(other => JSON.stringify(other.fields) === JSON.stringify(entry.fields))
    const duplicateLines = isSame ? [] : [entry.line, ...duplicates.map(other => other.line)]
    return { entry, file: candidate.file, duplicateLines }
  }
  return null
}

function joinContext(
  context: NamedEntry,
  occurrence: number,
  file: LoadedFile,
  indexes: FileIndexes,
): JoinedContext {
  const clusterName = scalarText(at(context.fields, 'cluster'))
  const userName = scalarText(at(context.fields, 'user'))
  const clusterMatch = findEntry(indexes, 'clusters', clusterName)
  const userMatch = userName === '' ? null : findEntry(indexes, 'users', userName)
  const cluster = clusterMatch && readCluster(clusterMatch.entry.fields, path.dirname(clusterMatch.file.path))
  const isPlainHttp = cluster?.server.startsWith('http:') === true
  const rawUser = userMatch ? readUser(userMatch.entry, userMatch.file.path) : anonymousUser
  const user = isPlainHttp ? withoutCredentials(rawUser) : rawUser
  const formatLabel = (kind: string, name: string, match: EntryMatch | null) =>
    `${kind} "${name}" in ${(match?.file ?? file).path}`
  const clusterLabel = formatLabel('cluster', clusterName, clusterMatch)
  const userLabel = formatLabel('user', userName, userMatch)
  const externalRefs = [
    describeExternalRef('cluster', clusterName, clusterMatch, file),
    describeExternalRef('user', userName, userMatch, file),
  ].filter(note => note !== '')
  const hasCredentials = user.authentication.type !== 'none' || user.clientCertificate !== undefined
  const message =
    validateContext(context, occurrence, file) ||
    validateEntry('cluster', clusterName, clusterMatch, clusterLabel, cluster?.error ?? '', file) ||
    (userName === '' || (isPlainHttp && userMatch === null)
      ? ''
      : validateEntry('user', userName, userMatch, userLabel, user.error, file))
  return {
    id: formatContextId(file.path, context.name, occurrence),
    name: context.name,
    file,
    clusterName,
    userName,
    namespace: scalarText(at(context.fields, 'namespace')),
    cluster,
    user,
    clusterLabel,
    userLabel,
    externalRefs,
    mixesFiles: hasCredentials && userMatch?.file !== clusterMatch?.file && clusterMatch !== null,
    ...(message === '' ? {} : { problem: { kind: 'badConfig', message } }),
  }
}

function describeExternalRef(kind: string, name: string, match: EntryMatch | null, file: LoadedFile): string {
  return match === null || match.file === file ? '' : `${kind} "${name}" comes from ${match.file.path}`
}

function validateContext(context: NamedEntry, occurrence: number, file: LoadedFile): string {
  const location = `${file.path}${context.line > 0 ? `, line ${context.line}` : ''}`
  if (context.name === '') return `A context in ${location} has no name.`
  if (!isMapping(context.fields)) return `Context "${context.name}" in ${location} is empty.`
  if (occurrence > 0) return `Context "${context.name}" is defined more than once in ${location}.`
  return ''
}

function validateEntry(
  kind: 'cluster' | 'user',
  name: string,
  match: EntryMatch | null,
  label: string,
  error: string,
  file: LoadedFile,
): string {
  if (name === '') return `The context does not specify a ${kind}.`
  if (match === null) {
    const searchedFiles =
      file.from === 'KUBECONFIG' ? `${file.path} or the other files in KUBECONFIG` : file.path
    return `The context references ${kind} "${name}", which is not defined in ${searchedFiles}.`
  }
  if (match.duplicateLines.length > 0) {
    const lines = match.duplicateLines.filter(line => line > 0).join(', ')
    return `The ${kind} "${name}" is defined more than once in ${match.file.path}${lines && ` (lines ${lines})`}, with different content.`
  }
  return error === '' ? '' : `The ${label} ${error}.`
}
