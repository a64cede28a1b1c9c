import { describe, expect, it } from 'vitest'
import { types } from '../check/types.ts'
import { showValue } from '../values/show.ts'
import { ListValue } from '../values/value.ts'
import {
  type AdmissionInput,
  budgets,
  createTypeProvider,
  EvaluationGroup,
  findTypeNameErrors,
  JsonPatchValue,
  ObjectValue,
  PolicyCompiler,
  toGoFields,
  toPatchJson,
  usableMinor,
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

function createGroup(policy: PolicyCompiler, overrides: Partial<AdmissionInput> = {}, budget = 10_000_000) {
  return new EvaluationGroup({ input: { ...input, ...overrides }, variables: policy.variables, budget })
}

describe('PolicyCompiler', () => {
  it.each([
    ['validation', 'object.spec.replicas', 'must evaluate to bool but got dyn'],
    ['validation', '1', 'must evaluate to bool but got int'],
    ['messageExpression', 'object.metadata.name', 'must evaluate to string but got dyn'],
    ['auditAnnotation', '1', 'must evaluate to one of [string null_type] but got int'],
    ['applyConfiguration', 'Object.spec{}', 'must evaluate to Object but got Object.spec'],
    ['jsonPatch', '[1]', 'must evaluate to list(JSONPatch) but got list(int)'],
  ] as const)('rejects %s %s: %s', (role, expression, message) => {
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
  ] as const)('reports an undeclared reference in %s %s', (role, expression, part) => {
    expect(createCompiler().compile(role, expression).message).toContain(part)
  })

  it('allows params in all policy match conditions, and variables in stored policies', () => {
    const policy = createCompiler()
    policy.addVariable('x', '1')
    expect(policy.compile('newPolicyMatchCondition', 'params == null').message).toBe('')
    expect(policy.compile('policyMatchCondition', 'variables.x == 1').message).toBe('')
  })

  it('declares params only if the policy has a paramKind', () => {
    expect(createCompiler().compile('validation', 'params == null').message).toBe('')
    expect(createCompiler({ hasParams: false }).compile('validation', 'params == null').message).toContain(
      "reference to 'params'",
    )
  })

  it('limits new expressions to the previous minor version', () => {
    expect([usableMinor(36, 'stored'), usableMinor(36, 'new')]).toEqual([36, 35])
  })

  it('type-checks against a schema if one is provided', () => {
    const structs = new Map([['T', new Map([['spec', types.int]])]])
    const typed = { provider: createTypeProvider(structs), object: types.struct('T') }
    const policy = new PolicyCompiler({ minor: 36, hasParams: false, typed })
    expect(policy.compile('validation', 'object.missing == 1').message).toContain("undefined field 'missing'")
    expect(policy.compile('validation', 'object.spec == 1').message).toBe('')
    // The API server's type checker does not declare `authorizer.requestResource`.
    expect(
      policy.compile('validation', "authorizer.requestResource.check('get').allowed()").message,
    ).toContain('authorizer')
  })
})

describe('variables', () => {
  it('are evaluated once and charged to the first expression that uses them', () => {
    const policy = createCompiler()
    policy.addVariable('sum', 'object.spec.list.map(x, x * 2).sum()')
    const usesSum = policy.compile('validation', 'variables.sum == 12')
    const sharedGroup = createGroup(policy)
    const [first, second] = [sharedGroup.evaluate(usesSum), sharedGroup.evaluate(usesSum)]
    if (first.kind !== 'value' || second.kind !== 'value') return expect.unreachable()
    expect([first.value, second.value]).toEqual([true, true])
    expect(first.cost).toBeGreaterThan(second.cost)
    expect(sharedGroup.remaining).toBe(10_000_000 - first.cost - second.cost)
  })

  it('fail only the expressions that depend on them', () => {
    const policy = createCompiler()
    policy.addVariable('bad', '1 / 0')
    const outcome = createGroup(policy).evaluate(policy.compile('validation', 'variables.bad == 1'))
    expect(outcome).toMatchObject({
      kind: 'error',
      message:
        'expression \'variables.bad == 1\' resulted in error: composited variable "bad" fails to evaluate: division by zero',
    })
    expect(
      createGroup(policy).evaluate(policy.compile('validation', 'variables.bad == 1 || true')),
    ).toMatchObject({
      kind: 'value',
      value: true,
    })
  })

  it('cannot be used before they are declared', () => {
    const policy = createCompiler()
    expect(policy.addVariable('early', 'variables.late').message).toContain("undefined field 'late'")
  })
})

describe('EvaluationGroup', () => {
  it('stops when the cost budget is exhausted', () => {
    const policy = createCompiler()
    const expensive = policy.compile('validation', 'lists.range(1000).size() == 1000')
    const limitedGroup = createGroup(policy, {}, 1500)
    expect(limitedGroup.evaluate(expensive).kind).toBe('value')
    expect(limitedGroup.evaluate(expensive)).toEqual({
      kind: 'outOfBudget',
      message: 'validation failed due to running out of cost budget, no further validation rules will be run',
    })
    expect(limitedGroup.evaluate(policy.compile('validation', 'true')).kind).toBe('outOfBudget')
    expect(budgets.matchConditions).toBe(2_500_000)
  })

  it('reports the authorization check that it needs', () => {
    const policy = createCompiler()
    const expression = "authorizer.requestResource.check('get').allowed()"
    const compiled = policy.compile('validation', expression)
    const outcome = createGroup(policy).evaluate(compiled)
    if (outcome.kind !== 'unanswered') return expect.unreachable()
    expect(outcome.query).toMatchObject({
      kind: 'resource',
      verb: 'get',
      subject: { username: 'ada' },
      resource: { group: 'apps', resource: 'deployments', namespace: 'shop', name: 'web' },
    })
    const authorized = createGroup(policy, { authorize: () => ({ decision: 'allow', reason: '' }) })
    expect(authorized.evaluate(compiled)).toMatchObject({ kind: 'value', value: true })
  })

  it('uses null for a missing namespace and omits unset request fields', () => {
    const policy = createCompiler()
    const compiled = policy.compile('validation', 'namespaceObject == null && !has(request.subResource)')
    expect(createGroup(policy).evaluate(compiled)).toMatchObject({ kind: 'value', value: true })
  })

  it('tolerates malformed objects and special keys', () => {
    const policy = createCompiler()
    const object = JSON.parse('{"__proto__": {"x": 1}, "constructor": 2}')
    const compiled = policy.compile('validation', "has(object.constructor) && object['__proto__'].x == 1")
    expect(createGroup(policy, { object }).evaluate(compiled)).toMatchObject({ kind: 'value', value: true })
    const absent = policy.compile('validation', 'has(object.toString)')
    expect(createGroup(policy, { object }).evaluate(absent)).toMatchObject({ kind: 'value', value: false })
    expect(createGroup(policy, { object: 5, namespaceObject: 'x' }).evaluate(absent).kind).not.toBe(
      'outOfBudget',
    )
  })
})

describe('patches', () => {
  function patch(role: 'applyConfiguration' | 'jsonPatch', expression: string) {
    const policy = createCompiler()
    const outcome = createGroup(policy).evaluate(policy.compile(role, expression))
    if (outcome.kind !== 'value') throw new Error(JSON.stringify(outcome))
    return outcome.value
  }

  it('convert to JSON', () => {
    const value = patch(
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
    const value = patch('applyConfiguration', 'Object{spec: Object.spec{a: [Object.spec.b{}]}}')
    if (!(value instanceof ObjectValue)) return expect.unreachable()
    expect(findTypeNameErrors(value)).toEqual([
      'unexpected type name "Object.spec.b", expected "Object.spec.a", which matches field name path from root Object type',
    ])
  })

  it('expose JSONPatch operations and their values', () => {
    const value = patch(
      'jsonPatch',
      "[JSONPatch{op: 'add', path: '/spec/' + jsonpatch.escapeKey('a/b'), value: 1}]",
    )
    const [operation] = value instanceof ListValue ? [...value] : []
    if (!(operation instanceof JsonPatchValue)) return expect.unreachable()
    expect([operation.op, operation.path, operation.value]).toEqual(['add', '/spec/a~1b', 1n])
    expect(showValue(operation)).toContain('JSONPatch')
  })
})
