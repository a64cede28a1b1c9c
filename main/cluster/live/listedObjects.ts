import type { ObjectWatch } from '#main/cluster/watch/index.ts'
import { once } from '#shared/async/index.ts'
import { apiVersionOf, type KubeObject, type ObjectListState, type ResourceInfo } from '#shared/kube/index.ts'

/** A view of one watch's objects. Unchanged objects keep their identity, and the array is built lazily. */
export class ListedObjects {
  readonly #watch: ObjectWatch
  readonly #kind: string
  readonly #apiVersion: string
  /** Copies with `kind` and `apiVersion` filled in, keyed by the original object. */
  readonly #copies = new WeakMap<KubeObject, KubeObject>()
  #result: ObjectListState | null = null
  #staleSince: number | null = null
  #version = -1

  constructor(watch: ObjectWatch, info: ResourceInfo) {
    this.#watch = watch
    this.#kind = info.kind
    this.#apiVersion = apiVersionOf(info)
  }

  /** Returns the current result. The same instance is returned until something changes. */
  getResult(staleSince: number | null): ObjectListState {
    const { changes } = this.#watch
    const isUnchanged = changes?.version === this.#version && staleSince === this.#staleSince
    if (isUnchanged && this.#result !== null) return this.#result
    this.#version = changes?.version ?? -1
    this.#staleSince = staleSince
    this.#result = this.#createResult(staleSince)
    return this.#result
  }

  get size(): number {
    return this.#watch.objects.size
  }

  get version(): number {
    return this.#version
  }

  /** Returns the keys that changed since `version`, or null if any key may have changed. */
  changedSince(version: number): ReadonlySet<string> | null {
    return this.#watch.changes?.since(version) ?? null
  }

  get(key: string): KubeObject | undefined {
    const object = this.#watch.objects.get(key)
    return object === undefined ? undefined : this.#withTypeMeta(object)
  }

  #createResult(staleSince: number | null): ObjectListState {
    const getItems = once(() => [...this.#watch.objects.values()].map(object => this.#withTypeMeta(object)))
    const phase = this.#watch.phase.get()
    const result: ObjectListState = {
      state: 'known',
      get items() {
        return getItems()
      },
      staleSince,
      ...(phase.phase === 'live' && phase.partialError && { partialError: phase.partialError }),
    }
    listByResult.set(result, this)
    return result
  }

  #withTypeMeta(object: KubeObject): KubeObject {
    if (object.kind === this.#kind && object.apiVersion === this.#apiVersion) return object
    const copy = this.#copies.get(object) ?? { ...object, kind: this.#kind, apiVersion: this.#apiVersion }
    this.#copies.set(object, copy)
    return copy
  }
}

const listByResult = new WeakMap<ObjectListState, ListedObjects>()

/** Returns the list that produced a result, for change tracking, or null if there is none. */
export function getListSource(result: ObjectListState): ListedObjects | null {
  return listByResult.get(result) ?? null
}
