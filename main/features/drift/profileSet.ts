import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import type { StreamFactory } from '#main/cluster/live/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { createUnknownProfile, type Profile } from '#shared/drift/profile.ts'
import { errorMessage } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface Dependencies {
  readonly contexts: OpenContexts
  readonly clock: Clock
  readonly open: StreamFactory<unknown, { readonly profile: Profile }>
}

interface Entry {
  readonly api: ApiClient
  readonly stream: ReturnType<Dependencies['open']>
  /** Null once the cluster no longer counts toward `maxLoading`. */
  timer: Timer | null
  profile: Profile
}

/** Loading more clusters at once raises the peak memory and stalls the main thread. */
const maxLoading = 3
/** After this time, a slow cluster no longer delays the others. */
const loadingTimeoutMs = 5000
const loading = createUnknownProfile('Loading…', true)

/** The profiles of one comparison. It follows contexts as they close and open again, but never opens one. */
export class ProfileSet {
  readonly #entries = new Map<ContextId, Entry>()
  readonly #deps: Dependencies
  readonly #onChange: () => void

  constructor(deps: Dependencies, onChange: () => void) {
    this.#deps = deps
    this.#onChange = onChange
  }

  read(context: ContextId): Profile {
    let api: ApiClient
    try {
      api = this.#deps.contexts.get(context)
    } catch (error) {
      this.#remove(context)
      return createUnknownProfile(errorMessage(error))
    }
    if (this.#entries.get(context)?.api !== api) this.#remove(context)
    const entry = this.#entries.get(context) ?? this.#start(api)
    if (entry === null) return loading
    entry.profile = entry.stream.nextValue()?.profile ?? entry.profile
    if (!entry.profile.isLoading) this.#stopTimer(entry)
    return entry.profile
  }

  close(): void {
    for (const context of this.#entries.keys()) this.#remove(context)
  }

  #start(api: ApiClient): Entry | null {
    if ([...this.#entries.values()].filter(({ timer }) => timer !== null).length >= maxLoading) return null
    const timer = this.#deps.clock.after(loadingTimeoutMs, () => this.#stopTimer(entry))
    const entry: Entry = { api, stream: this.#deps.open(api, this.#onChange), timer, profile: loading }
    this.#entries.set(api.context, entry)
    return entry
  }

  #stopTimer(entry: Entry): void {
    if (entry.timer === null) return
    entry.timer.cancel()
    entry.timer = null
    this.#onChange()
  }

  #remove(context: ContextId): void {
    const entry = this.#entries.get(context)
    if (entry === undefined) return
    this.#stopTimer(entry)
    entry.stream.close()
    this.#entries.delete(context)
  }
}
