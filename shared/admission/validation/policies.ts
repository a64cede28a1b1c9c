import { sameJson } from '#shared/apiserver/go/index.ts'
import {
  duplicate,
  type FieldProblem,
  forbidden,
  invalid,
  notSupported,
  required,
} from '#shared/apiserver/schema/problem.ts'
import { validateLabelSelector } from '#shared/apiserver/validation/selectors.ts'
import type { PolicyCompiler } from '#shared/cel/kubernetes/index.ts'
import {
  byteLength,
  dnsSubdomainErrors,
  type Fields,
  fieldsOf,
  listOf,
  qualifiedNameErrors,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'
import {
  createCompiler,
  type ExpressionContext,
  toCompileErrors,
  validateMatchConditions,
} from './expressions.ts'
import { isCelIdentifier, validateDns1035Label } from './identifiers.ts'
import { validateEnum, validateNamedRules } from './rules.ts'

const maxAuditAnnotations = 20
const maxValueExpressionBytes = 5 * 1024

export function validatePolicy(object: Fields, old: Fields | null, minor: number): readonly FieldProblem[] {
  const spec = fieldsOf(object.spec)
  const isMutating = object.kind === 'MutatingAdmissionPolicy'
  const hasParams = spec.paramKind !== undefined && spec.paramKind !== null
  const oldSpec = fieldsOf(old?.spec)
  // Mutating policies can refer to `variables` even if they declare none.
  const hasVariables = isMutating || listOf(spec.variables).length > 0
  const context: ExpressionContext = { minor, hasParams, hasVariables, stored: storedExpressions(oldSpec) }
  const isUnchanged =
    old !== null &&
    sameJson(spec.paramKind ?? null, oldSpec.paramKind ?? null) &&
    sameJson(listOf(spec.matchConditions), listOf(oldSpec.matchConditions))
  const validator = new ExpressionValidator(context, stringOf(fieldsOf(object.metadata).name))
  return [
    ...validateEnum(spec.failurePolicy, ['Fail', 'Ignore'], 'spec.failurePolicy'),
    ...(hasParams ? validateParamKind(fieldsOf(spec.paramKind)) : []),
    ...validateMatchConstraints(spec.matchConstraints, isMutating),
    ...(isUnchanged ? [] : validateMatchConditions(spec.matchConditions, context, 'spec.matchConditions')),
    ...validator.checkVariables(spec.variables),
    ...(isMutating ? validator.checkMutations(spec.mutations) : validator.checkValidations(spec)),
    ...(isMutating
      ? validateRequiredEnum(spec.reinvocationPolicy, ['IfNeeded', 'Never'], 'spec.reinvocationPolicy')
      : []),
  ]
}

export function validateBinding(object: Fields): readonly FieldProblem[] {
  const spec = fieldsOf(object.spec)
  const name = stringOf(spec.policyName)
  const isValidating = object.kind === 'ValidatingAdmissionPolicyBinding'
  return [
    ...(name === ''
      ? [required('spec.policyName')]
      : dnsSubdomainErrors(name).map(message => invalid('spec.policyName', name, message))),
    ...(spec.paramRef === undefined ? [] : validateParamRef(fieldsOf(spec.paramRef))),
    ...(spec.matchResources === undefined
      ? []
      : validateMatchResources(spec.matchResources, 'spec.matchResources')),
    ...(isValidating
      ? validateActions(stringsOf(spec.validationActions))
      : validateMutatingOperations(spec.matchResources, 'spec.matchResources.resourceRules.operations')),
  ]
}

function validateRequiredEnum(
  value: unknown,
  allowed: readonly string[],
  field: string,
): readonly FieldProblem[] {
  return stringOf(value) === '' ? [required(field)] : validateEnum(value, allowed, field)
}

function storedExpressions(spec: Fields): ReadonlySet<string> {
  const expressions = new Set<string>()
  for (const part of ['matchConditions', 'validations', 'auditAnnotations', 'mutations'])
    for (const item of listOf(spec[part])) {
      const { expression, messageExpression, valueExpression, applyConfiguration, jsonPatch } = fieldsOf(item)
      const patchExpressions = [fieldsOf(applyConfiguration).expression, fieldsOf(jsonPatch).expression]
      for (const text of [expression, messageExpression, valueExpression, ...patchExpressions])
        expressions.add(stringOf(text))
    }
  return expressions
}

function validateParamKind({ apiVersion: rawApiVersion, kind: rawKind }: Fields): readonly FieldProblem[] {
  const [apiVersion, kind] = [stringOf(rawApiVersion), stringOf(rawKind)]
  const [field, parts] = ['spec.paramKind.apiVersion', apiVersion.split('/')]
  const errors: FieldProblem[] = []
  if (apiVersion === '') errors.push(required(field))
  else if (parts.length > 2)
    errors.push(invalid(field, apiVersion, `unexpected GroupVersion string: ${apiVersion}`))
  else {
    const [group, version] = parts.length === 2 ? [parts[0] ?? '', parts[1] ?? ''] : ['', apiVersion]
    const groupErrors = group === '' ? [] : dnsSubdomainErrors(group)
    if (groupErrors.length > 0) errors.push(invalid(field, group, groupErrors.join(',')))
    const versionErrors = validateDns1035Label(version)
    if (version === '') errors.push(invalid(field, apiVersion, 'version must be specified'))
    else if (versionErrors.length > 0) errors.push(invalid(field, version, versionErrors.join(',')))
  }
  const kindErrors = validateDns1035Label(kind.toLowerCase())
  if (kind === '') errors.push(required('spec.paramKind.kind'))
  else if (kindErrors.length > 0) {
    const text = `may have mixed case, but should otherwise match: ${kindErrors.join(',')}`
    errors.push(invalid('spec.paramKind.kind', kind, text))
  }
  return errors
}

function validateMatchConstraints(constraints: unknown, isMutating: boolean): readonly FieldProblem[] {
  const field = 'spec.matchConstraints'
  if (constraints === undefined || constraints === null) return [required(field)]
  const { resourceRules } = fieldsOf(constraints)
  return [
    ...validateMatchResources(constraints, field),
    ...(listOf(resourceRules).length === 0 ? [required(`${field}.resourceRules`)] : []),
    ...(isMutating ? validateMutatingOperations(constraints, `${field}.resourceRules.operations`) : []),
  ]
}

/** Mutating policies do not support DELETE. */
function validateMutatingOperations(match: unknown, field: string): readonly FieldProblem[] {
  const allowed = ['*', 'CONNECT', 'CREATE', 'UPDATE']
  return listOf(fieldsOf(match).resourceRules)
    .flatMap(rule => stringsOf(fieldsOf(rule).operations))
    .flatMap(operation => (allowed.includes(operation) ? [] : [notSupported(field, operation, allowed)]))
}

function validateMatchResources(match: unknown, field: string): readonly FieldProblem[] {
  const { matchPolicy, namespaceSelector, objectSelector, resourceRules, excludeResourceRules } =
    fieldsOf(match)
  return [
    // Defaults are applied before validation, so absent fields are not errors.
    ...validateEnum(matchPolicy, ['Equivalent', 'Exact'], `${field}.matchPolicy`),
    ...validateLabelSelector(namespaceSelector, `${field}.namespaceSelector`),
    ...validateLabelSelector(objectSelector, `${field}.objectSelector`),
    ...validateNamedRules(resourceRules, `${field}.resourceRules`),
    ...validateNamedRules(excludeResourceRules, `${field}.excludeResourceRules`),
  ]
}

function validateParamRef({
  name: rawName,
  selector,
  parameterNotFoundAction,
}: Fields): readonly FieldProblem[] {
  const name = stringOf(rawName)
  const hasSelector = selector !== undefined && selector !== null
  const conflictMessage = 'name and selector are mutually exclusive'
  return [
    ...(name !== '' && hasSelector ? [forbidden('spec.paramRef.name', conflictMessage)] : []),
    ...(hasSelector ? validateLabelSelector(selector, 'spec.paramRef.selector') : []),
    ...(name !== '' && hasSelector ? [forbidden('spec.paramRef.selector', conflictMessage)] : []),
    ...(name === '' && !hasSelector
      ? [required('spec.paramRef', 'one of name or selector must be specified')]
      : []),
    ...validateRequiredEnum(
      parameterNotFoundAction,
      ['Deny', 'Allow'],
      'spec.paramRef.parameterNotFoundAction',
    ),
  ]
}

function validateActions(actions: readonly string[]): readonly FieldProblem[] {
  const field = 'spec.validationActions'
  if (actions.length === 0) return [required(field, 'at least one validation action is required')]
  const errors = actions.flatMap((action, index) => [
    ...validateEnum(action, ['Audit', 'Deny', 'Warn'], `${field}[${index}]`),
    ...(actions.indexOf(action) < index ? [duplicate(`${field}[${index}]`, action)] : []),
  ])
  const conflictMessage =
    'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)'
  return actions.includes('Deny') && actions.includes('Warn')
    ? [...errors, invalid(field, actions, conflictMessage)]
    : errors
}

/** Validates a policy's expressions. Each one can use the variables declared before it. */
class ExpressionValidator {
  readonly #context: ExpressionContext
  readonly #policyName: string
  readonly #variables: { readonly name: string; readonly expression: string }[] = []

  constructor(context: ExpressionContext, policy: string) {
    this.#context = context
    this.#policyName = policy
  }

  checkVariables(variables: unknown): readonly FieldProblem[] {
    return listOf(variables).flatMap((item, index) => {
      const { name: rawName, expression: rawExpression } = fieldsOf(item)
      const [name, expression, field] = [
        stringOf(rawName),
        stringOf(rawExpression),
        `spec.variables[${index}]`,
      ]
      const errors: FieldProblem[] = []
      if (name.trim() === '') errors.push(required(`${field}.name`, 'name is not specified'))
      else if (!isCelIdentifier(name))
        errors.push(invalid(`${field}.name`, name, 'must be a valid CEL identifier'))
      if (expression.trim() === '')
        return [...errors, required(`${field}.expression`, 'expression is not specified')]
      const compiled = this.#createCompiler(expression).compile('variable', expression)
      this.#variables.push({ name, expression })
      return [...errors, ...toCompileErrors(compiled, expression, `${field}.expression`)]
    })
  }

  checkValidations({ validations, auditAnnotations }: Fields): readonly FieldProblem[] {
    const annotations = listOf(auditAnnotations).map(fieldsOf)
    if (listOf(validations).length === 0 && annotations.length === 0)
      return ['spec.validations', 'spec.auditAnnotations'].map(field =>
        required(field, 'validations or auditAnnotations must contain at least one item'),
      )
    const errors = listOf(validations).flatMap((item, index) =>
      this.#checkValidation(fieldsOf(item), `spec.validations[${index}]`),
    )
    if (annotations.length > maxAuditAnnotations) {
      const text = `must not have more than ${maxAuditAnnotations} auditAnnotations`
      errors.push(invalid('spec.auditAnnotations', annotations, text))
    }
    const keys = annotations.map(({ key }) => stringOf(key))
    for (const [index, annotation] of annotations.entries()) {
      const field = `spec.auditAnnotations[${index}]`
      errors.push(...this.#checkAnnotation(annotation, field))
      const key = keys[index] ?? ''
      if (keys.indexOf(key) < index) errors.push(duplicate(`${field}.key`, key))
    }
    return errors
  }

  checkMutations(mutations: unknown): readonly FieldProblem[] {
    const items = listOf(mutations)
    if (items.length === 0) return [required('spec.mutations', 'mutations must contain at least one item')]
    return items.flatMap((item, index) => this.#checkMutation(fieldsOf(item), `spec.mutations[${index}]`))
  }

  #createCompiler(expression: string): PolicyCompiler {
    const compiler = createCompiler(this.#context, expression)
    for (const { name, expression: source } of this.#variables) compiler.addVariable(name, source)
    return compiler
  }

  #compile(role: Parameters<PolicyCompiler['compile']>[0], expression: string, field: string) {
    return toCompileErrors(this.#createCompiler(expression).compile(role, expression), expression, field)
  }

  #checkValidation(validation: Fields, field: string): readonly FieldProblem[] {
    const [expression, message, messageExpression] = [
      stringOf(validation.expression),
      stringOf(validation.message),
      stringOf(validation.messageExpression),
    ]
    const errors: FieldProblem[] = []
    if (expression.trim() === '') errors.push(required(`${field}.expression`, 'expression is not specified'))
    else errors.push(...this.#compile('validation', expression, `${field}.expression`))
    const isBlank = (text: string): boolean => text !== '' && text.trim() === ''
    if (isBlank(messageExpression))
      errors.push(invalid(`${field}.messageExpression`, messageExpression, 'must be non-empty if specified'))
    else if (messageExpression !== '')
      errors.push(...this.#compile('messageExpression', messageExpression, `${field}.messageExpression`))
    if (isBlank(message)) errors.push(invalid(`${field}.message`, message, 'must be non-empty if specified'))
    else if (/[\n\r]/.test(message.trim()))
      errors.push(invalid(`${field}.message`, message, 'must not contain line breaks'))
    const reasons = ['Forbidden', 'Invalid', 'RequestEntityTooLarge']
    return [...errors, ...validateEnum(validation.reason, reasons, `${field}.reason`)]
  }

  #checkAnnotation(
    { key: rawKey, valueExpression: rawExpression }: Fields,
    field: string,
  ): readonly FieldProblem[] {
    const [key, source] = [stringOf(rawKey), stringOf(rawExpression)]
    const name = `${this.#policyName}/${key}`
    const errors: FieldProblem[] =
      this.#policyName === ''
        ? [invalid(`${field}.key`, key, 'requires metadata.name be non-empty')]
        : qualifiedNameErrors(name).map(message => invalid(`${field}.key`, name, message))
    const expression = source.trim()
    const path = `${field}.valueExpression`
    if (expression === '') return [...errors, required(path, 'valueExpression is not specified')]
    if (byteLength(expression) > maxValueExpressionBytes)
      return [...errors, required(path, `must not exceed ${maxValueExpressionBytes} bytes in length`)]
    const compiled = this.#createCompiler(source).compile('auditAnnotation', expression)
    return [...errors, ...toCompileErrors(compiled, source, path)]
  }

  #checkMutation(mutation: Fields, field: string): readonly FieldProblem[] {
    const patchType = stringOf(mutation.patchType)
    if (patchType === '') return [required(`${field}.patchType`)]
    const fieldsByPatchType = {
      JSONPatch: ['jsonPatch', 'applyConfiguration'],
      ApplyConfiguration: ['applyConfiguration', 'jsonPatch'],
    } as const
    if (patchType !== 'JSONPatch' && patchType !== 'ApplyConfiguration')
      return [notSupported(`${field}.patchType`, patchType, ['ApplyConfiguration', 'JSONPatch'])]
    const [requiredField, forbiddenField] = fieldsByPatchType[patchType]
    const hasForbiddenField = mutation[forbiddenField] !== undefined && mutation[forbiddenField] !== null
    const conflictErrors = hasForbiddenField
      ? [
          invalid(
            `${field}.${forbiddenField}`,
            `{${forbiddenField}}`,
            `must not be specified when patchType is ${patchType}`,
          ),
        ]
      : []
    if (mutation[requiredField] === undefined || mutation[requiredField] === null)
      return [
        required(`${field}.${requiredField}`, `must be specified when patchType is ${patchType}`),
        ...conflictErrors,
      ]
    const expression = stringOf(fieldsOf(mutation[requiredField]).expression).trim()
    const path = `${field}.${requiredField}.expression`
    return [
      ...(expression === '' ? [required(path)] : this.#compile(requiredField, expression, path)),
      ...conflictErrors,
    ]
  }
}
