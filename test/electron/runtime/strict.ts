import { EventEmitter } from 'node:events'

/** Properties that generic code probes on any object, so reading them must not throw. */
const probedKeys = new Set<string | symbol>(['then', 'toJSON', 'constructor', 'asymmetricMatch', 'nodeType'])

/**
 * Returns a proxy that throws on missing properties, so that tests cannot pass on a silent `undefined`.
 * Methods are bound to the target so that they can access its private fields.
 */
export function strict<T extends object>(name: string, target: T): T {
  return new Proxy(target, {
    get: (object, key) => {
      const value: unknown = Reflect.get(object, key, object)
      if (typeof value === 'function' && key !== 'constructor') return value.bind(object)
      if (value !== undefined || typeof key === 'symbol' || probedKeys.has(key) || key in object) return value
      throw new Error(`The Electron mock has no ${name}.${key}.`)
    },
    set: (object, key, value) => Reflect.set(object, key, value, object),
  })
}

export interface MockEvent {
  defaultPrevented: boolean
  preventDefault(): void
}

export function createEvent<D extends object>(details: D): D & MockEvent {
  const event = {
    ...details,
    defaultPrevented: false,
    preventDefault: () => {
      event.defaultPrevented = true
    },
  }
  return event
}

/** An event emitter that throws when a listener is added for an unknown event. */
export class StrictEmitter extends EventEmitter {
  readonly #owner: string
  readonly #events: ReadonlySet<string>

  constructor(owner: string, events: readonly string[]) {
    super()
    this.#owner = owner
    this.#events = new Set(events)
  }

  override on(name: string, listener: (...args: never[]) => void): this {
    this.#assertKnownEvent(name)
    return super.on(name, listener as () => void)
  }

  override once(name: string, listener: (...args: never[]) => void): this {
    this.#assertKnownEvent(name)
    return super.once(name, listener as () => void)
  }

  #assertKnownEvent(name: string): void {
    if (!this.#events.has(name)) throw new Error(`The Electron mock never emits “${name}” of ${this.#owner}.`)
  }
}
