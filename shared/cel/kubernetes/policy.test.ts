import { describe, expect, it } from 'vitest'
import { types } from '../check/types.ts'
import { formatValue } from '../values/show.ts'
import { ListValue } from '../values/value.ts'
import {
  type AdmissionInput,
  costBudgets,
  createTypeProvider,
  EvaluationGroup,
  findTypeNameErrors,
  getCompatibilityMinor,
  JsonPatchValue,
  ObjectValue,
  PolicyCompiler,
  toGoFields,
  toPatchJson,
} from './index.ts'

const kind = { group: 'apps', version: 'v1', kind: 'Deployment' }
const resource = { group: 'apps', version: 'v1', resource: 'deployments' }

const input: AdmissionInput = {
  object: { metadata: { name: 'web' }, spec: { replicas: 7, list: [1, 2, 3] } },
  oldObject: null,
  params: { limit: 5 },
  request: {
    kind,
    resource,
    requestKind: kind,
    requestResource: resource,
    subResource: '',
    name: 'web',
    namespace: 'shop',
    operation: 'CREATE',
    user: { username: 'ada', groups: [] },
    dryRun: false,
    options: null,
  },
  namespaceObject: null,
  authorize: () => undefined,
}

const createCompiler = (options: { readonly hasParams?: boolean } = {}): PolicyCompiler =>
  new PolicyCompiler({ minor: 36, hasParams: options.hasParams ?? true })

function createGroup(compiler: PolicyCompiler, overrides: Partial<AdmissionInput> = {}, budget = 10_000_000) {
  return new EvaluationGroup({ input: { ...input, ...overrides }, variables: compiler.variables, budget })
}

describe('PolicyCompiler', () => {
  it.each([
    ['validation', 'object.spec.replicas', 'must evaluate to bool but got dyn'],
    ['validation', '1', 'must evaluate to bool but got int'],
    ['messageExpression', 'object.metadata.name', 'must evaluate to string but got dyn'],
    ['auditAnnotation', '1', 'must evaluate to one of [string null_type] but got int'],
    ['applyConfiguration', 'Object.spec{}', 'must evaluate to Object but got Object.spec'],
    ['jsonPatch', '[1]', 'must evaluate to list(JSONPatch) but got list(int)'],
  ] as const)('rejects the result type of the %s `%s`', (role, expression, message) => {
    expect(createCompiler().compile(role, expression).message).toBe(message)
  })

  it.each([
    [
      'messageExpression',
      "string(authorizer.path('/x').check('get').allowed())",
      "reference to 'authorizer'",
    ],
    ['webhookMatchCondition', 'variables.x', "reference to 'variables'"],
    ['webhookMatchCondition', 'params.x == 1', "reference to 'params'"],
    ['newPolicyMatchCondition', 'variables.x', "reference to 'variables'"],
    ['validation', 'Object{} == Object{}', "reference to 'Object'"],
    ['validation', "jsonpatch.escapeKey('a') == ''", "reference to 'jsonpatch'"],
  ] as const)('reports an undeclared reference in the %s `%s`', (role, expression, expectedMessage) => {
    expect(createCompiler().compile(role, expression).message).toContain(expectedMessage)
  })

  it('allows params in all policy match conditions, and variables in stored policies', () => {
    const compiler = createCompiler()
    compiler.addVariable('x', '1')
    expect(compiler.compile('newPolicyMatchCondition', 'params == null').message).toBe('')
    expect(compiler.compile('policyMatchCondition', 'variables.x == 1').message).toBe('')
  })

  it('declares params only if the policy has a paramKind', () => {
    expect(createCompiler().compile('validation', 'params == null').message).toBe('')
    expect(createCompiler({ hasParams: false }).compile('validation', 'params == null').message).toContain(
      "reference to 'params'",
    )
  })

  it('limits new expressions to the previous minor version', () => {
    expect([getCompatibilityMinor(36, 'stored'), getCompatibilityMinor(36, 'new')]).toEqual([36, 35])
  })

  it('type-checks against a schema if one is provided', () => {
    const structs = new Map([['T', new Map([['spec', types.int]])]])
    const schemaTypes = { provider: createTypeProvider(structs), object: types.struct('T') }
    const compiler = new PolicyCompiler({ minor: 36, hasParams: false, schemaTypes })
    expect(compiler.compile('validation', 'object.missing == 1').message).toContain(
      "undefined field 'missing'",
    )
    expect(compiler.compile('validation', 'object.spec == 1').message).toBe('')
    // The API server's type checker does not declare `authorizer.requestResource`.
    expect(
      compiler.compile('validation', "authorizer.requestResource.check('get').allowed()").message,
    ).toContain('authorizer')
  })
})

