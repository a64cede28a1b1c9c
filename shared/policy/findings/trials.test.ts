import { expect, it } from 'vitest'
import { readPolicy } from '#shared/admission/model/policies.ts'
import { served } from '#test/support/admission/cluster.ts'
import { parseObjects } from '#test/support/findings/builders.ts'
import { ExpressionCache } from './cache.ts'
import { ExpressionTrial } from './trials.ts'

const configMaps = served.resources.find(({ resource }) => resource === 'configmaps')
if (configMaps === undefined) throw new Error('The test cluster does not serve ConfigMaps')

function runTrial(spec: string, objects: readonly object[], isCanceled = false) {
  const [object] = parseObjects(`policy: ${spec}`)
  if (object === undefined) throw new Error('Could not parse the test policy')
  const policy = readPolicy(object)
  const getFieldRef = (field: string) => ({
    kind: 'ValidatingAdmissionPolicy',
    ref: { resource: { group: 'g', version: 'v1', resource: 'r' }, namespace: '', name: policy.name },
    field,
  })
  const compiled = new ExpressionCache().compilePolicy(policy, 36)
  const trial = new ExpressionTrial({ getFieldRef, compiled, matchers: [policy.match], params: null })
  for (const overrides of objects) {
    const configMap = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'x', namespace: 'shop', labels: {} },
      ...overrides,
    }
    trial.add({ object: configMap as never, info: configMaps as never, namespace: null }, () => isCanceled)
  }
  return trial.results.map(({ expression, evaluated, failed, example, operation }) => [
    expression.field,
    evaluated,
    failed,
    example?.message ?? '',
    operation,
  ])
}

const validations = (text: string) => `{validations: [{expression: '${text}'}]}`
const field = 'spec.validations[0].expression'

it.each([
  [
    'does not count a false result as a failure',
    validations('object.data.a == "1"'),
    [{ data: { a: '2' } }],
    [[field, 1, 0, '', 'UPDATE']],
  ],
  [
    'counts an error as a failure, with the API server’s message',
    validations('object.data.a == "1"'),
    [{ data: {} }, { data: { a: '1' } }],
    [[field, 2, 1, 'expression \'object.data.a == "1"\' resulted in error: no such key: a', 'UPDATE']],
  ],
  ['skips expressions that do not compile', validations('object.data.a'), [{ data: {} }], []],
  [
    'skips expressions that use the authorizer',
    validations('authorizer.path("/x").check("get").allowed()'),
    [{}],
    [],
  ],
  [
    'skips validations if a match condition is false',
    `{matchConditions: [{name: c, expression: 'object.metadata.name == "y"'}], validations: [{expression: 'object.data.a == "1"'}]}`,
    [{}],
    [['spec.matchConditions[0].expression', 1, 0, '', 'UPDATE']],
  ],
  [
    'skips objects that the rules do not match',
    `{matchConstraints: {resourceRules: [{operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: [pods]}]}, validations: [{expression: 'object.data.a == "1"'}]}`,
    [{}],
    [],
  ],
  [
    'skips objects that the selector excludes',
    `{matchConstraints: {objectSelector: {matchLabels: {a: b}}, resourceRules: [{operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: [configmaps]}]}, validations: [{expression: 'object.data.a == "1"'}]}`,
    [{}],
    [],
  ],
  [
    'passes only oldObject for DELETE',
    `{matchConstraints: {resourceRules: [{operations: [DELETE], apiGroups: [''], apiVersions: ['v1'], resources: [configmaps]}]}, validations: [{expression: 'object == null && oldObject.metadata.name == "x"'}]}`,
    [{}],
    [[field, 1, 0, '', 'DELETE']],
  ],
])('%s', (_rule, spec, objects, expected) => {
  expect(runTrial(spec, objects)).toEqual(expected)
})

it('skips objects whose namespace is needed but unknown', () => {
  const spec = validations('namespaceObject.metadata.name == "shop"')
  expect(runTrial(spec, [{}])).toEqual([])
})

it('does not count canceled evaluations', () => {
  expect(runTrial(validations('object.data.a == "1"'), [{}], true)).toEqual([])
})
