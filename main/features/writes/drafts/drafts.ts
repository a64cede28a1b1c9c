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

/** Manages unapplied drafts. They are saved to disk, except those that may contain a Secret. */
export class Drafts {
  readonly summaries = new Observable<readonly DraftSummary[]>([])
  readonly #sources: WritesSources
  readonly #disk: DraftDisk
  readonly #drafts = new Map<string, OpenDraft>()
  readonly #listeners = new Map<string, Set<() => void>>()
  /** Serializes disk writes per draft. */
  readonly #writing = new Map<string, Promise<unknown>>()
  readonly #sending = new Set<string>()
  readonly #opening = new Map<string, Promise<{ readonly id: string }>>()
  readonly #ready: Promise<void>

  constructor(sources: WritesSources, folder: string) {
    this.#sources = sources
    this.#disk = new DraftDisk(folder)
    this.#ready = this.#restore().catch(error => sources.onBug(error))
  }

  /** Resolves once saved drafts have been restored. */
  get ready(): Promise<void> {
    return this.#ready
  }

  /** @throws AppError if the object cannot be read */
  async open(asked: Opening, signal: AbortSignal): Promise<{ readonly id: string }> {
    await this.#ready
    const { context, ref } = asked
    const key = ref === null ? randomUUID() : `${context}\n${refKey(ref)}`
    const there = ref === null ? undefined : this.#of(context, ref)
    if (there !== undefined) return { id: there.head.id }
    // Concurrent opens of the same object share one draft.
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

  /**
   * Resolves once the text is stored.
   * @throws AppError if the disk write fails
   */
  async save(id: string, text: string): Promise<{ readonly version: number }> {
    await this.#ready
    const draft = this.find(id)
    draft.text = text
    // Editing dismisses the outcome of the previous apply.
    const isTold = draft.head.state === 'sent' || draft.head.outcome !== undefined
    if (isTold && !this.isBusy(id)) await this.change(id, { state: 'open', pending: [] })
    draft.version++
    draft.changedAt = this.#sources.clock.now()
    const { version } = draft
    // The text can be megabytes, so send it back only if another window has the draft open.
    if ((this.#listeners.get(id)?.size ?? 0) > 1) this.#tell(id)
    else this.#tellAll()
    await this.#keep(draft, async () => {
      // An earlier queued save already wrote this version.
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

  /**
   * Discards all drafts except those being applied, and deletes stray files.
   * @throws on file system errors
   */
  async clear(): Promise<void> {
    await this.#ready
    const known = new Set(this.#drafts.keys())
    const unwritten = [...known].filter(id => !this.isBusy(id))
    await Promise.allSettled(unwritten.map(id => this.#discard(id)))
    // Another Gatehouse process may still be applying its drafts.
    const others = (await this.#disk.readAll()).filter(({ id, state }) => state === 'sent' && !known.has(id))
    const theirs = new Set(others.map(({ id }) => id))
    // This also retries any deletion that failed above, and throws its error.
    await this.#disk.removeAll(id => this.#drafts.has(id) || theirs.has(id))
  }

  async #discard(id: string): Promise<void> {
    if (!this.#drafts.delete(id)) return
    this.#sending.delete(id)
    this.#tell(id)
    await this.#after(id, () => this.#disk.remove(id))
    this.#writing.delete(id)
  }

  async change(id: string, change: Partial<DraftHead>): Promise<void> {
    if (change.state === 'open') this.#sending.delete(id)
    const draft = this.find(id)
    const { outcome: _outcome, ...head } = { ...draft.head, ...change }
    draft.head = change.outcome === undefined ? head : { ...head, outcome: change.outcome }
    this.#tell(id)
    await this.#keep(draft, () => this.#disk.saveHead(draft.head))
  }

  /** Whether this process is applying the draft. */
  isBusy(id: string): boolean {
    return this.#sending.has(id)
  }

  /** Leaves the draft as `sent`, so that its outcome is determined later from the live object. */
  leaveSent(id: string): void {
    this.#sending.delete(id)
    this.#tell(id)
  }

  /** Persisted before sending, so that a crash during the write can be detected. */
  async markSent(id: string, pending: readonly PendingRequest[]): Promise<void> {
    this.#sending.add(id)
    // A disk error must not prevent applying the draft.
    await this.change(id, { state: 'sent', pending }).catch(() => null)
  }

  /** Subscribes to the draft and its live object. */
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

  /** Waits for pending disk writes. */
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
    // An unedited draft has no work to lose, so do not wait. The first save reports any disk error.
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

  /** Runs the write, or deletes the draft's files if it may contain a Secret. */
  async #keep(draft: OpenDraft, write: () => Promise<void>): Promise<void> {
    const { id } = draft.head
    // Check inside the queue, because the text may change before the write runs.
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
    // The original object may mention Secrets harmlessly, but edits could add a real one.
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
