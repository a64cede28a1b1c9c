import { engine } from '#renderer/platform/bridge/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** Sets the Prometheus Service to query in a context. Null disconnects it. */
export function setPrometheusService(context: ContextId, service: string | null): Promise<null> {
  return engine.call('usage.approvePrometheus', { context, service })
}
