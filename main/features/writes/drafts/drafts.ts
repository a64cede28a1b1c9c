import { randomUUID } from 'node:crypto'
import { getOrCreate, Observable } from '#shared/async/index.ts'
import { AppError, appError } from '#shared/errors/index.ts'
import type { Draft, DraftSummary } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, refKey, withoutManagedFields } from '#shared/kube/index.ts'
import { containsSecretData, isSecretResource } from '#shared/secrets/index.ts'
import { readLive } from '../plan/dryRun.ts'
import { formatObjectName } from '../plan/request.ts'
import type { WritesDependencies } from '../types.ts'
import { type OpenDraft, toDraft, toDraftSummary, toEditableYaml } from './draft.ts'
import { countDataKeys, findSecretHints } from './secret.ts'
import { type DraftMetadata, DraftStorage, type PendingRequest } from './storage.ts'

interface OpenDraftParams extends Pick<DraftMetadata, 'source' | 'choices' | 'notes'> {
  readonly context: ContextId
  readonly ref: ObjectRef | null
  readonly text?: string | undefined
  readonly title?: string | undefined
}

const maxDrafts = 500
const initialState = { version: 0, savedVersion: 0, isOnDisk: true, liveWatch: null, pendingBase: null }

/** Manages unapplied drafts. They are saved to disk, except those that may contain a Secret. */
export class Drafts {
  readonly summaries = new Observable<readonly DraftSummary[]>([])
  readonly #deps: WritesDependencies
  readonly #storage: DraftStorage
  readonly #drafts = new Map<string, OpenDraft>()
  readonly #listeners = new Map<string, Set<() => void>>()
  /** Serializes disk writes per draft. */
  readonly #writeQueues = new Map<string, Promise<unknown>>()
  readonly #sendingIds = new Set<string>()
  readonly #pendingOpens = new Map<string, Promise<{ readonly id: string }>>()
  /** Resolves once saved drafts have been restored. */
  readonly ready: Promise<void>

  constructor(deps: WritesDependencies, folder: string) {
    this.#deps = deps
    this.#storage = new DraftStorage(folder, deps.warnAboutStorage)
    this.ready = this.#restore().catch(error => deps.onInternalError(error))
  }

  /** @throws AppError if the object cannot be read */
  async open(params: OpenDraftParams, signal: AbortSignal): Promise<{ readonly id: string }> {
    await this.ready
    const { context, ref } = params
    const key = ref === null ? randomUUID() : `${context}\n${refKey(ref)}`
    const existing = ref === null ? undefined : this.#findByRef(context, ref)
    if (existing !== undefined) return { id: existing.metadata.id }
    // Concurrent opens of the same object share one draft.
    return getOrCreate(this.#pendingOpens, key, () =>
      this.#create(params, signal).finally(() => this.#pendingOpens.delete(key)),
    )
  }

  /** @throws AppError `gone` if the draft does not exist */
  find(id: string): OpenDraft {
    const draft = this.#drafts.get(id)
    if (draft !== undefined) return draft
    throw appError('gone', 'This draft was applied or discarded.', 'NoDraft')
  }

  /**
   * Resolves once the text is stored.
   * @throws AppError if the disk write fails
   */
  async save(id: string, text: string): Promise<{ readonly version: number }> {
    await this.ready
    const draft = this.find(id)
    draft.text = text
    // Editing dismisses the outcome of the previous apply.
    const hasOutcome = draft.metadata.state === 'sent' || draft.metadata.outcome !== undefined
    if (hasOutcome && !this.isSending(id)) await this.updateMetadata(id, { state: 'open', pending: [] })
    draft.version++
    draft.changedAt = this.#deps.clock.now()
    const { version } = draft
    // The text can be megabytes, so send it back only if another window has the draft open.
    if ((this.#listeners.get(id)?.size ?? 0) > 1) this.#notify(id)
    else this.#publishSummaries()
    await this.#persist(draft, async () => {
      // An earlier queued save already wrote this version.
      if (draft.savedVersion >= version) return
      const latestVersion = draft.version
      await this.#storage.saveText(id, draft.text)
      draft.savedVersion = latestVersion
    })
    return { version }
  }

