import { expect, it } from 'vitest'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import {
  binding,
  createClusterState,
  createRequest,
  namespaceNamed,
  policy,
  rule,
  toJsonObject,
} from '#test/support/admission/traceCluster.ts'

const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a', namespace: 'shop', labels: { app: 'web', tier: '' } },
  spec: {
    initContainers: [{ name: 'setup', image: 'setup:dev' }],
    containers: [
      { name: 'web', image: 'web:1' },
      { name: 'proxy', image: 'proxy:latest', ports: [{ containerPort: 8080 }, { containerPort: 80 }] },
    ],
  },
}
const variables = [
  { name: 'containers', expression: 'object.spec.containers + object.spec.?initContainers.orValue([])' },
  { name: 'hasTeam', expression: "'team' in object.metadata.labels" },
]

/** Returns the field paths and operand values that explain why the validation failed, if it did. */
function traceEvidence(expression: string, object: { readonly kind: string } = pod) {
  const { kind } = object
  const resource = `${kind.toLowerCase()}s`
  const matchConstraints = { resourceRules: [rule({ resources: [resource] })] }
  const serviceAccount = {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'default', namespace: 'shop' },
  }
  const testPolicy = policy('p', { matchConstraints, variables, validations: [{ expression }] })
  const { steps } = traceRequest(
    createRequest({
      resource: { group: '', version: 'v1', resource },
      kind: { group: '', version: 'v1', kind },
      object: toJsonObject(object),
    }),
    createClusterState({ objects: [namespaceNamed('shop'), serviceAccount, testPolicy, binding('p')] }),
  )
  return steps.find(step => step.phase === 'validatingPolicy')?.evidence?.[0]
}

it.each([
  ["object.spec.containers.all(c, !c.image.endsWith(':latest'))", ['spec.containers.1.image']],
  ["!object.spec.containers.exists(c, c.image.endsWith(':latest'))", ['spec.containers.1.image']],
  ["variables.containers.all(c, !c.image.endsWith(':dev'))", ['spec.initContainers.0.image']],
  ["object.spec.containers.filter(c, c.name != 'web').all(c, c.image == '')", ['spec.containers.1.image']],
  [
    'object.spec.containers.all(c, !has(c.ports) || c.ports.all(p, p.containerPort > 1024))',
    ['spec.containers.1.ports.1.containerPort'],
  ],
  ["object.metadata.labels.all(k, object.metadata.labels[k] != '')", ['metadata.labels.tier']],
  ["object.metadata.name == 'a' && object.metadata.labels['app'] == 'db'", ['metadata.labels.app']],
  ['has(object.metadata.labels.team)', ['metadata.labels.team']],
  ["object.metadata.labels.team == 'shop'", ['metadata.labels.team']],
  ['variables.hasTeam', ['metadata.labels']],
  ['size(object.spec.containers) < 2', ['spec.containers']],
  ["request.namespace == 'other'", []],
])('finds the fields that make %s fail', (expression, fields) => {
  expect(traceEvidence(expression)?.paths.map(path => path.join('.'))).toEqual(fields)
})

it('records operands only for a failed validation', () => {
  expect(traceEvidence("object.metadata.name == 'b'")?.operands).toEqual([
    { start: 0, end: 20, value: '"a"' },
  ])
  expect(traceEvidence("object.metadata.name == 'a'")).toBeUndefined()
})

it.each(["object.data.key == ''", "object.metadata.labels[object.data.key] == ''"])(
  'keeps Secret values out of the evidence for %s',
  expression => {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: pod.metadata, data: { key: 'aHVudGVyMg==' } }
    const evidence = traceEvidence(expression, secret)
    expect(evidence).toBeDefined()
    expect(JSON.stringify(evidence)).not.toContain('aHVudGVyMg')
  },
)
