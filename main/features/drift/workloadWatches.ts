import {
  defineSummaryStore,
  type LiveView,
  ReducedObjectWatch,
  type Sources,
} from '#main/cluster/live/index.ts'
import { reduceWorkload, workloadKinds } from '#shared/drift/workloads.ts'

const queries = workloadKinds.map(({ group, kind }) => ({
  group,
  kind,
  // The items of a list have no apiVersion or kind.
  storeFactory: defineSummaryStore(
    'objects',
    ({ object }) => object && reduceWorkload({ ...object, apiVersion: `${group}/v1`, kind }),
  ),
}))

/** Returns a wrapper that serves workloads in their reduced form. */
export function watchWorkloads(view: LiveView): (sources: Sources) => Sources {
  const watches = queries.map(query => view.register(new ReducedObjectWatch(view, query)))
  return sources => watches.reduce((wrapped, watch) => watch.wrapSources(wrapped), sources)
}
