/**
 * Usage, requests and limits of Pods, nodes and namespaces. Usage is polled from `metrics.k8s.io` once per
 * context while there are subscribers, and kept for an hour. Requests and limits are summed as the scheduler
 * does. Longer history comes from an in-cluster Prometheus, if the user enables it.
 */

import type { OpenContexts } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import type { Clock } from '#shared/async/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { watchClusterUsage } from './cluster.ts'
import { MetricsFeeds } from './metricsFeed.ts'
import { watchObjectUsage } from './object.ts'
import { prometheusHandlers } from './prometheus/handlers.ts'
import { RowUsageStream, type UsageSetup } from './rows.ts'
import { type MetricWatch, watchUsageColumn } from './usageColumn.ts'

interface Usage {
  readonly handlers: HandlersOf<'usage'>
  /** Watches a usage column so that a table can sort by it. Returns null for other columns. */
  watchMetric(
    context: ContextId,
    resource: Resource,
    namespaces: readonly string[],
    column: string,
    onChange: () => void,
  ): MetricWatch | null
}

/** A context's data is released when its session closes. */
export function createUsage(options: {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
  readonly settings: SettingsStore
}): Usage {
  const { contexts, watches, clock } = options
  const feeds = new MetricsFeeds(clock)
  const setup = (context: ContextId, notify: () => void): UsageSetup => {
    const api = contexts.get(context)
    return { api, watches, clock, feed: feeds.get(api), notify }
  }
  return {
    handlers: {
      ...prometheusHandlers(options),
      'usage.rows': (params, notify) => new RowUsageStream(params, setup(params.context, notify)),
      'usage.cluster': ({ context }, notify) => watchClusterUsage(setup(context, notify)),
      'usage.object': (params, notify) => watchObjectUsage(params, setup(params.context, notify)),
    },
    watchMetric: (context, resource, namespaces, column, onChange) =>
      watchUsageColumn(() => feeds.get(contexts.get(context)), resource, namespaces, column, onChange),
  }
}
