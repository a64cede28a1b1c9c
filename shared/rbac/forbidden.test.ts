import { expect, it } from 'vitest'
import { explainForbidden, listMissingPermissions } from './forbidden.ts'

const nodes =
  'nodes is forbidden: User "ada" cannot list resource "nodes" in API group "" at the cluster scope'
const scale =
  'deployments.apps "web" is forbidden: User "ada" cannot get resource "deployments/scale" in API group "apps" in the namespace "shop"'
const metrics = 'forbidden: User "ada" cannot get path "/metrics"'

it('lists one line for each verb, API group and scope', () => {
  expect(
    listMissingPermissions([
      nodes,
      scale,
      nodes.replaceAll('nodes', 'namespaces'),
      nodes,
      metrics,
      'Timeout',
    ]),
  ).toEqual([
    'list namespaces, nodes at the cluster scope',
    'get deployments/scale in API group apps in namespace shop',
    'get /metrics',
  ])
})

it.each([
  [nodes, 'Ask your platform team for permission to list nodes at the cluster scope.'],
  [
    `Not loaded. ${scale}: no such role`,
    'Not loaded. Ask your platform team for permission to get deployments/scale in API group apps in namespace shop. no such role',
  ],
  [metrics, 'Ask your platform team for permission to get /metrics.'],
  ['pods "a" is forbidden: exceeded quota: compute', 'pods "a" is forbidden: exceeded quota: compute'],
])('explains %s', (text, expected) => {
  expect(explainForbidden(text)).toBe(expected)
})
