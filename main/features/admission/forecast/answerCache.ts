import { isDeepStrictEqual } from 'node:util'
import type { AdmissionAnswer, AdmissionQuestion } from '#main/cluster/forecast/index.ts'
import type { Dependency } from '#shared/apiserver/request/types.ts'
import { getOrCreate, type Timer } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { dependencyKey } from '../trace/keys.ts'
import { AdmitRunner, type RunnerOptions } from './admitRunner.ts'
import { ChangeTracker } from './changeTracker.ts'
import type { WorkerAnswer } from './messages.ts'
import { createUnknownAnswer, getContentKey, isRolledOut } from './workloads.ts'

interface Entry {
  question: AdmissionQuestion
  answer: AdmissionAnswer | undefined
  isFinal: boolean
  usesSample: boolean
  /** Undefined until it has been requested. */
  sample: KubeObject | null | undefined
  /** Shared by the entries of one job. */
  dependencies: readonly Dependency[]
}

const maxBatchSize = 32
const maxConcurrentReads = 8
/** With more namespaces, one list for the cluster is cheaper than one for each. */
const maxSeparateNamespaces = 5
const loadingDebounceMs = 2
const debounceMs = 200
/** The caller computes everything again on each notification. */
const progressIntervalMs = 10_000

const namespaceOf = ({ question }: Entry): string => question.workload.metadata.namespace ?? ''

/** Answers questions in the background, and again when something that they read changes. */
export class AnswerCache {
  readonly #options: RunnerOptions
  readonly #onChange: () => void
  readonly #runner: AdmitRunner
  readonly #tracker = new ChangeTracker()
  readonly #unsubscribe: () => void
  /** By content, with one entry for each sample Pod. */
  #entries = new Map<string, Entry[]>()
  #asked = new Map<string, Entry[]>()
  #timer: Timer | null = null
  #wereAllFinal = true
  #hasNews = false
  #isRunning = false
  #isLoaderStale = false
  #isDiscoveryStale = false
  #isClusterWide = false
  /** If one Pod needed a sample, the next probably does too. Reading it first saves a trace. */
  #expectsSamples = false
  #isClosed = false
  #unexpectedError: unknown = null

