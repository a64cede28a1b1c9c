/**
 * Compares what was read from the cluster with the index. The index holds both the changes and the state that
 * they lead to, so instances share it without locks: a change whose update is overwritten is found again.
 */

import { createdAt, findCreation, readWrites } from '#shared/changes/index.ts'
import type { TimeSpan } from '#shared/ipc/index.ts'
import { apiVersionOf, identityOf, type ResourceInfo, tryParseJsonExact } from '#shared/kube/index.ts'
import { notSavedText } from '#shared/secrets/index.ts'
import { describeDifferences, fingerprintOf, toStoredText } from './content.ts'
import {
  type Entry,
  type Index,
  maxAgeMs,
  type RecordedChange,
  readIndex,
  readVersion,
  saveVersion,
  writeIndex,
} from './files.ts'
import { mapPage, type Page } from './objects.ts'

export interface SavedObject {
  readonly key: string
  /** `writes` has the time and manager of each `managedFields` entry, oldest first. */
  readonly entry: Omit<Entry, 'readAt'>
  readonly creation: { readonly time: number; readonly manager: string }
}

export interface KindUpdate {
  readonly kindKey: string
  /** The objects that were requested, or null for all. Those that are not in `objects` do not exist. */
  readonly keys: readonly string[] | null
  readonly objects: readonly SavedObject[]
  readonly readAt: number
}

export interface Commit {
  readonly now: number
  readonly updates: readonly KindUpdate[]
  /** The time of watching so far, or null after a gap. */
  readonly span: TimeSpan | null
  readonly watchedKinds: readonly string[]
}

const maxChanges = 5000

export function savePage(folder: string, body: Uint8Array, info: ResourceInfo): Page<SavedObject> {
  return mapPage(body, object => {
    const { namespace, name, uid } = identityOf(object)
    const content = saveVersion(
      folder,
      toStoredText({ ...object, apiVersion: apiVersionOf(info), kind: info.kind }),
    )
    const all = readWrites(object)
    const writes = all.map(({ time, manager }) => `${time} ${manager}`)
    const entry = { uid, fingerprint: fingerprintOf(object), content, writes }
    const creation = { time: createdAt(object), manager: findCreation(object, all)?.manager ?? '' }
    return [{ key: `${namespace}/${name}`, entry, creation }]
  })
}

/** For each kind in the index, the keys whose fingerprints differ from the current ones. */
export function findOutdated(
  folder: string,
  kinds: ReadonlyMap<string, ReadonlyMap<string, string>>,
): ReadonlyMap<string, readonly string[]> {
  const outdated = Object.entries(readIndex(folder).kinds).map(([kindKey, { objects }]) => {
    const current = kinds.get(kindKey)
    const keys = new Set([...(current?.keys() ?? []), ...Object.keys(objects)])
    return [kindKey, [...keys].filter(key => current?.get(key) !== objects[key]?.fingerprint)] as const
  })
  return new Map(outdated)
}

/** Returns false if a watched kind is not in the index, because the recording was cleared. */
export function commit(folder: string, changes: Commit, maxBytes = 100e6): boolean {
  const { now, span, watchedKinds } = changes
  const index = readIndex(folder)
  const isIntact = watchedKinds.every(key => key in index.kinds)
  for (const update of changes.updates) applyUpdate(folder, index, update, changes)
  if (span !== null && isIntact) {
    index.watched = [...index.watched.filter(({ from }) => from !== span.from), span]
    for (const kind of watchedKinds.flatMap(key => index.kinds[key] ?? [])) kind.checkedAt = span.to
  }
  // The time up to the last dropped change becomes a gap.
  const expiredCount = index.changes.findLastIndex(({ foundAt }) => foundAt < now - maxAgeMs) + 1
  const dropped = index.changes.splice(0, Math.max(expiredCount, index.changes.length - maxChanges))
  const oldest = Math.max(now - maxAgeMs, dropped.at(-1)?.foundAt ?? 0)
  index.watched = index.watched.flatMap(({ from, to }) =>
    to > oldest ? { from: Math.max(from, oldest), to } : [],
  )
  const current = Object.values(index.kinds).flatMap(kind =>
    Object.values(kind.objects).map(entry => entry.content),
  )
  const earlier = index.changes.toReversed().flatMap(({ versions }) => versions)
  writeIndex(folder, index, new Set([...current, ...earlier]), maxBytes)
  return isIntact
}

