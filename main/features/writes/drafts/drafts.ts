import { randomUUID } from 'node:crypto'
import { Observable } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Draft, DraftSummary } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, refKey, withoutManagedFields } from '#shared/kube/index.ts'
import { readLive } from '../plan/ask.ts'
import { nameOf } from '../plan/place.ts'
import type { WritesSources } from '../types.ts'
import { DraftDisk, type DraftHead, type PendingRequest } from './disk.ts'
import { draftOf, type OpenDraft, summaryOf, textOf } from './draft.ts'
import { signsOfSecrets } from './secret.ts'

interface Opening extends Pick<DraftHead, 'source' | 'choices'> {
  readonly context: ContextId
  readonly ref: ObjectRef | null
  readonly text?: string | undefined
  readonly title?: string | undefined
}

const mostDrafts = 500

/** Texts that are not written yet: on disk, but those of Secrets, which end with the program. */
export class Drafts {
  readonly summaries = new Observable<readonly DraftSummary[]>([])
  readonly #sources: WritesSources
  readonly #disk: DraftDisk
  readonly #drafts = new Map<string, OpenDraft>()
  readonly #listeners = new Map<string, Set<() => void>>()
  /** What is being written of each draft: one thing after the other. */
  readonly #writing = new Map<string, Promise<unknown>>()
  readonly #sending = new Set<string>()
  readonly #opening = new Map<string, Promise<{ readonly id: string }>>()
  readonly #ready: Promise<void>

  constructor(sources: WritesSources, folder: string) {
    this.#sources = sources
    this.#disk = new DraftDisk(folder)
    this.#ready = this.#restore().catch(error => sources.onBug(error))
  }

  /** Resolves once what an earlier run left was read. */
  get ready(): Promise<void> {
    return this.#ready
  }

  /** @throws AppError where the object cannot be read */
  async open(asked: Opening, signal: AbortSignal): Promise<{ readonly id: string }> {
    await this.#ready
    const { context, ref } = asked
    const key = ref === null ? randomUUID() : `${context}\n${refKey(ref)}`
    const there = ref === null ? undefined : this.#of(context, ref)
    if (there !== undefined) return { id: there.head.id }
    // Opened twice at once it is one draft.
    const opening =
      this.#opening.get(key) ?? this.#make(asked, signal).finally(() => this.#opening.delete(key))
    this.#opening.set(key, opening)
    return opening
  }

  /** @throws AppError `gone` */
  find(id: string): OpenDraft {
    const draft = this.#drafts.get(id)
    if (draft !== undefined) return draft
    throw new AppError({
      kind: 'gone',
      reason: 'NoDraft',
      message: 'This draft was applied or discarded.',
    })
  }

  /** Resolves when the text is on disk, or in memory where it may not be. @throws AppError where the disk refuses */
  async save(id: string, text: string): Promise<{ readonly version: number }> {
    await this.#ready
    const draft = this.find(id)
    draft.text = text
    // Whoever goes on writing has read what became of it.
    const isTold = draft.head.state === 'sent' || draft.head.outcome !== undefined
    if (isTold && !this.isBusy(id)) await this.change(id, { state: 'open', pending: [] })
    draft.version++
    draft.changedAt = this.#sources.clock.now()
    const { version } = draft
    // Who types has the text, which may be megabytes: only a second window needs it.
    if ((this.#listeners.get(id)?.size ?? 0) > 1) this.#tell(id)
    else this.#tellAll()
    await this.#keep(draft, async () => {
      // An earlier save took this text with it.
      if (draft.savedVersion >= version) return
      const latest = draft.version
      await this.#disk.saveText(id, draft.text)
      draft.savedVersion = latest
    })
    return { version }
  }

  async discard(id: string): Promise<void> {
    await this.#ready
    await this.#discard(id)
  }

