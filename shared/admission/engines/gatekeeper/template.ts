/** A ConstraintTemplate's code. CEL takes precedence over Rego. Source: gatekeeper, pkg/drivers/k8scel. */

import { findUnknownField } from '#shared/admission/model/knownFields.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { once } from '#shared/async/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isMapping,
  type JsonObject,
  type KubeObject,
  listAt,
  listOf,
  objectOf,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { notListed } from '../matcher.ts'
import type { CheckOutcome, EngineContext, EngineRule } from '../model.ts'
import { compileAsNative, evaluateAsNative, mismatchToOutcome, readExpressions } from '../outcomes.ts'
import { createRegoRunner } from './rego.ts'

export interface TemplateCode {
  readonly rule: EngineRule
  /** The first field of the template that Gatehouse does not know. */
  readonly unknownField?: string | undefined
  run(constraint: KubeObject, context: EngineContext): CheckOutcome
}

const builtInVariables = [
  { name: 'anyObject', expression: 'object != null ? object : oldObject' },
  {
    name: 'params',
    expression: 'has(params.spec) && has(params.spec.parameters) ? params.spec.parameters : null',
  },
]

const knownFields = {
  '': 'crd targets',
  targets: 'code libs operations rego target',
  'targets.code': 'engine source',
  'targets.code.source':
    'failurePolicy generateVAP libs matchCondition matchConditions rego validations variables version',
}

export function readCode(template: KubeObject): TemplateCode {
  const [target] = listAt(template, 'spec', 'targets')
  const code = listAt(target, 'code')
  const indexOf = (engine: string): number => code.findIndex(item => textAt(item, 'engine') === engine)
  const [celIndex, regoIndex] = [indexOf('K8sNativeValidation'), indexOf('Rego')]
  const index = celIndex >= 0 ? celIndex : regoIndex
  const field = index < 0 ? 'spec.targets[0]' : `spec.targets[0].code[${index}].source`
  const source = fieldsOf(index < 0 ? target : at(code[index], 'source'))
  const { rule, run } = celIndex >= 0 ? readCelCode(source, field) : readRegoCode(source, field)
  const schema = at(template, 'spec', 'crd', 'spec', 'validation', 'openAPIV3Schema')
  const defaultedConstraints = new WeakMap<KubeObject, KubeObject>()
  const operations = stringsOf(at(target, 'operations'))
  const isLimited = operations.length > 0 && !operations.includes('*')
  return {
    rule,
    unknownField: findUnknownField(template.spec, 'spec', knownFields),
    run: (constraint, context) => {
      const { enforcementPoint, request } = context
      if (isLimited && enforcementPoint === 'admission' && !operations.includes(request.operation))
        return mismatchToOutcome(notListed('spec.targets[0].operations', operations, request.operation))
      const defaultedConstraint =
        defaultedConstraints.get(constraint) ?? withDefaultParameters(constraint, schema)
      defaultedConstraints.set(constraint, defaultedConstraint)
      const hasNoOperation = context.isBareObject === true || enforcementPoint === 'audit'
      const operation = '' as TraceRequest['operation']
      return run(
        defaultedConstraint,
        hasNoOperation ? { ...context, request: { ...request, operation } } : context,
      )
    },
  }
}

function withDefaults(value: unknown, schema: unknown): unknown {
  if (Array.isArray(value)) return value.map(item => withDefaults(item, at(schema, 'items')))
  if (!isMapping(value)) return value
  const properties = Object.entries(fieldsOf(at(schema, 'properties')))
    .map(([name, property]) => [name, withDefaults(at(value, name) ?? at(property, 'default'), property)])
    .filter(([, propertyValue]) => propertyValue !== undefined)
  return { ...value, ...Object.fromEntries(properties) }
}

function withDefaultParameters(constraint: KubeObject, schema: unknown): KubeObject {
  const parameters = withDefaults(at(constraint, 'spec', 'parameters') ?? at(schema, 'default'), schema)
  return parameters === undefined
    ? constraint
    : { ...constraint, spec: { ...fieldsOf(constraint.spec), parameters } }
}

const createRule = (
  field: string,
  language: EngineRule['language'],
  expressions: EngineRule['expressions'],
): EngineRule => ({
  name: '',
  field,
  type: 'validate',
  language,
  expressions,
  autogen: [],
})

function readCelCode(source: Fields, field: string): TemplateCode {
  // Gatekeeper's schema spells this key in the singular.
  const conditionsKey = 'matchCondition'
  const getProgram = once(() =>
    compileAsNative({
      paramKind: {},
      failurePolicy: source.failurePolicy ?? 'Fail',
      matchConditions: listOf(source[conditionsKey]),
      variables: [...builtInVariables, ...listOf(source.variables)],
      validations: listOf(source.validations),
    }),
  )
  const toTemplatePath = (path: string): string =>
    path.replace('matchConditions', conditionsKey).replace('spec', field)
  return {
    rule: createRule(field, 'cel', [
      ...readExpressions('condition', `${field}.${conditionsKey}`, source[conditionsKey]),
      ...readExpressions('variable', `${field}.variables`, source.variables),
      ...readExpressions('validation', `${field}.validations`, source.validations),
    ]),
    run: (constraint, context) =>
      evaluateAsNative(getProgram(), objectOf(constraint), toTemplatePath, context),
  }
}

function readRegoCode(source: Fields, field: string): TemplateCode {
  const rego = textAt(source, 'rego')
  const run = createRegoRunner(
    { rego, libs: stringsOf(source.libs), version: source.version === 'v1' ? 'v1' : 'v0' },
    `${field}.rego`,
  )
  return {
    rule: createRule(field, 'rego', [{ role: 'rego', field: `${field}.rego`, source: rego, label: '' }]),
    run: (constraint, context) => run((at(constraint, 'spec', 'parameters') ?? {}) as JsonObject, context),
  }
}
