import { expect, it } from 'vitest'
import { readPolicy } from '#shared/admission/model/policies.ts'
import { servedApis } from '#test/support/admission/cluster.ts'
import { parseObjects } from '#test/support/findings/builders.ts'
import { ExpressionCache } from './cache.ts'
import { SampleEvaluator } from './sampleEvaluator.ts'

const configMapResource = servedApis.resources.find(({ resource }) => resource === 'configmaps')
if (configMapResource === undefined) throw new Error('The test cluster does not serve ConfigMaps')

const kubernetesMinor = 36

/** Returns `[field, evaluatedCount, failedCount, example message, operation]` for each expression. */
function evaluateSamples(spec: string, objects: readonly object[], isCanceled = false) {
  const [object] = parseObjects(`policy: ${spec}`)
  if (object === undefined) throw new Error('Could not parse the test policy')
  const policy = readPolicy(object)
  const getFieldRef = (field: string) => ({
    kind: 'ValidatingAdmissionPolicy',
    ref: { resource: { group: 'g', version: 'v1', resource: 'r' }, namespace: '', name: policy.name },
    field,
  })
  const compiled = new ExpressionCache().compilePolicy(policy, kubernetesMinor)
  const evaluator = new SampleEvaluator({ getFieldRef, compiled, matchers: [policy.match], params: null })
  for (const overrides of objects) {
    const configMap = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'x', namespace: 'shop', labels: {} },
      ...overrides,
    }
    evaluator.add(
      { object: configMap as never, info: configMapResource as never, namespace: null },
      () => isCanceled,
    )
  }
  return evaluator.results.map(({ expression, evaluatedCount, failedCount, example, operation }) => [
    expression.field,
    evaluatedCount,
    failedCount,
    example?.message ?? '',
    operation,
  ])
}

const specWithValidation = (text: string) => `{validations: [{expression: '${text}'}]}`
const field = 'spec.validations[0].expression'

it.each([
  [
    'does not count a false result as a failure',
    specWithValidation('object.data.a == "1"'),
    [{ data: { a: '2' } }],
    [[field, 1, 0, '', 'UPDATE']],
  ],
  [
    'counts an error as a failure, with the API server’s message',
    specWithValidation('object.data.a == "1"'),
    [{ data: {} }, { data: { a: '1' } }],
    [[field, 2, 1, 'expression \'object.data.a == "1"\' resulted in error: no such key: a', 'UPDATE']],
  ],
  ['skips expressions that do not compile', specWithValidation('object.data.a'), [{ data: {} }], []],
  [
    'skips expressions that use the authorizer',
    specWithValidation('authorizer.path("/x").check("get").allowed()'),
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
])('%s', (_title, spec, objects, expected) => {
  expect(evaluateSamples(spec, objects)).toEqual(expected)
})

it('skips objects whose namespace is needed but unknown', () => {
  const spec = specWithValidation('namespaceObject.metadata.name == "shop"')
  expect(evaluateSamples(spec, [{}])).toEqual([])
})

it('does not count canceled evaluations', () => {
  expect(evaluateSamples(specWithValidation('object.data.a == "1"'), [{}], true)).toEqual([])
})
