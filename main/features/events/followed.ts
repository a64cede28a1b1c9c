import { FollowedKind, type FollowSetup } from '#main/cluster/live/index.ts'
import type { OverviewSource } from '#shared/ipc/index.ts'
import { type EventFact, eventFacts } from './record.ts'

interface Scope {
  /** Empty for all namespaces. */
  readonly namespace: string
  /** UID of the involved object, or empty for all objects. */
  readonly uid: string
}

/**
 * Watches core `v1` events, and falls back to `events.k8s.io` if they are unavailable, as in some snapshots.
 * A cluster serves the same objects through both APIs.
 */
export class FollowedEvents {
  readonly #setup: FollowSetup
  readonly #scope: Scope
  readonly #core: FollowedKind<EventFact>
  #other: FollowedKind<EventFact> | null = null

  constructor(setup: FollowSetup, scope: Scope) {
    this.#setup = {
      ...setup,
      changed: () => {
        this.#lookFurther()
        setup.changed()
      },
    }
    this.#scope = scope
    this.#core = this.#follow('', 'involvedObject.uid')
    this.#lookFurther()
  }

  look(): void {
    this.#core.look()
    this.#lookFurther()
    this.#other?.look()
  }

  source(): OverviewSource {
    const core = this.#core.source()
    const other = this.#other?.source()
    const isBetter = other !== undefined && other.state === 'live' && core.state !== 'live'
    return isBetter || (other !== undefined && this.#core.total === 0 && other.state === 'live')
      ? other
      : core
  }

  get facts(): readonly EventFact[] {
    const core = this.#core.facts
    if (this.#other === null) return core
    const known = new Set(core.map(({ id }) => id))
    return [...core, ...this.#other.facts.filter(({ id }) => !known.has(id))]
  }

  /** The number of events dropped because of the size limit. */
  get omitted(): number {
    return this.#core.stores.reduce((sum, store) => sum + store.omitted, 0)
  }

  close(): void {
    this.#core.close()
    this.#other?.close()
  }

  #follow(group: string, field: string): FollowedKind<EventFact> {
    const { namespace, uid } = this.#scope
    return new FollowedKind(this.#setup, {
      group,
      kind: 'Event',
      stores: eventFacts,
      ...(namespace === '' ? {} : { namespace }),
      ...(uid === '' ? {} : { fieldSelector: `${field}=${uid}` }),
    })
  }

  // Can be called from the constructor, before `#core` is assigned.
  #lookFurther(): void {
    const core = (this.#core as FollowedKind<EventFact> | undefined)?.source()
    const isMissing = core?.state === 'unreadable' || core?.state === 'notServed'
    if (!isMissing || this.#other !== null) return
    this.#other = this.#follow('events.k8s.io', 'regarding.uid')
  }
}
