import { compare, printYaml, withoutServerFields } from '#shared/diff/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Draft, DraftSummary } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { WatchedObject } from '../types.ts'
import type { DraftMetadata } from './storage.ts'

export interface OpenDraft {
  metadata: DraftMetadata
  text: string
  version: number
  /** The latest version that is on disk. */
  savedVersion: number
  changedAt: number
  isOnDisk: boolean // False if the draft may contain a Secret, and so is kept only in memory.
  /** Whether the text and metadata files both exist, so that only the changed one needs writing. */
  hasFiles: boolean
  /** The live object, while the draft is being observed. */
  liveWatch: WatchedObject | null
  /** The object that a pending rebase merged with, until the rebase is committed. */
  pendingBase: KubeObject | null
}

/** Prints the object without status and server-managed fields. */
export function toEditableYaml(object: KubeObject): string {
  return printYaml(withoutServerFields(object))
}

export function fileNameOf({ source, title }: DraftMetadata): string {
  return source?.name ?? `${title.replaceAll(/[^\w.]+/g, '-').slice(0, 200)}.yaml`
}

export function toDraftSummary({ metadata, changedAt, isOnDisk }: OpenDraft): DraftSummary {
  const { id, context, ref, kind, title, state, outcome } = metadata
  const summary = { id, context, ref, kind, title, changedAt, state, isOnDisk }
  return outcome === undefined ? summary : { ...summary, outcome }
}

export function toDraft(draft: OpenDraft, isSending: boolean): Draft {
  const { text, version, metadata, liveWatch } = draft
  const { liveState, liveError } = getLiveState(draft)
  const live = liveWatch === null || liveWatch.phase === 'deleted' ? null : liveWatch.object
  return {
    ...toDraftSummary(draft),
    text,
    version,
    originalText: metadata.originalText === text ? null : metadata.originalText,
    liveState,
    isSending,
    choices: metadata.choices ?? null,
    file: fileNameOf(metadata),
    liveVersion: live?.metadata.resourceVersion ?? '',
    ...(liveError === undefined ? {} : { liveError }),
  }
}

function getLiveState({ metadata, liveWatch }: OpenDraft): {
  readonly liveState: Draft['liveState']
  readonly liveError?: AppErrorBody | undefined
} {
  if (metadata.ref === null) return { liveState: 'new' }
  if (liveWatch === null || liveWatch.phase === 'loading') return { liveState: 'loading' }
  const { phase, object, error } = liveWatch
  if (phase === 'deleted' || (object === null && error?.kind === 'gone'))
    return { liveState: metadata.base === null ? 'new' : 'gone' }
  if (object === null) return { liveState: 'failed', liveError: error }
  return { liveState: hasSameEditableFields(metadata.base, object) ? 'same' : 'changed', liveError: error }
}

function hasSameEditableFields(base: KubeObject | null, live: KubeObject): boolean {
  if (base === null) return false
  if (base.metadata.resourceVersion === live.metadata.resourceVersion) return true
  if (base.metadata.uid !== live.metadata.uid) return false
  return compare(withoutServerFields(base), withoutServerFields(live)).type === 'same'
}