describe('variables', () => {
  it('are evaluated once and charged to the first expression that uses them', () => {
    const compiler = createCompiler()
    compiler.addVariable('sum', 'object.spec.list.map(x, x * 2).sum()')
    const usesSum = compiler.compile('validation', 'variables.sum == 12')
    const sharedGroup = createGroup(compiler)
    const [first, second] = [sharedGroup.evaluate(usesSum), sharedGroup.evaluate(usesSum)]
    if (first.kind !== 'value' || second.kind !== 'value') return expect.unreachable()
    expect([first.value, second.value]).toEqual([true, true])
    expect(first.cost).toBeGreaterThan(second.cost)
    expect(sharedGroup.remainingBudget).toBe(10_000_000 - first.cost - second.cost)
  })

  it('fail only the expressions that depend on them', () => {
    const compiler = createCompiler()
    compiler.addVariable('bad', '1 / 0')
    const outcome = createGroup(compiler).evaluate(compiler.compile('validation', 'variables.bad == 1'))
    expect(outcome).toMatchObject({
      kind: 'error',
      message:
        'expression \'variables.bad == 1\' resulted in error: composited variable "bad" fails to evaluate: division by zero',
    })
    expect(
      createGroup(compiler).evaluate(compiler.compile('validation', 'variables.bad == 1 || true')),
    ).toMatchObject({
      kind: 'value',
      value: true,
    })
  })

  it('cannot be used before they are declared', () => {
    const compiler = createCompiler()
    expect(compiler.addVariable('early', 'variables.late').message).toContain("undefined field 'late'")
  })
})

describe('EvaluationGroup', () => {
  it('stops when the cost budget is exhausted', () => {
    const compiler = createCompiler()
    const expensive = compiler.compile('validation', 'lists.range(1000).size() == 1000')
    const limitedGroup = createGroup(compiler, {}, 1500)
    expect(limitedGroup.evaluate(expensive).kind).toBe('value')
    expect(limitedGroup.evaluate(expensive)).toEqual({
      kind: 'outOfBudget',
      message: 'validation failed due to running out of cost budget, no further validation rules will be run',
    })
    expect(limitedGroup.evaluate(compiler.compile('validation', 'true')).kind).toBe('outOfBudget')
  })

  it('has a cost budget of 2,500,000 for match conditions', () => {
    expect(costBudgets.matchConditions).toBe(2_500_000)
  })

  it('reports the authorization check that it needs', () => {
    const compiler = createCompiler()
    const expression = "authorizer.requestResource.check('get').allowed()"
    const compiled = compiler.compile('validation', expression)
    const outcome = createGroup(compiler).evaluate(compiled)
    if (outcome.kind !== 'needsAuthorization') return expect.unreachable()
    expect(outcome.query).toMatchObject({
      kind: 'resource',
      verb: 'get',
      subject: { username: 'ada' },
      resource: { group: 'apps', resource: 'deployments', namespace: 'shop', name: 'web' },
    })
    const authorizedGroup = createGroup(compiler, { authorize: () => ({ decision: 'allow', reason: '' }) })
    expect(authorizedGroup.evaluate(compiled)).toMatchObject({ kind: 'value', value: true })
  })

  it('uses null for a missing namespace and omits unset request fields', () => {
    const compiler = createCompiler()
    const compiled = compiler.compile('validation', 'namespaceObject == null && !has(request.subResource)')
    expect(createGroup(compiler).evaluate(compiled)).toMatchObject({ kind: 'value', value: true })
  })

  it('tolerates malformed objects and special keys', () => {
    const compiler = createCompiler()
    const object = JSON.parse('{"__proto__": {"x": 1}, "constructor": 2}')
    const compiled = compiler.compile('validation', "has(object.constructor) && object['__proto__'].x == 1")
    expect(createGroup(compiler, { object }).evaluate(compiled)).toMatchObject({ kind: 'value', value: true })
    const hasToString = compiler.compile('validation', 'has(object.toString)')
    expect(createGroup(compiler, { object }).evaluate(hasToString)).toMatchObject({
      kind: 'value',
      value: false,
    })
    expect(createGroup(compiler, { object: 5, namespaceObject: 'x' }).evaluate(hasToString).kind).not.toBe(
      'outOfBudget',
    )
  })
})

describe('patches', () => {
  function evaluatePatch(role: 'applyConfiguration' | 'jsonPatch', expression: string) {
    const compiler = createCompiler()
    const outcome = createGroup(compiler).evaluate(compiler.compile(role, expression))
    if (outcome.kind !== 'value') throw new Error(JSON.stringify(outcome))
    return outcome.value
  }

  it('convert to JSON', () => {
    const value = evaluatePatch(
      'applyConfiguration',
      "Object{spec: Object.spec{replicas: object.spec.replicas + 1, names: ['a'], big: 9007199254740993, ?omitted: optional.none()}}",
    )
    if (!(value instanceof ObjectValue)) return expect.unreachable()
    expect(toGoFields(value)).toEqual({
      spec: { replicas: 8, names: ['a'], big: 9007199254740993n },
    })
    expect(toPatchJson(value)).toEqual({ spec: { replicas: 8, names: ['a'], big: 9007199254740992 } })
  })

  it('report type names that do not match their fields', () => {
    const value = evaluatePatch('applyConfiguration', 'Object{spec: Object.spec{a: [Object.spec.b{}]}}')
    if (!(value instanceof ObjectValue)) return expect.unreachable()
    expect(findTypeNameErrors(value)).toEqual([
      'unexpected type name "Object.spec.b", expected "Object.spec.a", which matches field name path from root Object type',
    ])
  })

  it('expose JSONPatch operations and their values', () => {
    const value = evaluatePatch(
      'jsonPatch',
      "[JSONPatch{op: 'add', path: '/spec/' + jsonpatch.escapeKey('a/b'), value: 1}]",
    )
    const [operation] = value instanceof ListValue ? [...value] : []
    if (!(operation instanceof JsonPatchValue)) return expect.unreachable()
    expect([operation.op, operation.path, operation.value]).toEqual(['add', '/spec/a~1b', 1n])
    expect(formatValue(operation)).toContain('JSONPatch')
  })
})