  async discard(id: string): Promise<void> {
    await this.ready
    await this.#discard(id)
  }

  /**
   * Discards all drafts except those being applied, and deletes stray files.
   * @throws on file system errors
   */
  async clear(): Promise<void> {
    await this.ready
    const knownIds = new Set(this.#drafts.keys())
    const idleIds = [...knownIds].filter(id => !this.isSending(id))
    await Promise.allSettled(idleIds.map(id => this.#discard(id)))
    // Another Gatehouse process may still be applying its drafts.
    const sentElsewhere = (await this.#storage.readAll()).filter(
      ({ id, state }) => state === 'sent' && !knownIds.has(id),
    )
    const sentElsewhereIds = new Set(sentElsewhere.map(({ id }) => id))
    // This also retries any deletion that failed above, and throws its error.
    await this.#storage.removeAll(id => this.#drafts.has(id) || sentElsewhereIds.has(id))
  }

  async #discard(id: string): Promise<void> {
    if (!this.#drafts.delete(id)) return
    this.#sendingIds.delete(id)
    this.#notify(id)
    await this.#enqueue(id, () => this.#storage.remove(id))
    this.#writeQueues.delete(id)
  }

  async updateMetadata(id: string, change: Partial<DraftMetadata>): Promise<void> {
    if (change.state === 'open') this.#sendingIds.delete(id)
    const draft = this.find(id)
    const { outcome: _outcome, ...metadata } = { ...draft.metadata, ...change }
    draft.metadata = change.outcome === undefined ? metadata : { ...metadata, outcome: change.outcome }
    this.#notify(id)
    await this.#persist(draft, () => this.#storage.saveMetadata(draft.metadata))
  }

  /** Whether this process is applying the draft. */
  isSending(id: string): boolean {
    return this.#sendingIds.has(id)
  }

  /** Leaves the draft as `sent`, so that its outcome is determined later from the live object. */
  markOutcomeUnknown(id: string): void {
    this.#sendingIds.delete(id)
    this.#notify(id)
  }

  /** Call before sending the requests, so that a crash during the apply can be detected. */
  async markSent(id: string, pending: readonly PendingRequest[]): Promise<void> {
    this.#sendingIds.add(id)
    // A disk error must not prevent applying the draft.
    await this.updateMetadata(id, { state: 'sent', pending }).catch(() => null)
  }

  /** Subscribes to the draft and its live object. `nextValue()` returns the current draft. */
  observe(id: string, listener: () => void): { nextValue(): Draft; close(): void } {
    const draft = this.find(id)
    const listeners = this.#listeners.get(id) ?? new Set()
    this.#listeners.set(id, listeners.add(listener))
    const { ref, context } = draft.metadata
    const watch =
      ref === null
        ? null
        : this.#deps.watchObject(context, ref, () => {
            draft.liveWatch = watch?.state() ?? null
            listener()
          })
    return {
      nextValue: () => toDraft(this.find(id), this.isSending(id)),
      close: () => {
        watch?.close()
        listeners.delete(listener)
        if (listeners.size === 0) this.#listeners.delete(id)
      },
    }
  }

  /** Waits for pending disk writes. */
  async close(): Promise<void> {
    await this.ready
    await Promise.allSettled(this.#writeQueues.values())
  }

  #findByRef(context: ContextId, ref: ObjectRef): OpenDraft | undefined {
    const key = refKey(ref)
    return [...this.#drafts.values()].find(
      ({ metadata }) => metadata.context === context && metadata.ref !== null && refKey(metadata.ref) === key,
    )
  }

  async #create(
    { context, ref, text, title, source, choices, notes }: OpenDraftParams,
    signal: AbortSignal,
  ): Promise<{ readonly id: string }> {
    if (this.#drafts.size >= maxDrafts)
      throw appError(
        'invalid',
        `You have reached the limit of ${maxDrafts} drafts. Apply or discard a draft first.`,
      )
    const { getCachedObject, contexts } = this.#deps
    const object =
      ref === null
        ? null
        : (getCachedObject(context, ref) ?? (await readLive(contexts.get(context), { ref }, signal)))
    if (ref !== null && object === null && text === undefined)
      throw new AppError({
        kind: 'gone',
        context,
        message: `${ref.resource.resource} “${ref.name}” not found. The object may have been deleted.`,
      })
    const initialText = object === null ? '' : toEditableYaml(object)
    const kind = object?.kind ?? ''
    const metadata: DraftMetadata = {
      ...{ id: randomUUID(), context, ref, kind, source, choices, notes, state: 'open', pending: [] },
      title: title ?? (ref === null ? 'Manifest' : formatObjectName(kind, ref)),
      originalText: initialText === '' ? (text ?? '') : initialText,
      base: object === null ? null : withoutManagedFields(object),
    }
    const changedAt = this.#deps.clock.now()
    const draft: OpenDraft = {
      ...initialState,
      metadata,
      text: text ?? initialText,
      changedAt,
      hasFiles: false,
    }
    this.#drafts.set(metadata.id, draft)
    draft.isOnDisk = !this.#isSensitive(draft)
    const persisted = this.#persist(draft, () => this.#storage.saveMetadata(metadata))
    // An unedited draft has no work to lose, so do not wait. The first save reports any disk error.
    if (text === undefined) persisted.catch(() => null)
    else await persisted
    this.#notify(metadata.id)
    return { id: metadata.id }
  }

  async #restore(): Promise<void> {
    for (const { text, changedAt, ...metadata } of await this.#storage.readAll()) {
      this.#drafts.set(metadata.id, { ...initialState, metadata, text, changedAt, hasFiles: true })
    }
    this.#publishSummaries()
  }

