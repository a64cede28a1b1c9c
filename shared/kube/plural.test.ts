import { expect, it } from 'vitest'
import { guessResourceName, pluralOf } from './plural.ts'

it.each([
  ['Pod', 'Pods'],
  ['Ingress', 'Ingresses'],
  ['StorageClass', 'StorageClasses'],
  ['NetworkPolicy', 'NetworkPolicies'],
  ['Proxy', 'Proxies'],
  ['Gateway', 'Gateways'],
  ['Sandbox', 'Sandboxes'],
  ['Elasticsearch', 'Elasticsearches'],
  ['ComponentStatus', 'ComponentStatuses'],
  ['Prometheus', 'Prometheuses'],
  ['Redis', 'Redises'],
  ['DNS', 'DNSes'],
  ['Endpoints', 'Endpoints'],
  ['K8sRequiredLabels', 'K8sRequiredLabels'],
])('pluralizes %s as %s, with and without discovery', (kind, plural) => {
  const resource = plural.toLowerCase()
  expect(pluralOf({ kind })).toBe(plural)
  expect(pluralOf({ kind, resource })).toBe(plural)
  expect(guessResourceName(kind)).toBe(resource)
})

it.each([
  ['Redis', 'redis', 'Redis'],
  ['Persona', 'personas', 'Personas'],
  ['Epoch', 'epochs', 'Epochs'],
  ['PodMetrics', 'pods', 'PodMetrics'],
])('pluralizes %s with the discovered resource name %j as %s', (kind, resource, plural) => {
  expect(pluralOf({ kind, resource })).toBe(plural)
})
