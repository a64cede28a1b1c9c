import { randomValue, type SeededRandom, type Value } from './patchRandom.ts'

type Schema = { [name: string]: Value }

const fieldNames = ['a', 'b', 'c', 'd']

/** Generates a structural CRD schema with constraints, defaults and validation rules. */
export function randomCrdSchema(random: SeededRandom): Schema {
  return {
    type: 'object',
    properties: {
      apiVersion: { type: 'string' },
      kind: { type: 'string' },
      metadata: { type: 'object' },
      spec: nodeSchema(random, 3),
      status: nodeSchema(random, 2),
    },
    ...(random.isOneIn(6) ? { required: ['spec'] } : {}),
  }
}

function nodeSchema(random: SeededRandom, depth: number): Schema {
  const schema = baseSchema(random, depth)
  if (random.isOneIn(5)) schema.nullable = true
  return schema
}

function baseSchema(random: SeededRandom, depth: number): Schema {
  const kind = depth === 0 ? random.below(6) : random.below(12)
  switch (kind) {
    case 0:
      return withRules(random, numberSchema(random), ['self < 5', 'self >= oldSelf', 'self != 3'])
    case 1:
    case 2:
      return withRules(random, stringSchema(random), [
        "self != 'b'",
        'self == oldSelf',
        "self.startsWith('a')",
      ])
    case 3:
      return { type: 'boolean' }
    case 4:
      return {
        'x-kubernetes-int-or-string': true,
        ...(random.isOneIn(2) ? { anyOf: [{ type: 'integer' }, { type: 'string' }] } : {}),
      }
    case 5:
      return withDefault(
        random,
        { type: 'integer', ...(random.isOneIn(3) ? { enum: [1, 2, 4] } : {}) },
        [1, 2, 9],
      )
    case 6:
    case 7:
      return listSchema(random, depth)
    case 8:
      return {
        type: 'object',
        additionalProperties: nodeSchema(random, depth - 1),
        ...(random.isOneIn(3) ? { minProperties: 1, maxProperties: 2 } : {}),
      }
    case 9:
      return { ...objectSchema(random, depth), 'x-kubernetes-preserve-unknown-fields': true }
    default:
      return withRules(random, withCombinators(random, objectSchema(random, depth)), [
        '!has(self.a)',
        'has(self.b)',
        'has(self.a) == has(oldSelf.a)',
        '!has(self.c) || has(self.d)',
      ])
  }
}

function numberSchema(random: SeededRandom): Schema {
  const schema: Schema = { type: random.pick(['integer', 'integer', 'number']) }
  if (random.isOneIn(3)) schema.minimum = random.pick([0, 2, 1.5])
  if (random.isOneIn(3)) schema.maximum = random.pick([3, 7])
  if (random.isOneIn(5)) schema.exclusiveMinimum = true
  if (random.isOneIn(5)) schema.exclusiveMaximum = true
  if (random.isOneIn(5)) schema.multipleOf = random.pick([2, 0.5, 1.5])
  if (random.isOneIn(4)) schema.format = random.pick(['int32', 'int64', 'float', 'double', 'unknown'])
  return withDefault(random, schema, [1, 4])
}

const formats = [
  ...[
    'date',
    'date-time',
    'duration',
    'ipv4',
    'ipv6',
    'cidr',
    'mac',
    'uuid',
    'uuid4',
    'byte',
    'hostname',
    'uri',
  ],
  ...[
    'email',
    'hexcolor',
    'rgbcolor',
    'isbn',
    'creditcard',
    'ssn',
    'password',
    'unknown',
    'k8s-short-name',
    'bsonobjectid',
  ],
]

export const formatSamples: readonly string[] = [
  ...[
    '',
    'a',
    'abc',
    'b',
    'ä',
    '2024-02-29',
    '2023-02-29',
    '2024-02-29T12:00:00Z',
    '2024-02-29t24:00:00z',
    '1h30m',
  ],
  ...[
    '2 days',
    '1.2.3.4',
    '01.2.3.4',
    '1.2.3',
    '::1',
    '::ffff:1.2.3.4',
    '1::2::3',
    '10.0.0.0/8',
    '::/129',
    '::/0',
  ],
  ...[
    '01:23:45:67:89:ab',
    '0123.4567.89ab',
    '01-23',
    '123e4567-e89b-42d3-a456-426614174000',
    'YQ==',
    'YQ',
    'a.b-c.example',
  ],
  ...[
    '-a',
    'http://a/b?c',
    '/a b',
    'a b',
    'a@b',
    'x <a@b.c>',
    '#fff',
    'rgb(1, 2,3)',
    '978-0321751041',
    '0321751043',
  ],
  ...[
    '4111 1111 1111 1111',
    '123-45-6789',
    '507f1f77bcf86cd799439011',
    'Ab',
    'PT1H',
    '1',
    '*',
    'http://[::1]:80/',
  ],
]

function stringSchema(random: SeededRandom): Schema {
  const schema: Schema = { type: 'string' }
  if (random.isOneIn(3)) schema.format = random.pick(formats)
  if (random.isOneIn(6)) schema.minLength = 2
  if (random.isOneIn(6)) schema.maxLength = random.pick([1, 5])
  if (random.isOneIn(6)) schema.pattern = random.pick(['^a+$', 'b', '\\d{4}', '(?i)^A'])
  if (random.isOneIn(6)) schema.enum = ['a', 'b', 'abc']
  return withDefault(random, schema, ['a', 'abc'])
}