  /** Discards every draft but those being written, and deletes what else is in their folder. @throws where the disk refuses */
  async clear(): Promise<void> {
    await this.#ready
    const known = new Set(this.#drafts.keys())
    const unwritten = [...known].filter(id => !this.isBusy(id))
    await Promise.allSettled(unwritten.map(id => this.#discard(id)))
    // Another process of ours may be writing what it sent.
    const others = (await this.#disk.readAll()).filter(({ id, state }) => state === 'sent' && !known.has(id))
    const theirs = new Set(others.map(({ id }) => id))
    // What could not be deleted above is tried again, and its reason told.
    await this.#disk.removeAll(id => this.#drafts.has(id) || theirs.has(id))
  }

  async #discard(id: string): Promise<void> {
    if (!this.#drafts.delete(id)) return
    this.#sending.delete(id)
    this.#tell(id)
    await this.#after(id, () => this.#disk.remove(id))
    this.#writing.delete(id)
  }

  /** Changes what is kept beside the text. */
  async change(id: string, change: Partial<DraftHead>): Promise<void> {
    if (change.state === 'open') this.#sending.delete(id)
    const draft = this.find(id)
    const { outcome: _outcome, ...head } = { ...draft.head, ...change }
    draft.head = change.outcome === undefined ? head : { ...head, outcome: change.outcome }
    this.#tell(id)
    await this.#keep(draft, () => this.#disk.saveHead(draft.head))
  }

  /** Sent by this run of the program, so that its run tells what comes of it. */
  isBusy(id: string): boolean {
    return this.#sending.has(id)
  }

  /** Nobody knows yet what became of it: the object tells, as soon as it can be read. */
  leaveSent(id: string): void {
    this.#sending.delete(id)
    this.#tell(id)
  }

  /** Written down before anything leaves, so that an end of the program in between is known of. */
  async markSent(id: string, pending: readonly PendingRequest[]): Promise<void> {
    this.#sending.add(id)
    // A disk that refuses is one more reason to get the text into the cluster.
    await this.change(id, { state: 'sent', pending }).catch(() => null)
  }

  /** The latest state, and a word whenever there is a newer one. */
  observe(id: string, listener: () => void): { take(): Draft; close(): void } {
    const draft = this.find(id)
    const listeners = this.#listeners.get(id) ?? new Set()
    this.#listeners.set(id, listeners.add(listener))
    const { ref, context } = draft.head
    const followed =
      ref === null
        ? null
        : this.#sources.follow(context, ref, () => {
            draft.followed = followed?.state() ?? null
            listener()
          })
    return {
      take: () => draftOf(this.find(id), this.isBusy(id)),
      close: () => {
        followed?.close()
        listeners.delete(listener)
        if (listeners.size === 0) this.#listeners.delete(id)
      },
    }
  }

  /** Resolves when all that was saved is on disk. */
  async close(): Promise<void> {
    await this.#ready
    await Promise.allSettled(this.#writing.values())
  }

  #of(context: ContextId, ref: ObjectRef): OpenDraft | undefined {
    const key = refKey(ref)
    return [...this.#drafts.values()].find(
      ({ head }) => head.context === context && head.ref !== null && refKey(head.ref) === key,
    )
  }

  async #make(
    { context, ref, text, title, source, choices }: Opening,
    signal: AbortSignal,
  ): Promise<{ readonly id: string }> {
    if (this.#drafts.size >= mostDrafts)
      throw new AppError({
        kind: 'invalid',
        message: `You have reached the limit of ${mostDrafts} drafts. Apply or discard a draft first.`,
      })
    const { watched, contexts } = this.#sources
    const object =
      ref === null
        ? null
        : (watched(context, ref) ?? (await readLive(contexts.get(context), { ref }, signal)))
    if (ref !== null && object === null && text === undefined)
      throw new AppError({
        kind: 'gone',
        context,
        message: `${ref.resource.resource} “${ref.name}” not found. The object may have been deleted.`,
      })
    const opened = object === null ? '' : textOf(object)
    const kind = object?.kind ?? ''
    const head: DraftHead = {
      ...{ id: randomUUID(), context, ref, kind, source, choices, state: 'open', pending: [] },
      title: title ?? (ref === null ? 'Manifest' : nameOf(kind, ref)),
      opened: opened === '' ? (text ?? '') : opened,
      base: object === null ? null : withoutManagedFields(object),
    }
    const draft: OpenDraft = {
      ...{ head, text: text ?? opened, version: 0, savedVersion: 0, changedAt: this.#sources.clock.now() },
      ...{ followed: null, told: null, isOnDisk: true, isStored: false },
    }
    this.#drafts.set(head.id, draft)
    draft.isOnDisk = !this.#holdsSecret(draft)
    const kept = this.#keep(draft, () => this.#disk.saveHead(head))
    // An object as it is holds no work yet: nobody waits for the disk, and the first save tells if that refuses.
    if (text === undefined) kept.catch(() => null)
    else await kept
    this.#tell(head.id)
    return { id: head.id }
  }

  async #restore(): Promise<void> {
    for (const { text, changedAt, ...head } of await this.#disk.readAll()) {
      const state = {
        text,
        version: 0,
        savedVersion: 0,
        changedAt,
        isOnDisk: true,
        isStored: true,
        followed: null,
        told: null,
      }
      this.#drafts.set(head.id, { head, ...state })
    }
    this.#tellAll()
  }

  /** Does what is to be written where a draft may be on disk, and takes it from there where it may not. */
  async #keep(draft: OpenDraft, write: () => Promise<void>): Promise<void> {
    const { id } = draft.head
    // Judged when its turn has come: what is written is the text as it is then.
    await this.#after(id, async () => {
      const wasOnDisk = draft.isOnDisk
      draft.isOnDisk = !this.#holdsSecret(draft)
      if (wasOnDisk !== draft.isOnDisk) this.#tell(id)
      const { isStored } = draft
      draft.isStored = false
      if (!draft.isOnDisk || !this.#drafts.has(id)) return this.#disk.remove(id)
      if (isStored) await write()
      else {
        await this.#disk.saveText(id, draft.text)
        await this.#disk.saveHead(draft.head)
      }
      draft.isStored = true
    })
  }

  #holdsSecret({ text, head: { ref, base, opened } }: OpenDraft): boolean {
    if (ref !== null && this.#sources.isSecret(ref)) return true
    if (base === null) return signsOfSecrets(`${opened}\n${text}`).length > 0
    // An object may refer to Secrets; what is typed beside it, or in its place, may be one.
    const [known, signs] = [signsOfSecrets(opened), signsOfSecrets(text)]
    const isStillIt = text.includes(`\nkind: ${base.kind}\n`) && signs.length <= known.length
    return signs.some(line => !isStillIt || !known.includes(line))
  }

  async #after(id: string, work: () => Promise<void>): Promise<void> {
    const before = this.#writing.get(id) ?? Promise.resolve()
    const next = before.catch(() => undefined).then(work)
    this.#writing.set(id, next)
    try {
      await next
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code ?? String(error)
      throw new AppError({
        kind: 'badConfig',
        reason: 'DraftNotSaved',
        message: `Could not save the draft to disk (${code}). Copy the text before you quit Gatehouse.`,
      })
    }
  }

  #tell(id: string): void {
    for (const listener of [...(this.#listeners.get(id) ?? [])]) listener()
    this.#tellAll()
  }

  #tellAll(): void {
    const drafts = [...this.#drafts.values()].map(summaryOf)
    this.summaries.set(drafts.toSorted((a, b) => b.changedAt - a.changedAt))
  }
}