function applyUpdate(folder: string, index: Index, update: KindUpdate, changes: Commit): void {
  const { kindKey, keys, readAt } = update
  const stored = index.kinds[kindKey]
  // Another instance has read the cluster since. A time in the future means that the clock was set back.
  const isLater = (time = 0): boolean => time > readAt && time <= changes.now
  if (stored === undefined && keys !== null) return
  const [group = '', kind = ''] = kindKey.split('/')
  const { objects = {} } = stored ?? {}
  const current = new Map(update.objects.map(object => [object.key, object]))
  const laterKeys = index.changes.flatMap(change =>
    change.kind === kind && isLater(change.foundAt) ? change.key : [],
  )
  const wasWatched = changes.span !== null && changes.watchedKinds.includes(kindKey)
  for (const key of keys ?? new Set([...Object.keys(objects), ...current.keys()])) {
    const [before, after] = [objects[key], current.get(key)]
    if (isLater(before?.readAt) || laterKeys.includes(key)) continue
    if (after === undefined) delete objects[key]
    else objects[key] = { ...after.entry, readAt }
    // The first list of a kind has nothing to be compared with.
    for (const change of stored ? compareVersions(folder, before, after) : []) {
      // An object that was replaced is deleted before its successor is created.
      const latest = (change.type === 'deleted' && after?.creation.time) || readAt
      const earliest = change.time || wasWatched ? undefined : Math.min(stored?.checkedAt ?? 0, latest)
      index.changes.push({
        ...change,
        time: change.time || latest,
        earliest,
        foundAt: readAt,
        group,
        kind,
        key,
      })
    }
  }
  index.kinds[kindKey] = { objects, checkedAt: readAt }
}

type Difference = Pick<RecordedChange, 'type' | 'time' | 'manager' | 'summary' | 'versions'>

/** `time` is 0 if the object does not say when the change was made. */
function compareVersions(folder: string, before?: Entry, after?: SavedObject): readonly Difference[] {
  const versions = [before?.content ?? '', after?.entry.content ?? '']
  if (before !== undefined && after?.entry.uid === before.uid) {
    // With the same fingerprint, the content differs only by API version or by the defaults of a new release.
    if (after.entry.fingerprint === before.fingerprint) return []
    const isSameText = versions[0] === versions[1]
    // Equal versions can still differ in the data that is not saved.
    if (isSameText && !readVersion(folder, before.content)?.includes(notSavedText)) return []
    // A write that only removes fields adds no entry.
    const writes = after.entry.writes.filter(write => !before.writes.includes(write))
    const [time, ...words] = writes.at(-1)?.split(' ') ?? []
    // After several writes, it is unknown which of them made each change. Each one has a row of its own.
    const manager = writes.length === 1 ? words.join(' ') : ''
    const [old, current] = versions.map(id => tryParseJsonExact(readVersion(folder, id) ?? ''))
    const summary = old && current && !isSameText ? describeDifferences(old, current) : 'Updated'
    return summary ? [{ type: 'updated', time: Number(time ?? 0), manager, summary, versions }] : []
  }
  const changes: Difference[] = []
  if (before)
    changes.push({
      type: 'deleted',
      time: 0,
      manager: '',
      summary: 'Deleted',
      versions: versions.with(1, ''),
    })
  if (after)
    changes.push({ type: 'created', ...after.creation, summary: 'Created', versions: versions.with(0, '') })
  return changes
}
