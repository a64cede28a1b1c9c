import { isAllowed, type OpenContexts } from '#main/cluster/api/index.ts'
import { Slicer, type Watches } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { copyRows } from './copy.ts'
import { ViewFrames } from './frames.ts'
import { labelTerms } from './labels.ts'
import type { FollowNumbers } from './numbers.ts'
import { rowStores } from './rowStore.ts'
import type { TableEnvironment } from './source.ts'
import { YamlCopying } from './yaml.ts'

/** The tables of a process: views and copies of them. */
export function createTables(options: {
  readonly contexts: OpenContexts
  readonly watches: Watches
  readonly clock: Clock
  /** The name under which a context is shown in a Context column. Default: its id. */
  readonly contextName?: (context: ContextId) => string
  readonly contextLabel?: (context: ContextId) => string
  /** An object as it may leave main: without the values of a Secret. */
  readonly shareable: (ref: ObjectRef, object: KubeObject) => KubeObject
  readonly onBug: (error: unknown) => void
  /** Columns of numbers that the server does not send with the rows, and by which a view may be ordered. */
  readonly numbers?: FollowNumbers
}): HandlersOf<'tables'> {
  const { contexts, watches, clock, shareable, onBug } = options
  const environment: TableEnvironment = {
    contexts,
    watches,
    clock,
    stores: rowStores(clock),
  }
  const viewOptions = {
    environment,
    slicer: new Slicer(),
    contextName: options.contextName ?? (context => context),
    contextLabel: options.contextLabel,
    numbers: options.numbers,
  }
  return {
    'tables.view': (params, notify) => new ViewFrames(params, viewOptions, notify),
    'tables.copy': (params, signal) => copyRows(params, viewOptions, signal),
    'tables.yaml': (params, notify) =>
      new YamlCopying(params, { contexts, shareable, onBug, contextName: viewOptions.contextName }, notify),
    'tables.labels': (params, signal) => labelTerms(contexts, params, signal),
    'tables.access': ({ context, checks }, signal) =>
      Promise.all(
        checks.map(check => isAllowed(contexts.get(context).session, check, signal).catch(() => null)),
      ),
  }
}
