import { Observable, type ReadonlyObservable } from '#shared/async/index.ts'
import type { HostRequest } from '#shared/ipc/index.ts'

type WithoutId<Request> = Request extends { readonly id: number } ? Omit<Request, 'id'> : never
export type HostRequestInput = WithoutId<HostRequest>

/** Limits the backlog that builds up while the renderer is unavailable. */
const maxPending = 20

/** Requests that the renderer has not acknowledged yet, oldest first. */
export class RequestQueue {
  readonly #pending = new Observable<readonly HostRequest[]>([])
  #nextId = 1

  get pending(): ReadonlyObservable<readonly HostRequest[]> {
    return this.#pending
  }

  /** Queues a request unless an identical one is pending or the queue is full. */
  add(request: HostRequestInput): void {
    const pending = this.#pending.get()
    const serialized = JSON.stringify(request)
    if (pending.length >= maxPending) return
    if (pending.some(({ id: _id, ...other }) => JSON.stringify(other) === serialized)) return
    this.#pending.set([...pending, { ...request, id: this.#nextId++ } as HostRequest])
  }

  acknowledge(id: number): void {
    this.#pending.set(this.#pending.get().filter(request => request.id !== id))
  }

  /** Drops pending commands, which were meant for a page that has since unloaded. */
  dropCommands(): void {
    const remaining = this.#pending.get().filter(({ type }) => type !== 'command')
    if (remaining.length < this.#pending.get().length) this.#pending.set(remaining)
  }
}
