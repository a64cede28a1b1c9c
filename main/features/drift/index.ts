/** Compares open clusters with a reference. `shared/drift` computes the result from the watches opened here. */

import type { Contexts } from '#main/cluster/api/index.ts'
import { streamTask, waitForSettled } from '#main/cluster/live/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
import { getOrCreate, pause, type ReadonlyObservable } from '#shared/async/index.ts'
import { formatDrift } from '#shared/drift/export.ts'
import { buildMatrix, type Column, getSides } from '#shared/drift/matrix.ts'
import type { DriftInclusion } from '#shared/drift/types.ts'
import type { ContextEntry, HandlersOf, Settings, StreamSource } from '#shared/ipc/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'
import { ProfileSet } from './profileSet.ts'
import { createProfileStreams, type ProfileDependencies } from './profiles.ts'

interface DriftDependencies extends ProfileDependencies {
  readonly contexts: Pick<Contexts, 'get' | 'sessions'>
  readonly settings: { readonly value: ReadonlyObservable<Settings> }
  getContextEntry(context: ContextId): ContextEntry | null
}

const debounceMs = 100

export function createDriftHandlers(deps: DriftDependencies): HandlersOf<'drift'> {
  const profileStreams = new Map<string, ReturnType<typeof createProfileStreams>>()
  const nameOf = (context: ContextId): string => deps.getContextEntry(context)?.label ?? context
  const watch = <Value>(
    contexts: readonly ContextId[],
    include: readonly DriftInclusion[],
    notify: () => void,
    compute: (columns: readonly Column[]) => Value | Promise<Value>,
  ): StreamSource<unknown, Value> =>
    streamTask(notify, async (signal, publish) => {
      let changed = Promise.withResolvers<void>()
      const onChange = (): void => changed.resolve()
      const open = getOrCreate(profileStreams, [...new Set(include)].sort().join(), () =>
        createProfileStreams(deps, include),
      )
      const profiles = new ProfileSet({ ...deps, open }, onChange)
      let { expectedDrift } = deps.settings.value.get()
      const subscriptions = [
        deps.contexts.sessions.subscribe(onChange),
        deps.settings.value.subscribe(settings => {
          if (settings.expectedDrift !== expectedDrift) onChange()
          expectedDrift = settings.expectedDrift
        }),
      ]
      signal.addEventListener('abort', onChange)
      try {
        for (;;) {
          changed = Promise.withResolvers<void>()
          const value = await compute(
            contexts.map(context => ({
              context,
              name: nameOf(context),
              profile: profiles.read(context),
              expected: ownValue(expectedDrift, context) ?? [],
            })),
          )
          publish(value)
          if (!signal.aborted) await changed.promise
          await pause(deps.clock, debounceMs, signal)
          if (signal.aborted) return value
        }
      } finally {
        for (const unsubscribe of subscriptions) unsubscribe()
        profiles.close()
      }
    })
  const watchMatrix: HandlersOf<'drift'>['drift.matrix'] = ({ contexts, include = [], ...options }, notify) =>
    watch(contexts, include, notify, columns => backgroundSlicer.run(buildMatrix(columns, options)))
  return {
    'drift.matrix': watchMatrix,
    'drift.sides': ({ reference, context, item, include = [] }, notify) =>
      watch([reference, context], include, notify, ([first, second]) =>
        first && second ? getSides(item, first, second) : [],
      ),
    'drift.export': async ({ contexts, format, include }, signal) => {
      const matrix = await waitForSettled(
        notify => watchMatrix({ contexts, include, includeSame: false }, notify),
        ({ isLoading }) => !isLoading,
        signal,
      )
      return formatDrift(
        matrix,
        new Map(contexts.map(context => [context, nameOf(context)])),
        format,
        deps.clock.now(),
      )
    },
  }
}
