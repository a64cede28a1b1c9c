/** Compares open clusters with a reference. `shared/drift` computes the result from the watches opened here. */
import type { ApiClient, Contexts } from '#main/cluster/api/index.ts'
import { streamTask, waitForSettled } from '#main/cluster/live/index.ts'
import { pause, type ReadonlyObservable } from '#shared/async/index.ts'
import { formatDrift } from '#shared/drift/export.ts'
import { buildMatrix, type Column, getSides } from '#shared/drift/matrix.ts'
import { createUnknownProfile } from '#shared/drift/profile.ts'
import { errorMessage } from '#shared/errors/index.ts'
import type { ContextEntry, HandlersOf, Settings, StreamSource } from '#shared/ipc/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'
import { createProfileStreams, type ProfileDependencies, runQueued } from './profiles.ts'

interface DriftDependencies extends ProfileDependencies {
  readonly contexts: Pick<Contexts, 'get' | 'sessions'>
  readonly settings: { readonly value: ReadonlyObservable<Settings> }
  getContextEntry(context: ContextId): ContextEntry | null
}

const debounceMs = 100

export function createDriftHandlers(deps: DriftDependencies): HandlersOf<'drift'> {
  const openProfile = createProfileStreams(deps)
  const nameOf = (context: ContextId): string => deps.getContextEntry(context)?.label ?? context
  const watch = <Value>(
    contexts: readonly ContextId[],
    notify: () => void,
    compute: (columns: readonly Column[]) => Value | Promise<Value>,
  ): StreamSource<unknown, Value> =>
    streamTask(notify, async (signal, publish) => {
      let changed = Promise.withResolvers<void>()
      const onChange = (): void => changed.resolve()
      const columns = contexts.map(context => watchColumn(deps, context, api => openProfile(api, onChange)))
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
            columns.map(({ context, read }) => ({
              context,
              name: nameOf(context),
              profile: read(),
              expected: ownValue(expectedDrift, context) ?? [],
            })),
          )
          publish(value)
          if (!signal.aborted) await changed.promise
          await pause(deps.clock, debounceMs, signal)
          if (signal.aborted) return value
        }
      } finally {
        for (const close of [...subscriptions, ...columns.map(column => column.close)]) close()
      }
    })
  const watchMatrix: HandlersOf<'drift'>['drift.matrix'] = ({ contexts, ...options }, notify) =>
    watch(contexts, notify, columns => runQueued(buildMatrix(columns, options)))
  return {
    'drift.matrix': watchMatrix,
    'drift.sides': ({ reference, context, item }, notify) =>
      watch([reference, context], notify, ([first, second]) =>
        first && second ? getSides(item, first, second) : [],
      ),
    'drift.export': async ({ contexts, format }, signal) => {
      const matrix = await waitForSettled(
        notify => watchMatrix({ contexts, includeSame: false }, notify),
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

/** Follows a context as it is closed and opened again. It never opens the context. */
function watchColumn(
  { contexts }: DriftDependencies,
  context: ContextId,
  open: (api: ApiClient) => StreamSource<unknown, Pick<Column, 'profile'>>,
): { readonly context: ContextId; read(): Column['profile']; close(): void } {
  let current: {
    readonly api: ApiClient
    readonly stream: ReturnType<typeof open>
    profile: Column['profile']
  } | null = null
  const close = (): void => {
    current?.stream.close()
    current = null
  }
  const read = (): Column['profile'] => {
    let api: ApiClient
    try {
      api = contexts.get(context)
    } catch (error) {
      close()
      return createUnknownProfile(errorMessage(error))
    }
    if (current?.api !== api) close()
    current ??= { api, stream: open(api), profile: createUnknownProfile('Loading…', true) }
    current.profile = current.stream.nextValue()?.profile ?? current.profile
    return current.profile
  }
  return { context, read, close }
}
