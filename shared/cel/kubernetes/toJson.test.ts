import { describe, expect, it } from 'vitest'
import { CelError, ListValue, ServerPanic, type Value } from '../values/value.ts'
import {
  EvaluationGroup,
  JsonPatchValue,
  NonJsonValue,
  ObjectValue,
  PolicyCompiler,
  toGoFields,
  toPatchJson,
} from './index.ts'

// The expected values are responses from a Kubernetes 1.36 API server.

const kind = { group: 'apps', version: 'v1', kind: 'Deployment' }
const resource = { group: 'apps', version: 'v1', resource: 'deployments' }
const request = {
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
} as const
const object = { list: [1, 2], nested: [[1], { a: [null] }], map: { a: { b: null } }, nil: null }

function evaluate(expression: string, inputObject: unknown = object): Value {
  const compiler = new PolicyCompiler({ minor: 36, hasParams: false })
  const compiled = compiler.compile('jsonPatch', `[JSONPatch{op: 'add', path: '/x', value: ${expression}}]`)
  const input = {
    object: inputObject,
    oldObject: null,
    params: null,
    request,
    namespaceObject: null,
    authorize: () => undefined,
  }
  const group = new EvaluationGroup({ input, variables: compiler.variables, budget: 10_000_000 })
  const outcome = group.evaluate(compiled)
  if (outcome.kind !== 'value' || !(outcome.value instanceof ListValue)) throw new Error(compiled.message)
  const [operation] = [...outcome.value]
  if (!(operation instanceof JsonPatchValue)) throw new Error('expected a JSONPatch operation')
  return operation.value ?? null
}

/** Returns the JSON text, the error prefixed with `!`, or `panic`. */
function toPatchText(expression: string): string {
  const json = toPatchJson(evaluate(expression))
  if (json instanceof ServerPanic) return 'panic'
  return json instanceof CelError ? `!${json.message}` : JSON.stringify(json)
}

const invalidTypeError = (type: string): string => `!proto: invalid type: ${type}`
const listLiteralError = invalidTypeError('[]ref.Val')
const mapLiteralError = invalidTypeError('map[ref.Val]ref.Val')

describe('a patch value at the top level, in an object field and in a nested list', () => {
  it.each([
    ['true', 'true', '{"a":true}', '{"a":[true]}'],
    ['9007199254740993', '"9007199254740993"', '{"a":9007199254740992}', '{"a":[9007199254740992]}'],
    ['7u', '7', '{"a":7}', '{"a":[7]}'],
    ["b'ab'", '"YWI="', '{"a":"YWI="}', '{"a":["YWI="]}'],
    ['null', 'null', invalidTypeError('structpb.NullValue'), invalidTypeError('structpb.NullValue')],
    ['object.nil', 'null', invalidTypeError('structpb.NullValue'), invalidTypeError('structpb.NullValue')],
    ["duration('1h30m')", '"5400s"', invalidTypeError('time.Duration'), invalidTypeError('time.Duration')],
    [
      "timestamp('2024-01-01T00:00:00Z')",
      '"2024-01-01T00:00:00Z"',
      invalidTypeError('time.Time'),
      invalidTypeError('time.Time'),
    ],
    ['type(1)', "!type conversion not supported for 'type'", '{"a":"int"}', '{"a":["int"]}'],
    ['optional.none()', '!optional.none() dereference', '{"a":null}', '{"a":[null]}'],
    [
      "optional.of(duration('1s'))",
      '"1s"',
      invalidTypeError('time.Duration'),
      invalidTypeError('time.Duration'),
    ],
    ['[1]', '[1]', '{"a":[1]}', listLiteralError],
    ['[[1]]', '[[1]]', listLiteralError, listLiteralError],
    ['[1].map(x, [x])', '[[1]]', listLiteralError, listLiteralError],
    ["{'k': 1}", '{"k":1}', '{"a":{"k":1}}', mapLiteralError],
    ["{'k': {'l': 1}}", '{"k":{"l":1}}', mapLiteralError, mapLiteralError],
    ["'a,b'.split(',')", '["a","b"]', invalidTypeError('[]string'), invalidTypeError('[]string')],
    ["'a,b'.split(',').map(x, x)", '["a","b"]', '{"a":["a","b"]}', listLiteralError],
    ['[1] + [2]', '[1,2]', '{"a":[1,2]}', '{"a":[[1,2]]}'],
    ['lists.range(1) + [2]', '[0,2]', '{"a":[0,2]}', '{"a":[[0,2]]}'],
    ['[[1]] + [[2]]', '[[1],[2]]', listLiteralError, listLiteralError],
    ['object.list', '[1,2]', '{"a":[1,2]}', '{"a":[[1,2]]}'],
    ['object.nested', '[[1],{"a":[null]}]', '{"a":[[1],{"a":[null]}]}', '{"a":[[[1],{"a":[null]}]]}'],
    ['object.map', '{"a":{"b":null}}', '{"a":{"a":{"b":null}}}', '{"a":[{"a":{"b":null}}]}'],
    [
      '{1: 2}',
      "!unsupported type conversion from 'int' to string",
      `!fail to convert field "a": map key '\\x01' is of type types.Int, not string`,
      mapLiteralError,
    ],
    [
      '{true: 2}',
      "!type conversion error from bool to 'string'",
      '!fail to convert field "a": map key %!q(types.Bool=true) is of type types.Bool, not string',
      mapLiteralError,
    ],
    [
      "{duration('1s'): 2}",
      "!type conversion error from 'Duration' to 'string'",
      '!fail to convert field "a": map key "1s" is of type types.Duration, not string',
      mapLiteralError,
    ],
    ['{type(1): 2}', "!type conversion not supported for 'type'", '{"a":{"int":2}}', mapLiteralError],
    [
      "quantity('1Gi')",
      "!type conversion error from 'Quantity' to '*structpb.Value'",
      invalidTypeError('*resource.Quantity'),
      invalidTypeError('*resource.Quantity'),
    ],
    [
      'authorizer',
      "!type conversion error from 'kubernetes.authorization.Authorizer' to '*structpb.Value'",
      invalidTypeError('*types.Err'),
      invalidTypeError('*types.Err'),
    ],
    [
      "JSONPatch{op: 'add', path: '/a'}",
      '!cannot convert to native type: *structpb.Value',
      invalidTypeError('*mutation.JSONPatchVal'),
      invalidTypeError('*mutation.JSONPatchVal'),
    ],
    [
      "double('-Infinity')",
      '!json: error calling MarshalJSON for type *structpb.Value: proto: google.protobuf.Value.number_value: invalid -Inf value',
      '!json: error calling MarshalJSON for type *structpb.Struct: proto: google.protobuf.Value.number_value: invalid -Inf value',
      '!json: error calling MarshalJSON for type *structpb.Struct: proto: google.protobuf.Value.number_value: invalid -Inf value',
    ],
  ])('converts %s like the API server', (expression, atTopLevel, inField, inList) => {
    expect(toPatchText(expression)).toBe(atTopLevel)
    expect(toPatchText(`Object{a: ${expression}}`)).toBe(inField)
    expect(toPatchText(`Object{a: [dyn(${expression})]}`)).toBe(inList)
  })
})

