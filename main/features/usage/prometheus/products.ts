import { at, listAt, numberAt, textAt } from '#shared/kube/index.ts'

/** A Service with a Prometheus-compatible query API. */
export interface PrometheusEndpoint {
  readonly namespace: string
  readonly name: string
  readonly port: number
  readonly scheme: 'http' | 'https'
  /** URL path segments before `api/v1`. */
  readonly prefix: readonly string[]
  readonly product: string
}

interface DetectionRule {
  readonly product: string
  /** All of these Service labels must match. */
  readonly labels?: Readonly<Record<string, RegExp>>
  readonly serviceName?: RegExp
  /** Names or numbers of the query port, in order of preference. */
  readonly ports: readonly (string | number)[]
  readonly prefix?: readonly string[]
}

const vmSelect = { product: 'VictoriaMetrics', ports: ['http', 8481], prefix: ['select', '0', 'prometheus'] }
const vmSingle = { product: 'VictoriaMetrics', ports: ['http', 8428, 8429] }

const appNameLabel = (pattern: RegExp): Readonly<Record<string, RegExp>> => ({
  'app.kubernetes.io/name': pattern,
})

/**
 * In order of preference: aggregators come before single servers. Names, labels and ports follow each
 * project's Helm charts and operators.
 */
const detectionRules: readonly DetectionRule[] = [
  {
    product: 'Thanos',
    labels: { 'app.kubernetes.io/component': /^query(-frontend)?$/, ...appNameLabel(/^thanos/) },
    ports: ['http', 10902, 9090],
  },
  {
    product: 'Thanos',
    serviceName: /^thanos-(querier|query(-frontend)?)$/,
    ports: ['http', 'web', 10902, 9090, 9091],
  },
  {
    product: 'Mimir',
    labels: {
      'app.kubernetes.io/component': /^(gateway|nginx|query-frontend)$/,
      ...appNameLabel(/^(mimir|enterprise-metrics)$/),
    },
    ports: ['http-metrics', 'http', 80, 8080],
    prefix: ['prometheus'],
  },
  { ...vmSelect, labels: appNameLabel(/^(vmselect|vm-select)$/) },
  { ...vmSelect, labels: { 'app.kubernetes.io/component': /^vmselect$/ } },
  { ...vmSingle, labels: appNameLabel(/^(vmsingle|victoria-metrics-single)$/) },
  { ...vmSelect, serviceName: /^vmselect-/ },
  { ...vmSingle, serviceName: /^vmsingle-/ },
  {
    product: 'Prometheus',
    labels: { app: /^kube-prometheus-stack-prometheus$/ },
    ports: ['http-web', 'web', 9090],
  },
  { product: 'Prometheus', labels: { 'operated-prometheus': /^true$/ }, ports: ['http-web', 'web', 9090] },
  {
    product: 'Prometheus',
    labels: { ...appNameLabel(/^prometheus$/), 'app.kubernetes.io/component': /^(server|prometheus)$/ },
    ports: ['http', 'web', 'http-web', 9090, 80],
  },
  {
    product: 'Prometheus',
    labels: { app: /^prometheus$/, component: /^server$/ },
    ports: ['http', 80, 9090],
  },
  {
    product: 'Prometheus',
    serviceName: /^(.+-)?prometheus(-server|-operated|-k8s)?$/,
    ports: ['http-web', 'web', 'http', 9090, 80],
  },
]

/** Returns the endpoint for the first matching product, or null. */
export function detectEndpoint(service: unknown): PrometheusEndpoint | null {
  const namespace = textAt(service, 'metadata', 'namespace')
  const name = textAt(service, 'metadata', 'name')
  if (textAt(service, 'spec', 'type') === 'ExternalName') return null
  for (const rule of detectionRules) {
    const { product, ports, prefix = [] } = rule
    if (!matchesRule(service, name, rule)) continue
    const port = findQueryPort(service, ports)
    if (port !== null) return { namespace, name, product, prefix, ...port }
  }
  return null
}

function matchesRule(service: unknown, name: string, rule: DetectionRule): boolean {
  if (rule.serviceName !== undefined && !rule.serviceName.test(name)) return false
  return Object.entries(rule.labels ?? {}).every(([label, pattern]) =>
    pattern.test(textAt(service, 'metadata', 'labels', label)),
  )
}

function findQueryPort(
  service: unknown,
  candidates: readonly (string | number)[],
): Pick<PrometheusEndpoint, 'port' | 'scheme'> | null {
  const tcpPorts = listAt(service, 'spec', 'ports').filter(port => /^(TCP)?$/.test(textAt(port, 'protocol')))
  for (const candidate of candidates) {
    const field = typeof candidate === 'string' ? 'name' : 'port'
    const port = tcpPorts.find(servicePort => at(servicePort, field) === candidate)
    const portNumber = numberAt(port, 'port')
    if (portNumber === null) continue
    const isHttps = textAt(port, 'name').startsWith('https') || textAt(port, 'appProtocol') === 'https'
    return { port: portNumber, scheme: isHttps ? 'https' : 'http' }
  }
  return null
}

/** The ID used in settings and messages: `namespace/scheme:name:port`. */
export function endpointId({ namespace, name, port, scheme }: PrometheusEndpoint): string {
  return `${namespace}/${scheme}:${name}:${port}`
}

/** Sorts by product preference, then by ID. */
export function sortEndpoints(endpoints: readonly PrometheusEndpoint[]): readonly PrometheusEndpoint[] {
  const rank = new Map(detectionRules.map(({ product }, index) => [product, index] as const).reverse())
  return [...endpoints].sort(
    (a, b) =>
      (rank.get(a.product) ?? 0) - (rank.get(b.product) ?? 0) || (endpointId(a) < endpointId(b) ? -1 : 1),
  )
}
