import { expect, it } from 'vitest'
import { validateManifest } from '#renderer/components/yaml/validation.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'

const objectSchema = (properties: object) => ({ type: 'object', properties })
const stringSchema = { type: 'string' }
const kindSchema = (root: string, properties: object) => ({
  root,
  schemas: {
    [root]: objectSchema({
      apiVersion: stringSchema,
      kind: stringSchema,
      metadata: objectSchema({ name: stringSchema, generateName: stringSchema, namespace: stringSchema }),
      ...properties,
    }),
  },
})
const containers = { type: 'array', items: objectSchema({ image: stringSchema }) }
const schemas = new Map([
  [
    'apps/v1 Deployment',
    kindSchema('Deployment', { spec: objectSchema({ replicas: { type: 'integer' }, containers }) }),
  ],
  ['apps/v1 DaemonSet', kindSchema('DaemonSet', { spec: objectSchema({ containers }) })],
  ['example.com/v1 Limit', kindSchema('Limit', { maximum: { type: 'integer' } })],
])
const resources = ['Deployment', 'DaemonSet'].map(
  kind => ({ group: 'apps', version: 'v1', kind, resource: `${kind.toLowerCase()}s` }) as ResourceInfo,
)
const rules = (resourceNames: string) =>
  `[{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [${resourceNames}]}]`
/** Starts with an unrelated document, so that the tests also cover offsets in later documents. */
const header = (kind: string) =>
  `apiVersion: v1\nkind: Other\n---\napiVersion: admissionregistration.k8s.io/v1\nkind: ${kind}\nmetadata: {name: a}\n`
const policy = (spec: string, resourceNames = 'deployments', kind = 'ValidatingAdmissionPolicy') =>
  `${header(kind)}spec:\n  paramKind: {apiVersion: example.com/v1, kind: Limit}\n  matchConstraints: {resourceRules: ${rules(resourceNames)}}\n  ${spec}\n`
const policyWithValidation = (scalar: string, resourceNames?: string) =>
  policy(`validations:\n  - expression: ${scalar}`, resourceNames)
const validate = (text: string) =>
  validateManifest(text, schemas, 'full', { minor: 36, resources, functions: [] }).problems

it.each([
  ['a plain scalar', policyWithValidation('object.spec.replicaz >= 3')],
  ['single quotes', policyWithValidation(`'object.kind == ''x'' || object.spec.replicaz >= 3'`)],
  [
    'double quotes',
    policyWithValidation(String.raw`"object.kind == \"\u00e9\" ||\n object.spec.replicaz >= 3"`),
  ],
  ['a folded block', policyWithValidation('>-\n      true &&\n      object.spec.replicaz >= 3')],
  [
    'a literal block with CRLF',
    policyWithValidation('|\n      true &&\n        object.spec.replicaz >= 3').replaceAll('\n', '\r\n'),
  ],
  ['has()', policyWithValidation('has(object.spec.replicaz)')],
  ['an optional field', policyWithValidation('object.spec.?replicaz.hasValue()')],
  ['a variable', policy('variables: [{name: a, expression: object.spec.replicaz}]')],
  ['a match condition', policy('matchConditions: [{name: a, expression: oldObject.spec.replicaz > 1}]')],
  [
    'a message expression',
    policy('validations: [{expression: "true", messageExpression: string(object.spec.replicaz)}]'),
  ],
  [
    'an audit annotation',
    policy('auditAnnotations: [{key: a, valueExpression: string(object.spec.replicaz)}]'),
  ],
  [
    'a mutation',
    policy(
      'mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicaz}}"}}]',
      'deployments',
      'MutatingAdmissionPolicy',
    ),
  ],
  [
    'a webhook',
    `${header('ValidatingWebhookConfiguration')}webhooks:\n- name: a\n- rules: ${rules('deployments')}\n  matchConditions: [{name: a, expression: object.spec.replicaz > 1}]\n`,
  ],
])('marks and fixes a misspelled field in %s', (_name, text) => {
  const [problem, ...others] = validate(text)
  expect(others).toEqual([])
  expect(problem?.message).toBe("undefined field 'replicaz'. Did you mean replicas?")
  expect(text.slice(problem?.from, problem?.to)).toBe('replicaz')
  expect(validate(applyEdits(text, problem?.fix?.edits ?? []))).toEqual([])
})

it.each([
  ['params.maximun > 1', 'warning', "undefined field 'maximun'. Did you mean maximum?"],
  ["object.spec.containers.all(c, c.imag != '')", 'warning', "undefined field 'imag'. Did you mean image?"],
  [
    "object.spec.replicas == 'two'",
    'warning',
    "found no matching overload for '_==_' applied to '(int, string)'",
  ],
  ['objct.spec.replicas > 1', 'error', "undeclared reference to 'objct'. Did you mean object?"],
  ['size(object.kind >', 'error', "Unexpected end of expression: missing ')'."],
])('reports a problem in %s', (expression, severity, message) => {
  expect(validate(policyWithValidation(expression))).toMatchObject([{ severity, message }])
})

it.each(["object.metadata.namespace != ''", "authorizer.requestResource.check('get').allowed()"])(
  'accepts %s',
  expression => {
    expect(validate(policyWithValidation(expression))).toEqual([])
  },
)

it('reports which kinds are missing a field', () => {
  expect(validate(policyWithValidation('object.spec.replicas > 1', 'deployments, daemonsets'))).toMatchObject(
    [{ message: "DaemonSet: undefined field 'replicas'" }],
  )
})

it('notes the resources that it cannot type-check', () => {
  expect(validate(policyWithValidation('object.spec.replicaz > 1', '"*"'))).toMatchObject([
    { severity: 'note', message: expect.stringContaining('not type-checked for *') },
  ])
})
