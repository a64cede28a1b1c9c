/** Lists CRDs and APIServices, and checks CRDs against their objects and Helm releases. */

import { CrdSummaryWatch, LiveView, type Sources, type ViewDependencies } from '#main/cluster/live/index.ts'
import type { ChartCrds, HandlersOf } from '#shared/ipc/index.ts'
import { type ContextId, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { toCrdScan } from './findings.ts'
import { readApis, readCrds } from './list.ts'
import { createObjectScanner } from './objects.ts'

interface ApiDependencies extends ViewDependencies {
  readonly sourcesFor: (context: ContextId, sources: Sources) => Sources
  readonly chartCrdReader: (view: LiveView) => (sources: Sources, crds: readonly KubeObject[]) => ChartCrds
}

export function createApiHandlers(deps: ApiDependencies): HandlersOf<'apis'> {
  const { contexts, watches, clock, sourcesFor } = deps
  return {
    'apis.list': ({ context }, notify) => {
      const view = new LiveView({ api: contexts.get(context), watches, clock, notify })
      const watch = view.register(new CrdSummaryWatch(view))
      return view.start(sources => readApis(sourcesFor(context, watch.wrapSources(sources))))
    },
    'apis.scan': ({ context, withCounts }, notify) => {
      const view = new LiveView({ api: contexts.get(context), watches, clock, notify, debounceMs: 150 })
      const watch = view.register(new CrdSummaryWatch(view))
      const scanObjects = createObjectScanner(view, clock, withCounts)
      const readCharts = deps.chartCrdReader(view)
      return view.start(baseSources => {
        const sources = sourcesFor(context, watch.wrapSources(baseSources))
        const crds = readCrds(sources)
        return toCrdScan(crds, scanObjects(sources, crds), readCharts(sources, itemsOf(crds)))
      })
    },
  }
}
