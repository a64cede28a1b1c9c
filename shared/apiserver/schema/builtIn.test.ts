import { describe, expect, it } from 'vitest'
import { validateBuiltInSchema } from './builtIn.ts'
import { validateBuiltInMetadata } from './metadata.ts'
import { getUnknownFieldWarnings, toErrorStatus } from './problem.ts'

const ref = (name: string) => ({ allOf: [{ $ref: `#/components/schemas/${name}` }], default: {} })
const core = 'io.k8s.api.core.v1'
const stringSchema = { type: 'string' }

const schemas = {
  'io.k8s.api.apps.v1.Deployment': {
    type: 'object',
    properties: {
      apiVersion: stringSchema,
      kind: stringSchema,
      metadata: ref('io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'),
      spec: ref('io.k8s.api.apps.v1.DeploymentSpec'),
      status: { type: 'object', required: ['x'], properties: { x: stringSchema } },
    },
  },
  'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta': {
    type: 'object',
    properties: {
      name: stringSchema,
      namespace: stringSchema,
      uid: stringSchema,
      labels: { type: 'object', additionalProperties: stringSchema },
      creationTimestamp: ref('io.k8s.apimachinery.pkg.apis.meta.v1.Time'),
    },
  },
  'io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector': {
    type: 'object',
    properties: { matchLabels: { type: 'object', additionalProperties: stringSchema } },
  },
  'io.k8s.apimachinery.pkg.apis.meta.v1.Time': { type: 'string', format: 'date-time' },
  'io.k8s.apimachinery.pkg.api.resource.Quantity': { oneOf: [{ type: 'string' }, { type: 'number' }] },
  'io.k8s.apimachinery.pkg.util.intstr.IntOrString': {
    format: 'int-or-string',
    oneOf: [{ type: 'integer' }, { type: 'string' }],
  },
  'io.k8s.api.apps.v1.DeploymentSpec': {
    type: 'object',
    required: ['selector', 'template'],
    properties: {
      replicas: { type: 'integer', format: 'int32' },
      paused: { type: 'boolean' },
      selector: ref('io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector'),
      template: {
        type: 'object',
        properties: {
          metadata: {
            type: 'object',
            properties: { labels: { type: 'object', additionalProperties: stringSchema } },
          },
          spec: ref(`${core}.PodSpec`),
        },
      },
    },
  },
  [`${core}.PodSpec`]: {
    type: 'object',
    required: ['containers'],
    properties: {
      containers: { type: 'array', items: ref(`${core}.Container`) },
    },
  },
  [`${core}.Container`]: {
    type: 'object',
    required: ['name'],
    properties: {
      name: stringSchema,
      image: stringSchema,
      imagePullPolicy: { ...stringSchema, enum: ['Never', 'Always', ''] },
      cpu: ref('io.k8s.apimachinery.pkg.api.resource.Quantity'),
      port: ref('io.k8s.apimachinery.pkg.util.intstr.IntOrString'),
      args: { type: 'array', items: stringSchema },
      secret: { ...stringSchema, format: 'byte' },
    },
  },
}

const deployment = (spec: unknown, podSpec: unknown = { containers: [{ name: 'a', image: 'i' }] }) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'd', namespace: 'n' },
  spec: {
    selector: { matchLabels: { a: 'b' } },
    template: { metadata: { labels: { a: 'b' } }, spec: podSpec },
    ...(spec as object),
  },
})

const validate = (object: unknown, root = 'io.k8s.api.apps.v1.Deployment') =>
  validateBuiltInSchema({ root, schemas }, object as never, { isUpdate: false })

const getMessages = (object: unknown, root?: string): readonly string[] =>
  validate(object, root).map(({ message }) => message)