  constructor(options: RunnerOptions, onChange: () => void) {
    this.#options = options
    this.#onChange = onChange
    this.#runner = new AdmitRunner(options, () => this.#scheduleRefresh())
    this.#unsubscribe = options.api.discovery.subscribe(() => {
      this.#isDiscoveryStale = true
      this.#scheduleRefresh()
    })
  }

  admit(question: AdmissionQuestion): AdmissionAnswer | undefined {
    if (this.#unexpectedError !== null) throw this.#unexpectedError
    const { type, side, workload } = question
    const key = `${type} ${this.#options.overlay.changes.length > 0 && side} ${getContentKey(workload)}`
    const asked = getOrCreate(this.#asked, key, () => [])
    const similar = [...asked, ...(this.#entries.get(key) ?? [])]
    const entry = similar.find(item => canServe(item, question)) ?? createEntry(question, similar[0])
    if (!asked.includes(entry)) asked.push(entry)
    entry.question = question
    this.#wereAllFinal &&= entry.isFinal
    return entry.answer
  }

  sync(): boolean {
    const wereAllFinal = this.#wereAllFinal
    const hasForgotten = this.#entries.keys().some(key => !this.#asked.has(key))
    this.#entries = this.#asked
    this.#asked = new Map()
    this.#wereAllFinal = true
    this.#hasNews ||= !wereAllFinal
    this.#isClusterWide ||= new Set(this.#listEntries().map(namespaceOf)).size > maxSeparateNamespaces
    if (!wereAllFinal) void this.#work()
    else if (hasForgotten) this.#scheduleRefresh()
    return wereAllFinal
  }

  /** The Secrets whose values a message of the API server must not show. */
  listSecrets(): readonly unknown[] {
    return this.#runner.listSecrets()
  }

  close(): void {
    this.#isClosed = true
    this.#timer?.cancel()
    this.#unsubscribe()
    this.#runner.close()
  }

  #listEntries(): readonly Entry[] {
    return [...this.#entries.values()].flat()
  }

  get #isLoading(): boolean {
    const { done, total } = this.#runner.loader.progress
    return done < total
  }

  #scheduleRefresh(): void {
    this.#isLoaderStale = true
    if (this.#isClosed) return
    this.#timer ??= this.#options.clock.after(this.#hasNews ? loadingDebounceMs : debounceMs, () => {
      this.#timer = null
      void this.#work()
    })
  }

  /** Loads what the entries read, and marks those whose objects have changed. */
  #refresh(): void {
    const { loader } = this.#runner
    const entries = this.#listEntries()
    const dependencies = [...new Set(entries.map(entry => entry.dependencies))].flat()
    this.#isLoaderStale = false
    loader.load([...new Map(dependencies.map(item => [dependencyKey(item), item])).values()])
    const namespaces = this.#tracker.takeChanges(loader)
    const affectsAll = this.#isDiscoveryStale || namespaces.has('')
    this.#isDiscoveryStale = false
    for (const entry of entries) if (affectsAll || namespaces.has(namespaceOf(entry))) entry.isFinal = false
  }

  async #work(): Promise<void> {
    if (this.#isRunning) return
    this.#isRunning = true
    const { clock } = this.#options
    let notifiedAt = clock.elapsed()
    try {
      for (let batch = this.#nextBatch(); batch.length > 0; batch = this.#nextBatch()) {
        await this.#answer(batch)
        if (!this.#hasNews || clock.elapsed() - notifiedAt < progressIntervalMs) continue
        notifiedAt = clock.elapsed()
        this.#onChange()
      }
    } catch (error) {
      this.#unexpectedError = error
      this.#onChange()
    }
    this.#isRunning = false
    if (this.#isClosed || this.#isLoading || !this.#hasNews) return
    this.#hasNews = false
    this.#onChange()
  }

  #nextBatch(): readonly Entry[] {
    if (this.#isClosed) return []
    if (this.#isLoaderStale) this.#refresh()
    if (this.#isLoading) return []
    const pending = this.#listEntries().filter(({ isFinal }) => !isFinal)
    // Frequent changes must not keep the last questions from getting a first answer.
    const unanswered = pending.filter(({ answer }) => answer === undefined)
    return (unanswered.length > 0 ? unanswered : pending).slice(0, maxBatchSize)
  }

  async #answer(batch: readonly Entry[]): Promise<void> {
    await this.#readSamples(batch)
    const { loader } = this.#runner
    const questions = batch.map(({ question, sample = null }) => ({ ...question, sample }))
    try {
      const { answers, dependencies, missing } = await this.#runner.run(questions, this.#isClusterWide)
      const answered = batch.slice(0, answers.length)
      if (missing.length > 0) {
        // Keep what the entries read before, so that a shorter job does not release it.
        const all = [
          ...new Map(
            [...loader.dependencies, ...dependencies].map(item => [dependencyKey(item), item]),
          ).values(),
        ]
        for (const entry of answered) entry.dependencies = all
        this.#refresh()
        // An access review that failed stays missing.
        if (this.#isLoading || missing.some(item => item.type !== 'authorization' || loader.isLoaded(item)))
          return
      }
      for (const [index, entry] of answered.entries()) {
        entry.dependencies = dependencies
        this.#store(entry, answers[index] as WorkerAnswer)
      }
    } catch (error) {
      if (!isAppError(error)) throw error
      for (const entry of batch)
        this.#store(entry, {
          answer: createUnknownAnswer(entry.question.workload, error.body.message),
          usesSample: false,
        })
    }
  }

  async #readSamples(batch: readonly Entry[]): Promise<void> {
    for (const entry of batch)
      entry.usesSample ||= this.#expectsSamples && entry.question.type === 'pod' && entry.answer === undefined
    const queue = batch.filter(needsSample).values()
    const readQueued = async (): Promise<void> => {
      for (const entry of queue)
        entry.sample = await this.#runner.readPod(namespaceOf(entry), entry.question.samplePod ?? '')
    }
    await Promise.all(Array.from({ length: maxConcurrentReads }, readQueued))
  }

  #store(entry: Entry, { answer, usesSample }: WorkerAnswer): void {
    entry.usesSample = usesSample
    if (entry.question.type === 'pod') this.#expectsSamples = usesSample
    if (needsSample(entry)) return
    entry.isFinal = true
    if (isDeepStrictEqual(entry.answer, answer)) return
    entry.answer = answer
    this.#hasNews = true
  }
}

function needsSample({ usesSample, sample, question }: Entry): boolean {
  return usesSample && sample === undefined && question.samplePod !== null
}

function canServe(
  { question, isFinal, usesSample }: Entry,
  { samplePod, workload }: AdmissionQuestion,
): boolean {
  if (isFinal && !usesSample) return true
  return question.samplePod === samplePod && isRolledOut(question.workload) === isRolledOut(workload)
}

/** @param previous the entry for another sample Pod, whose answer serves until the new one is ready */
function createEntry(question: AdmissionQuestion, previous: Entry | undefined): Entry {
  return {
    answer: undefined,
    usesSample: false,
    dependencies: [],
    ...previous,
    question,
    isFinal: false,
    sample: undefined,
  }
}