  /** Runs the write, or deletes the draft's files if it may contain a Secret. */
  async #persist(draft: OpenDraft, write: () => Promise<void>): Promise<void> {
    const { id } = draft.metadata
    // Check inside the queue, because the text may change before the write runs.
    await this.#enqueue(id, async () => {
      const wasOnDisk = draft.isOnDisk
      draft.isOnDisk = !this.#isSensitive(draft)
      if (wasOnDisk !== draft.isOnDisk) this.#notify(id)
      const { hasFiles } = draft
      draft.hasFiles = false
      if (!draft.isOnDisk || !this.#drafts.has(id)) return this.#storage.remove(id)
      if (hasFiles) await write()
      else {
        await this.#storage.saveText(id, draft.text)
        await this.#storage.saveMetadata(draft.metadata)
      }
      draft.hasFiles = true
    })
  }

  #isSensitive({ text, metadata: { ref, base, originalText } }: OpenDraft): boolean {
    if (ref !== null && isSecretResource(ref.resource)) return true
    if (base === null) return findSecretHints(`${originalText}\n${text}`).length > 0
    if (containsSecretData(base)) return true
    // The original text may mention Secrets harmlessly, but edits could add a real one.
    const [originalHints, hints] = [findSecretHints(originalText), findSecretHints(text)]
    if (hints.length > 0 && countDataKeys(text) > countDataKeys(originalText)) return true
    const isSameObject = text.includes(`\nkind: ${base.kind}\n`) && hints.length <= originalHints.length
    return hints.some(line => !isSameObject || !originalHints.includes(line))
  }

  async #enqueue(id: string, work: () => Promise<void>): Promise<void> {
    const previous = this.#writeQueues.get(id) ?? Promise.resolve()
    const next = previous.catch(() => undefined).then(work)
    this.#writeQueues.set(id, next)
    try {
      await next
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code ?? String(error)
      const message = `Could not save the draft to disk (${code}). Copy the text before you quit Gatehouse.`
      throw appError('badConfig', message, 'DraftNotSaved')
    }
  }

  #notify(id: string): void {
    for (const listener of [...(this.#listeners.get(id) ?? [])]) listener()
    this.#publishSummaries()
  }

  #publishSummaries(): void {
    const drafts = [...this.#drafts.values()].map(toDraftSummary)
    this.summaries.set(drafts.toSorted((a, b) => b.changedAt - a.changedAt))
  }
}
