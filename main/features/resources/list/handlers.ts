import { isAllowed, type OpenContexts } from '#main/cluster/api/index.ts'
import { TimeSlicer, type Watches } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { copyRows } from './copy.ts'
import { TableViewStream } from './frames.ts'
import { fetchLabelSuggestions } from './labels.ts'
import { createRowStoreFactory } from './rowStore.ts'
import type { WatchMetric } from './viewMetrics.ts'
import { copyYaml } from './yaml.ts'

export function createTableHandlers(options: {
  readonly contexts: OpenContexts
  readonly watches: Watches
  readonly clock: Clock
  /** The text for the Context column. Defaults to the context ID. */
  readonly contextName?: (context: ContextId) => string
  readonly contextLabel?: (context: ContextId) => string
  readonly onInternalError: (error: unknown) => void
  /** Supplies sortable numeric columns that are not part of the server's rows. */
  readonly watchMetric?: WatchMetric
}): HandlersOf<'tables'> {
  const { contexts, watches, clock } = options
  const watchDeps = { contexts, watches, clock, storeFactory: createRowStoreFactory(clock) }
  const { contextName = (context: ContextId) => context } = options
  const viewOptions = { ...options, deps: watchDeps, contextName, slicer: new TimeSlicer() }
  return {
    'tables.view': (params, notify) => new TableViewStream(params, viewOptions, notify),
    'tables.copy': (params, signal) => copyRows(params, viewOptions, signal),
    'tables.yaml': (params, notify) => copyYaml(params, viewOptions, notify),
    'tables.labels': (params, signal) => fetchLabelSuggestions(contexts, params, signal),
    'tables.access': ({ context, checks }, signal) =>
      Promise.all(
        checks.map(check => isAllowed(contexts.get(context).session, check, signal).catch(() => null)),
      ),
  }
}