describe('validateBuiltInSchema', () => {
  it('accepts a valid object', () => {
    expect(getMessages(deployment({}))).toEqual([])
  })

  it.each([
    [
      { replicas: 'x' },
      'json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32',
    ],
    [
      { replicas: 1.5 },
      'json: cannot unmarshal number 1.5 into Go struct field DeploymentSpec.spec.replicas of type int32',
    ],
    [
      { paused: 'true' },
      'json: cannot unmarshal string into Go struct field DeploymentSpec.spec.paused of type bool',
    ],
    [
      { selector: { matchLabels: { a: 1 } } },
      'json: cannot unmarshal number into Go struct field LabelSelector.spec.selector.matchLabels of type string',
    ],
  ])('fails to decode spec %j', (spec, message) => {
    expect(
      validate(deployment(spec))
        .filter(({ stage }) => stage === 'decode')
        .map(problem => problem.message),
    ).toEqual([message])
  })

  it.each([
    [
      { args: 'x' },
      'json: cannot unmarshal string into Go struct field Container.spec.template.spec.containers.args of type []string',
    ],
    [
      { cpu: 'x' },
      "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
    ],
    [{ port: true }, 'json: cannot unmarshal bool into Go value of type int32'],
    [{ secret: '!' }, 'illegal base64 data at input byte 0'],
  ])('fails to decode a container with %j', (fields, message) => {
    expect(getMessages(deployment({}, { containers: [{ name: 'a', image: 'i', ...fields }] }))).toEqual([
      message,
    ])
  })

  it.each([
    [{ containers: [] }, 'spec.template.spec.containers: Required value'],
    [{ containers: [{ image: 'i' }] }, 'spec.template.spec.containers[0].name: Required value'],
    [
      { containers: [{ name: 'a', image: 'i', imagePullPolicy: 'Later' }] },
      'spec.template.spec.containers[0].imagePullPolicy: Unsupported value: "Later": supported values: "Always", "Never"',
    ],
  ])('rejects pod spec %j', (podSpec, message) => {
    expect(getMessages(deployment({}, podSpec))).toEqual([message])
  })

  it('reports missing required fields', () => {
    expect(getMessages(deployment({ selector: null }))).toEqual(['spec.selector: Required value'])
  })

  it.each(['100m ', 'Gi'])('accepts the quantity %j, as the API server does', cpu => {
    expect(getMessages(deployment({}, { containers: [{ name: 'a', image: 'i', cpu }] }))).toEqual([])
  })

  it.each([
    ['Strict', 400, []],
    ['Warn', null, ['unknown field "spec.foo"', 'unknown field "spec.template.spec.containers[0].bar"']],
    ['Ignore', null, []],
  ] as const)('handles unknown fields with fieldValidation=%s', (validation, code, warnings) => {
    const problems = validate(
      deployment({ foo: 1 }, { containers: [{ name: 'a', image: 'i', bar: 2 }] }),
    ).toSorted((problem, otherProblem) => problem.field.localeCompare(otherProblem.field))
    const status = toErrorStatus(
      problems,
      { group: 'apps', version: 'v1', kind: 'Deployment', name: 'd' },
      validation,
    )
    expect(status?.code ?? null).toBe(code)
    if (status !== null)
      expect(status.message).toBe(
        'Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.foo", unknown field "spec.template.spec.containers[0].bar"',
      )
    expect(getUnknownFieldWarnings(problems, validation)).toEqual(warnings)
  })

  it('does not throw on malformed objects or schemas', () => {
    const circularSchemas = {
      A: { allOf: [{ $ref: '#/components/schemas/A' }] },
      B: { type: 'object', properties: { b: ref('B'), __proto__: 5 } },
    }
    for (const root of ['A', 'B', 'none', '__proto__', 'constructor'])
      for (const object of [
        {},
        { metadata: 5 },
        { spec: [null, [[]]] },
        JSON.parse('{"__proto__":{"a":1},"b":{"b":[1]}}'),
      ])
        expect(
          validateBuiltInSchema({ root, schemas: circularSchemas }, object as never, {
            isUpdate: true,
            old: null,
          }),
        ).toBeInstanceOf(Array)
  })
})

describe('finalizers', () => {
  const validateFinalizers = (apiVersion: string, finalizers: readonly string[]) =>
    validateBuiltInMetadata({ apiVersion, kind: 'X', metadata: { name: 'a', finalizers } }, null).map(
      ({ message }) => message,
    )

  it('must be standard or domain-qualified on built-in kinds', () => {
    expect(validateFinalizers('v1', ['orphan', 'kubernetes', 'example.com/a', 'cleanup'])).toEqual([
      'metadata.finalizers[3]: Invalid value: "cleanup": name is neither a standard finalizer name nor is it fully qualified',
    ])
  })

  it('may be unqualified on admission configurations', () => {
    expect(validateFinalizers('admissionregistration.k8s.io/v1', ['cleanup'])).toEqual([])
  })
})