describe('concatenated lists', () => {
  it.each([
    ['[Object.a{z: 1}] + [Object.a{z: 2}]', '[{"z":1},{"z":2}]'],
    ["{'k': [Object.a{}] + [Object.a{}]}", '{"k":[{},{}]}'],
    [
      "[dyn(Object.a{d: duration('1s'), n: 9007199254740993})] + [1]",
      '[{"d":"1s","n":"9007199254740993"},1]',
    ],
    ['[dyn(type(1))] + [1]', '["int",1]'],
    ["[dyn(url('http://a/'))] + [1]", '!unsupported conversion to ref.Val: (*url.URL)http://a/'],
    ['[dyn(authorizer)] + [1]', '!no such overload'],
    ['[[Object.a{}]] + [[Object.a{}]]', 'panic'],
    ['[Object.a{}] + []', 'panic'],
  ])('converting %s yields %s', (expression, expected) => expect(toPatchText(expression)).toBe(expected))
})

describe('the precedence of panics and conversion errors', () => {
  it.each([
    ['[Object{}]', 'panic'],
    ["{'k': [optional.of(Object{})]}", 'panic'],
    ["[dyn(duration('1s')), dyn(Object{})]", 'panic'],
    ['[dyn(type(1)), dyn(Object{})]', "!type conversion not supported for 'type'"],
    ['Object{a: [Object.a{b: {1: 2}}]}', invalidTypeError('*types.Err')],
    [
      "Object{a: duration('1s'), b: {1: 2}}",
      '!fail to convert field "b": map key \'\\x01\' is of type types.Int, not string',
    ],
  ])('converting %s yields %s', (expression, expected) => expect(toPatchText(expression)).toBe(expected))
})

describe('a field of an apply configuration', () => {
  const fieldValue = (expression: string): unknown => {
    const value = evaluate(`Object{a: ${expression}}`)
    if (!(value instanceof ObjectValue)) return expect.unreachable()
    const fields = toGoFields(value)
    return fields instanceof CelError ? fields.message : fields.a
  }

  it.each([
    ["duration('1h30m')", 'time.Duration', '1h30m0s', '5400000000000'],
    [
      "timestamp('2024-01-01T00:00:00Z')",
      'time.Time',
      '2024-01-01 00:00:00 +0000 UTC',
      'time.Date(2024, time.January, 1, 0, 0, 0, 0, time.UTC)',
    ],
    ['null', 'structpb.NullValue', 'NULL_VALUE', '0'],
    ['255u', 'uint64', '255', '0xff'],
    ["b'ab'", '[]uint8', '[97 98]', '[]uint8{0x61, 0x62}'],
    ["'a,b'.split(',')", '[]string', '[a b]', '[]string{"a", "b"}'],
    ["[{'l': 'm'}]", 'map[ref.Val]ref.Val', 'map[l:m]', 'map[ref.Val]ref.Val{"l":"m"}'],
    ["url('http://a/')", '*url.URL', 'http://a/', '(*url.URL)(0xc000000000)'],
  ])('wraps %s as the Go type %s', (expression, type, printed, literal) => {
    const value = fieldValue(expression)
    const foreign = Array.isArray(value) ? value[0] : value
    if (!(foreign instanceof NonJsonValue)) return expect.unreachable()
    expect([foreign.type, String(foreign), foreign.literal]).toEqual([type, printed, literal])
  })

  it('converts JSON-compatible values to plain JSON', () => {
    expect(fieldValue('[dyn(1), object.list]')).toEqual([1, [1, 2]])
    expect(fieldValue('9007199254740993')).toBe(9007199254740993n)
  })
})

it('handles very deeply nested objects', () => {
  let deepObject: unknown = 1
  for (let level = 0; level < 20_000; level += 1) deepObject = { a: [deepObject] }
  for (const expression of ['object', 'Object{a: object}', '[object] + [object]'])
    expect(toPatchJson(evaluate(expression, deepObject))).not.toBeInstanceOf(CelError)
})
