import { compare, printYaml, withoutServerFields } from '#shared/diff/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Draft, DraftSummary } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { FollowedObject } from '../types.ts'
import type { DraftHead } from './disk.ts'

export interface OpenDraft {
  head: DraftHead
  text: string
  version: number
  /** The latest version that is on disk. */
  savedVersion: number
  changedAt: number
  isOnDisk: boolean
  /** Both files exist, so only the changed one needs to be written. */
  isStored: boolean
  /** The live object, while the draft is being observed. */
  followed: FollowedObject | null
  /** The object that a pending rebase merged with, until the rebase is committed. */
  told: KubeObject | null
}

/** Prints the object without status and server-managed fields. */
export function textOf(object: KubeObject): string {
  return printYaml(withoutServerFields(object))
}

export function fileNameOf({ source, title }: DraftHead): string {
  return source?.name ?? `${title.replaceAll(/[^\w.]+/g, '-').slice(0, 200)}.yaml`
}

export function summaryOf({ head, changedAt, isOnDisk }: OpenDraft): DraftSummary {
  const { id, context, ref, kind, title, state, outcome } = head
  return {
    id,
    context,
    ref,
    kind,
    title,
    changedAt,
    state,
    isOnDisk,
    ...(outcome === undefined ? {} : { outcome }),
  }
}

export function draftOf(draft: OpenDraft, isSending: boolean): Draft {
  const { text, version, head, followed } = draft
  const { liveState, liveError } = liveStateOf(draft)
  const live = followed === null || followed.phase === 'deleted' ? null : followed.object
  return {
    ...summaryOf(draft),
    ...{ text, version, opened: head.opened === text ? null : head.opened, liveState, isSending },
    choices: head.choices ?? null,
    file: fileNameOf(head),
    liveVersion: live?.metadata.resourceVersion ?? '',
    ...(liveError === undefined ? {} : { liveError }),
  }
}

function liveStateOf({ head, followed }: OpenDraft): {
  readonly liveState: Draft['liveState']
  readonly liveError?: AppErrorBody
} {
  if (head.ref === null) return { liveState: 'new' }
  if (followed === null || followed.phase === 'loading') return { liveState: 'loading' }
  if (followed.phase === 'deleted') return { liveState: head.base === null ? 'new' : 'gone' }
  const { object, error } = followed
  if (object === null) {
    if (error?.kind === 'gone') return { liveState: head.base === null ? 'new' : 'gone' }
    return { liveState: 'failed', ...(error === undefined ? {} : { liveError: error }) }
  }
  return {
    liveState: isSameEdited(head.base, object) ? 'same' : 'changed',
    ...(error === undefined ? {} : { liveError: error }),
  }
}

function isSameEdited(base: KubeObject | null, live: KubeObject): boolean {
  if (base === null) return false
  if (base.metadata.resourceVersion === live.metadata.resourceVersion) return true
  if (base.metadata.uid !== live.metadata.uid) return false
  return compare(withoutServerFields(base), withoutServerFields(live)).type === 'same'
}
