import type { ApiClient } from '#main/cluster/api/index.ts'
import { LiveView, perSession, type ViewDependencies } from '#main/cluster/live/index.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import { appError } from '#shared/errors/index.ts'
import type { Handlers, PrometheusService, PrometheusState } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import { readHistory } from './history.ts'
import { endpointId, type PrometheusEndpoint } from './products.ts'
import { PrometheusSearch } from './search.ts'

export interface UsageDependencies extends ViewDependencies {
  readonly settings: SettingsStore
}

type PrometheusHandlers = Handlers<'usage.prometheus' | 'usage.approvePrometheus' | 'usage.history'>

/** Handlers for usage history from an in-cluster Prometheus. The user must approve the Service first. */
export function createPrometheusHandlers(deps: UsageDependencies): PrometheusHandlers {
  const { contexts, watches, clock, settings } = deps
  const getSearch = perSession(api => new PrometheusSearch(api, clock))
  const getApprovedId = (api: ApiClient): string | null =>
    ownValue(settings.value.get().prometheus, api.context) ?? null
  return {
    'usage.prometheus': ({ context }, notify) => {
      const api = contexts.get(context)
      const search = getSearch(api)
      const view = new LiveView({ api, watches, clock, notify, debounceMs: 100, isLazy: true })
      view.register({ close: search.subscribe(view.onChange) })
      view.register({ close: settings.value.subscribe(view.onChange) })
      return view.start(() => toPrometheusState(search, getApprovedId(api), api.session.isReadOnly))
    },
    'usage.approvePrometheus': async ({ context, service }) => {
      const { [context]: _previous, ...others } = settings.value.get().prometheus
      settings.change({ prometheus: service === null ? others : { ...others, [context]: service } })
      return null
    },
    'usage.history': async ({ context, ref, range }, signal) => {
      const api = contexts.get(context)
      const service = requireApprovedService(getSearch(api), getApprovedId(api))
      return readHistory({ api, service, ref, range, now: clock.now(), signal })
    },
  }
}

function toPrometheusState(
  { state }: PrometheusSearch,
  approvedId: string | null,
  isReadOnly: boolean,
): PrometheusState {
  if (state.state !== 'found') return state
  if (state.endpoints.length === 0) return { state: 'none' }
  const services = state.endpoints.map(toService)
  const hasApprovedService = services.some(({ id }) => id === approvedId)
  return { state: 'found', services, approvedId: hasApprovedService ? approvedId : null, isReadOnly }
}

function toService(endpoint: PrometheusEndpoint): PrometheusService {
  const { namespace, name, product } = endpoint
  return { id: endpointId(endpoint), namespace, name, product }
}

function requireApprovedService({ state }: PrometheusSearch, approvedId: string | null): PrometheusEndpoint {
  const endpoints = state.state === 'found' ? state.endpoints : []
  const endpoint = endpoints.find(candidate => endpointId(candidate) === approvedId)
  if (endpoint !== undefined) return endpoint
  throw appError(
    'invalid',
    'Cannot query Prometheus. Either you have not allowed Prometheus queries in this context, or the Prometheus Service no longer exists.',
    'NotApproved',
  )
}
