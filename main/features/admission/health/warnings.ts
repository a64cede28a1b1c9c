import type { ApiClient } from '#main/cluster/api/index.ts'
import { type EventIndex, indexEvents } from '#shared/admission/health/events.ts'
import type { Clock } from '#shared/async/index.ts'
import { isAppError, isCancelled } from '#shared/errors/index.ts'
import { Poll } from './poll.ts'

const askEvery = 60_000
/** Maximum number of Warning events read across all namespaces. */
const looked = 1000

/** Polls the cluster's recent Warning events until closed. */
export class Warnings {
  readonly #poll: Poll
  #events: EventIndex = new Map()
  /** Explains why events may be missing. Empty if all were loaded. */
  #gap = ''
  #isRead = false

  constructor(api: ApiClient, clock: Clock, changed: () => void) {
    this.#poll = new Poll(api.session, clock, askEvery, async signal => {
      const kind = api.findKind('', 'Event')
      if (kind === null) {
        this.#read('The Events API is not served or has not been discovered yet.')
        return 'soon'
      }
      try {
        const page = await api.list(kind, { fieldSelector: 'type=Warning', limit: looked, signal })
        this.#events = indexEvents(page.items)
        this.#read(page.continue === '' ? '' : `Only ${looked} Warning events were checked.`)
      } catch (error) {
        if (isCancelled(error)) return 'later'
        if (!isAppError(error)) throw error
        this.#read(`Could not load events: ${error.body.message}`)
      }
      changed()
      return 'later'
    })
  }

  #read(gap: string): void {
    this.#gap = gap
    this.#isRead = true
  }

  /** True once the first load attempt has finished. */
  get isRead(): boolean {
    return this.#isRead
  }

  get events(): EventIndex {
    return this.#events
  }

  get gap(): string {
    return this.#gap
  }

  close(): void {
    this.#poll.close()
  }
}
