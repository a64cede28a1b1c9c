import { at, isMapping, type Json, type JsonObject, objectOf } from '#shared/kube/index.ts'
import { listFields, ManifestMutator, type Mutation, replaceAt } from './manifestMutator.ts'

const schemas: readonly Json[] = [
  {},
  { type: 'string' },
  { type: 'object' },
  { minLength: 1 },
  { properties: { a: {} } },
]
const anyValues: readonly Json[] = [
  null,
  true,
  false,
  0,
  -1,
  1.5,
  '',
  ' ',
  'a',
  'a\nb',
  [],
  ['a'],
  [{}],
  {},
  { a: 1 },
]

/** Well-typed values for the fields of JSONSchemaProps. */
const keywordValues: readonly (readonly [string, readonly Json[]])[] = [
  ['type', ['string', 'object', 'array', 'integer', 'number', 'boolean', 'null', 'int']],
  ['id $schema $ref title description format', ['a', 'date-time', 'byte']],
  ['pattern', ['^a+$', '(?=a)', '(a', '[z-a]', 'a{2000}', '(a)\\1', '\\p{L}', '(?<n>a)', '*']],
  ['default example', anyValues],
  ['default', anyValues],
  [
    'maximum minimum multipleOf maxLength minLength maxItems minItems maxProperties minProperties',
    [-1, 0, 3, 1e6],
  ],
  ['nullable uniqueItems exclusiveMaximum exclusiveMinimum', [true, false]],
  [
    'x-kubernetes-preserve-unknown-fields x-kubernetes-embedded-resource x-kubernetes-int-or-string',
    [true, false],
  ],
  ['x-kubernetes-list-type x-kubernetes-map-type', ['atomic', 'set', 'map', 'granular']],
  ['required enum x-kubernetes-list-map-keys', [[], ['name'], ['a', 'a']]],
  ['not items additionalProperties additionalItems externalDocs', [...schemas, true, false]],
  ['allOf anyOf oneOf items', schemas.map(schema => [schema])],
  [
    'properties patternProperties definitions dependencies',
    schemas.flatMap(schema => [{ a: schema }, { metadata: schema }]),
  ],
]

export const rulesByType: Readonly<Record<string, readonly string[]>> = {
  string: [
    "self.matches('^[a-z]+$')",
    "self.split('.').all(part, part.contains('a'))",
    "self.replace('a', 'bbb').contains(self)",
    "self.indexOf('a') < 3",
    "url(self).getHost().matches('a+')",
    '!format.dns1123Label().validate(self).hasValue()',
    "duration(self) > duration('1s')",
    "['a', 'b'].exists(part, self.startsWith(part))",
  ],
  array: [
    'self.all(a, self.exists_one(b, a == b))',
    'self.isSorted()',
    "self.join(',').matches('^[a-z,]+$')",
    'sets.contains(self, oldSelf)',
    'self.map(a, a.name).all(name, name.size() < 9)',
    'self.distinct().size() == self.size()',
  ],
  object: [
    "self.all(key, self[key].contains('a'))",
    "self.?name.orValue('').matches('a+')",
    'has(self.name)',
  ],
}
const anyRules = ['self == oldSelf', 'self > 1', 'size(self) < 9', 'true ||\nfalse', 'true']
const messages = ["'bad'", "'bad: ' + self", "'bad: ' + string(self)", "'bad: %s'.format([self])", 'self']

/** Makes one random change to a CRD. None of the methods knows which changes are valid. */
export class CrdMutator extends ManifestMutator {
  override mutate(crd: JsonObject, isUpdate: boolean): Mutation {
    const method = this.pick(['typo', 'typo', 'typo', 'value', 'graft', 'keyword', 'keyword', 'rule'])
    if (method === 'typo') return super.mutate(crd, isUpdate)
    const fields = listFields(crd).filter(({ path }) => path[0] === 'spec')
    const objects = fields.filter(({ value }) => isMapping(value))
    const nodes = objects.filter(({ path }) =>
      /(openAPIV3Schema|properties,[^,]+|items|Of,\d|Properties)$/.test(path.join()),
    )
    const { path, value } = this.pick(method === 'value' ? fields : method === 'graft' ? objects : nodes)
    let change: Json
    if (method === 'value') change = this.pick(anyValues)
    else if (method === 'graft') change = this.pick(objects).value
    else change = method === 'rule' ? this.#createRule(value) : this.#createKeyword()
    const replacement = method === 'value' ? change : { ...objectOf(value), ...objectOf(change) }
    return {
      description: `${method} at ${path.join('.')}: ${JSON.stringify(change).slice(0, 200)}`,
      object: objectOf(replaceAt(crd, path, replacement)),
    }
  }

  #createKeyword(): JsonObject {
    const [keywords, values] = this.pick(keywordValues)
    return { [this.pick(keywords.split(' '))]: this.pick(values) }
  }

  #createRule(schema: Json): JsonObject {
    const rule = this.pick([...anyRules, ...(rulesByType[String(at(schema, 'type'))] ?? [])])
    return { 'x-kubernetes-validations': [{ rule, messageExpression: this.pick(['', this.pick(messages)]) }] }
  }
}
