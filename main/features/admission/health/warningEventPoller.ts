import type { ApiClient } from '#main/cluster/api/index.ts'
import { type EventIndex, indexEvents } from '#shared/admission/health/events.ts'
import type { Clock } from '#shared/async/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { Poller } from './poller.ts'

const pollIntervalMs = 60_000
/** Maximum number of Warning events read across all namespaces. */
const maxEvents = 1000

/** Polls the cluster's recent Warning events until closed. */
export class WarningEventPoller {
  readonly #poll: Poller
  events: EventIndex = new Map()
  /** Explains why events may be missing. Empty if all were loaded. */
  gap = ''
  /** True once the first load attempt has finished. */
  isLoaded = false

  constructor(api: ApiClient, clock: Clock, onChange: () => void) {
    this.#poll = new Poller(api.session, clock, pollIntervalMs, async signal => {
      const eventResource = api.findKind('', 'Event')
      if (eventResource === null) {
        this.#markLoaded('The Events API is not served or has not been discovered yet.')
        return 'shortInterval'
      }
      try {
        const page = await api.list(eventResource, {
          fieldSelector: 'type=Warning',
          limit: maxEvents,
          signal,
        })
        this.events = indexEvents(page.items)
        this.#markLoaded(page.continue === '' ? '' : `Only ${maxEvents} Warning events were checked.`)
      } catch (error) {
        if (isCanceled(error)) return 'normalInterval'
        if (!isAppError(error)) throw error
        this.#markLoaded(`Could not load events: ${error.body.message}`)
      }
      onChange()
      return 'normalInterval'
    })
  }

  #markLoaded(gap: string): void {
    this.gap = gap
    this.isLoaded = true
  }

  close(): void {
    this.#poll.close()
  }
}