function listSchema(random: SeededRandom, depth: number): Schema {
  const schema: Schema = { type: 'array', items: nodeSchema(random, depth - 1) }
  const kind = random.below(6)
  if (kind === 0) return { ...schema, items: { type: 'string' }, 'x-kubernetes-list-type': 'set' }
  if (kind <= 2)
    return {
      type: 'array',
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': kind === 1 ? ['a'] : ['a', 'b'],
      items: {
        type: 'object',
        required: ['a'],
        properties: {
          a: { type: 'string' },
          b: { type: 'integer', default: 1 },
          c: nodeSchema(random, depth - 1),
        },
      },
    }
  if (random.isOneIn(4)) schema.minItems = 1
  if (random.isOneIn(4)) schema.maxItems = 2
  if (random.isOneIn(8)) schema['x-kubernetes-list-type'] = 'atomic'
  return schema
}

function objectSchema(random: SeededRandom, depth: number): Schema {
  const properties: Schema = {}
  for (let remaining = 1 + random.below(3); remaining > 0; remaining -= 1)
    properties[random.pick(fieldNames)] = nodeSchema(random, depth - 1)
  const schema: Schema = { type: 'object', properties }
  if (random.isOneIn(4)) schema.required = [random.pick(fieldNames)]
  return random.isOneIn(6) ? { ...schema, default: {} } : schema
}

function withCombinators(random: SeededRandom, schema: Schema): Schema {
  const branch = (): Value =>
    random.pick<Value>([
      { required: ['a'] },
      { required: ['b'] },
      { properties: { a: { not: { enum: ['a', 1] } } } },
    ])
  if (random.isOneIn(6)) schema.anyOf = [branch(), branch()]
  if (random.isOneIn(6)) schema.oneOf = [branch(), branch()]
  if (random.isOneIn(6)) schema.allOf = [branch(), branch()]
  if (random.isOneIn(8)) schema.not = branch()
  return schema
}

function withDefault(random: SeededRandom, schema: Schema, values: readonly Value[]): Schema {
  return random.isOneIn(5) ? { ...schema, default: random.pick(values) } : schema
}

function withRules(random: SeededRandom, schema: Schema, rules: readonly string[]): Schema {
  if (!random.isOneIn(3)) return schema
  const rule: Schema = { rule: random.pick(rules) }
  if (random.isOneIn(4)) rule.message = 'custom message'
  if (random.isOneIn(4)) rule.messageExpression = "'computed ' + 'message'"
  if (random.isOneIn(4))
    rule.reason = random.pick([
      'FieldValueForbidden',
      'FieldValueRequired',
      'FieldValueInvalid',
      'FieldValueDuplicate',
    ])
  return { ...schema, 'x-kubernetes-validations': [rule] }
}

/**
 * Generates a value that mostly conforms to the schema.
 * @param invalidOneIn about one in this many nodes ignores the schema; 0 for none
 */
export function generateValue(random: SeededRandom, schema: Value, invalidOneIn: number): Value {
  const fields = schema as Schema
  if (invalidOneIn > 0 && random.isOneIn(invalidOneIn)) return randomValue(random, 2)
  if (random.isOneIn(25)) return null
  if (fields['x-kubernetes-int-or-string'] === true) return random.pick([1, 'a'])
  switch (fields.type) {
    case 'integer':
      return random.pick([0, 1, 2, 3, 4, 6, 8, 2 ** 33])
    case 'number':
      return random.pick([0, 1.5, 2, 3.25, 7, 1e300])
    case 'string':
      return random.pick(formatSamples)
    case 'boolean':
      return random.isOneIn(2)
    case 'array':
      return Array.from({ length: random.below(4) }, () =>
        generateValue(random, fields.items ?? {}, invalidOneIn),
      )
    default:
      return generateObject(random, fields, invalidOneIn)
  }
}

function generateObject(random: SeededRandom, schema: Schema, invalidOneIn: number): Value {
  const object: Schema = {}
  for (const [name, property] of Object.entries((schema.properties ?? {}) as Schema))
    if (!random.isOneIn(3)) object[name] = generateValue(random, property, invalidOneIn)
  const additional = schema.additionalProperties
  for (let remaining = random.below(3); remaining > 0; remaining -= 1) {
    if (additional !== undefined)
      object[random.pick(fieldNames)] = generateValue(random, additional, invalidOneIn)
    else if (random.isOneIn(4)) object.undeclared = randomValue(random, 1)
  }
  return object
}

/** Returns a copy of the value with random branches regenerated. */
export function mutateValue(random: SeededRandom, schema: Value, value: Value, invalidOneIn: number): Value {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return random.isOneIn(3) ? generateValue(random, schema, invalidOneIn) : value
  const properties = ((schema as Schema).properties ?? {}) as Schema
  const copy = { ...value }
  for (const [name, property] of Object.entries(properties))
    if (copy[name] !== undefined && random.isOneIn(2))
      copy[name] = mutateValue(random, property, copy[name] ?? null, invalidOneIn)
  return copy
}
