import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { getDeclaredPorts, resolveRequestedPort } from './ports.ts'
import type { ForwardTarget } from './target.ts'

const template = {
  spec: {
    containers: [
      {
        name: 'main',
        ports: [
          { name: 'web', containerPort: 8080 },
          { containerPort: 5432 },
          { containerPort: 53, protocol: 'UDP' },
        ],
      },
    ],
    initContainers: [
      { name: 'proxy', restartPolicy: 'Always', ports: [{ name: 'admin', containerPort: 15_000 }] },
      { name: 'setup', ports: [{ containerPort: 1 }] },
    ],
  },
}
function createTarget(kind: 'Deployment' | 'Service', spec: object): ForwardTarget {
  const object = { apiVersion: 'v1', kind, metadata: { name: 'web' }, spec } as KubeObject
  const resource = { group: '', version: 'v1', resource: `${kind.toLowerCase()}s` }
  return {
    ref: { resource, namespace: 'shop', name: 'web' },
    kind,
    object,
    podSource: { type: 'selector', selector: 'app=web' },
    service: kind === 'Service' ? object : null,
  }
}
const workload = createTarget('Deployment', { template })
const service = createTarget('Service', {
  ports: [
    { port: 443, name: 'secure', targetPort: 'web' },
    { port: 53, protocol: 'UDP' },
  ],
})

it("lists container and sidecar ports from a workload's template", () => {
  expect(
    getDeclaredPorts(workload, null).map(port => [
      port.requested,
      port.remote,
      port.protocol,
      port.container,
    ]),
  ).toEqual([
    ['web', 8080, 'TCP', 'main'],
    ['5432', 5432, 'TCP', 'main'],
    ['53', 53, 'UDP', 'main'],
    ['admin', 15_000, 'TCP', 'proxy'],
  ])
})

it("lists a Service's ports with their target ports", () => {
  expect(
    getDeclaredPorts(service, template.spec).map(port => [port.requested, port.remote, port.scheme]),
  ).toEqual([
    ['443', 8080, 'https'],
    ['53', 53, ''],
  ])
})

it.each([
  ['a declared port by its name', workload, 'web', 8080, 'http'],
  ['a port that no container declares', workload, '9999', 9999, ''],
  ['a port number that is declared only for UDP', workload, '53', 53, ''],
  ['a port of a Service by its name', service, 'secure', 8080, 'https'],
])('accepts %s', (_label, forwardTarget, requested, remote, scheme) => {
  expect(resolveRequestedPort(forwardTarget, requested, template.spec)).toMatchObject({
    requested,
    remote,
    scheme,
  })
})

it.each([
  [
    'a name that no container has',
    workload,
    'grpc',
    /has no port grpc. Available ports: web, 5432, 53, admin/,
  ],
  [
    'a port that a Service does not have',
    service,
    '80',
    /Service shop\/web has no port 80. Available ports: 443 \(secure\)/,
  ],
  ['a UDP port', service, '53', /uses UDP/],
])('rejects %s', (_label, forwardTarget, requested, message) => {
  expect(() => resolveRequestedPort(forwardTarget, requested, template.spec)).toThrow(message)
})
