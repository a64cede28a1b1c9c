import { streamChanges } from '#main/cluster/live/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { type ContextId, isMapping, type ObjectRef } from '#shared/kube/index.ts'
import { isSecretResource } from '#shared/secrets/index.ts'
import type { FeedOptions } from './feed.ts'
import { FeedStore } from './store.ts'

export type ObjectServiceOptions = Omit<FeedOptions, 'random'> & Partial<FeedOptions>

/** Creates the `objects.*` handlers. A feed is one object's shared watch and revisions. `close` drops all. */
export function createObjectService(options: ObjectServiceOptions) {
  const store = new FeedStore({ random: Math.random, ...options })
  return {
    handlers: createHandlers(store, options),
    /** Watches an unmasked object, sharing the renderer's watch. For use in the main process only. */
    watch: (context: ContextId, ref: ObjectRef, listener: () => void) => {
      const { feed, close } = store.open(context, ref, listener)
      return { state: () => feed.unmaskedState(), close }
    },
    /** Returns the unmasked object if it has a live watch, otherwise null. Makes no request. */
    getCached: (context: ContextId, ref: ObjectRef) => {
      const feed = store.find(context, ref)
      return feed?.isWatched && feed.unmaskedState().phase === 'live' ? feed.unmaskedState().object : null
    },
    close: () => store.close(),
  }
}

function createHandlers(store: FeedStore, options: ObjectServiceOptions): HandlersOf<'objects'> {
  return {
    'objects.watch': ({ context, ref }, notify) => {
      queueMicrotask(notify)
      return streamChanges(notify, onChange => {
        const { feed, close } = store.open(context, ref, onChange)
        return { nextValue: () => feed.state(), close }
      })
    },
    'objects.revision': async ({ context, ref, id }) => {
      const object = store.find(context, ref)?.revision(id) ?? null
      if (object !== null) return object
      throw new AppError({
        kind: 'gone',
        message:
          'This revision is no longer available. Gatehouse keeps recorded revisions for 10 minutes after you close the object.',
        context,
        resource: `revision of ${ref.resource.resource} ${ref.name}`,
      })
    },
    'objects.reveal': async ({ context, ref, key }, signal) => {
      if (!isSecretResource(ref.resource)) throw keyNotFoundError(context, ref, key)
      const secret = await options.contexts.get(context).get(ref, signal)
      const value = isMapping(secret.data) && Object.hasOwn(secret.data, key) ? secret.data[key] : undefined
      if (typeof value !== 'string') throw keyNotFoundError(context, ref, key)
      return value
    },
  }
}

function keyNotFoundError(context: string, ref: ObjectRef, key: string): AppError {
  return new AppError({
    kind: 'gone',
    message: `Key "${key}" not found in ${ref.resource.resource} "${ref.name}".`,
    context,
    resource: `get ${ref.resource.resource} ${ref.name}`,
  })
}
