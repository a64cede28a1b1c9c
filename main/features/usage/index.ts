/**
 * Usage, requests and limits of Pods, nodes and namespaces. Usage is polled from `metrics.k8s.io` once per
 * context while there are subscribers, and kept for an hour. Requests and limits are summed as the scheduler
 * does. Longer history comes from an in-cluster Prometheus, if the user enables it.
 */

import { perSession } from '#main/cluster/live/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { watchClusterUsage } from './cluster.ts'
import { MetricsFeed } from './metricsFeed.ts'
import { watchObjectUsage } from './object.ts'
import { createPrometheusHandlers, type UsageDependencies } from './prometheus/handlers.ts'
import { RowUsageStream, type UsageStreamOptions } from './rows.ts'
import { watchUsageColumn } from './usageColumn.ts'

/** A context's data is released when its session closes. */
export function createUsage(dependencies: UsageDependencies) {
  const { contexts, watches, clock } = dependencies
  const getFeed = perSession(api => new MetricsFeed(api, clock))
  const getStreamOptions = (context: ContextId, notify: () => void): UsageStreamOptions => {
    const api = contexts.get(context)
    return { api, watches, clock, feed: getFeed(api), notify }
  }
  return {
    handlers: {
      ...createPrometheusHandlers(dependencies),
      'usage.rows': (params, notify) => new RowUsageStream(params, getStreamOptions(params.context, notify)),
      'usage.cluster': ({ context }, notify) => watchClusterUsage(getStreamOptions(context, notify)),
      'usage.object': (params, notify) => watchObjectUsage(params, getStreamOptions(params.context, notify)),
    } satisfies HandlersOf<'usage'>,
    watchMetric: (
      context: ContextId,
      resource: Resource,
      namespaces: readonly string[],
      column: string,
      onChange: () => void,
    ) => watchUsageColumn(() => getFeed(contexts.get(context)), resource, namespaces, column, onChange),
  }
}
