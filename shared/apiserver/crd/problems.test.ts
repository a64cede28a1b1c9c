import { describe, expect, it } from 'vitest'
import { validateCrd } from './problems.ts'

/** Kubernetes 1.36. */
const minorVersion = 36

const schemaWithRule = (rule: object, fieldSchema: object = { type: 'integer' }) => ({
  type: 'object',
  properties: {
    spec: { type: 'object', properties: { x: { ...fieldSchema, 'x-kubernetes-validations': [rule] } } },
  },
})
const createCrd = (...schemas: readonly object[]) => ({
  spec: {
    versions: schemas.map((schema, index) => ({ name: `v${index}`, schema: { openAPIV3Schema: schema } })),
  },
})
const invalidFields = (object: Readonly<Record<string, unknown>>) =>
  validateCrd(object, minorVersion).map(({ field }) => field)

describe('CRD validation rules', () => {
  it('accepts rules that compile', () => {
    expect(validateCrd(createCrd(schemaWithRule({ rule: 'self > 1' })), minorVersion)).toEqual([])
  })

  it("reports the API server's message for a rule that does not compile", () => {
    const [problem] = validateCrd(createCrd(schemaWithRule({ rule: 'self == null' })), minorVersion)
    expect(problem?.message).toBe(
      'spec.validation.openAPIV3Schema.properties[spec].properties[x].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self == null","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:6: found no matching overload for \'_==_\' applied to \'(int, null)\'\n | self == null\n | .....^',
    )
  })

  it('includes the version in the field path if schemas differ', () => {
    const twoVersions = createCrd(schemaWithRule({ rule: 'self > 1' }), schemaWithRule({ rule: 'self.y' }))
    expect(invalidFields(twoVersions)).toEqual([
      'spec.versions[1].schema.openAPIV3Schema.properties[spec].properties[x].x-kubernetes-validations[0].rule',
    ])
  })

  it('rejects a non-string messageExpression', () => {
    const [field] = invalidFields(createCrd(schemaWithRule({ rule: 'self > 1', messageExpression: 'self' })))
    expect(field).toMatch(/messageExpression$/)
  })

  it('checks rules in items and additionalProperties', () => {
    const rules = { 'x-kubernetes-validations': [{ rule: '1' }] }
    const schema = {
      type: 'object',
      properties: {
        list: { type: 'array', items: { type: 'string', ...rules } },
        map: { type: 'object', additionalProperties: { type: 'string', ...rules } },
      },
    }
    expect(invalidFields(createCrd(schema))).toHaveLength(2)
  })

  it.each([{}, { spec: null }, { spec: { versions: [null, 1, { schema: [] }] } }])(
    'does not throw on the malformed CRD %j',
    object => expect(validateCrd(object, minorVersion)).toEqual([]),
  )
})

it('requires the CRD name to be plural.group', () => {
  const spec = { group: 'example.com', names: { plural: 'things' } }
  const getMessages = (name: string) =>
    validateCrd({ metadata: { name }, spec }, minorVersion).map(({ message }) => message)
  expect(getMessages('things.example.com')).toEqual([])
  expect(getMessages('other.example.com')).toEqual([
    'metadata.name: Invalid value: "other.example.com": must be spec.names.plural+"."+spec.group',
  ])
})

it('rejects an unsupported reason', () => {
  const invalid = createCrd(schemaWithRule({ rule: 'self > 1', reason: 'Because' }))
  expect(validateCrd(invalid, minorVersion).map(({ message }) => message)).toEqual([
    'spec.validation.openAPIV3Schema.properties[spec].properties[x].x-kubernetes-validations[0].reason: Unsupported value: "Because": supported values: "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"',
  ])
})
