import {
  type FieldManager,
  type Fields,
  fieldsOf,
  getFieldManagers,
  identityOf,
  isMapping,
  type KubeObject,
  listOf,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'
import { type MatchCondition, readMatchConditions } from './conditions.ts'
import { bindingFields, findUnknownField, policyFields } from './knownFields.ts'
import { type Rule, readRules } from './rules.ts'
import { type LabelSelector, readSelector } from './selectors.ts'
import { readStringSetting, type Setting } from './setting.ts'
import { readTypeChecking, type TypeChecking } from './typeChecking.ts'

export type PolicyFlavor = 'validating' | 'mutating'

/** matchConstraints of a policy or matchResources of a binding. */
export interface MatchResources {
  readonly matchPolicy: Setting<string>
  readonly namespaceSelector: LabelSelector
  readonly objectSelector: LabelSelector
  /** In a binding, empty means everything that the policy matches. */
  readonly rules: readonly Rule[]
  readonly excludeRules: readonly Rule[]
}

export interface ParamKind {
  readonly apiVersion: string
  readonly kind: string
}

interface Validation {
  readonly expression: string
  readonly message: string
  readonly messageExpression: string
  readonly reason: Setting<string>
}

interface AuditAnnotation {
  readonly key: string
  readonly valueExpression: string
}

interface Mutation {
  /** `ApplyConfiguration` or `JSONPatch`. */
  readonly patchType: string
  readonly expression: string
}

/** A validating or mutating admission policy. Each `Setting` records whether it is explicit or a default. */
export interface Policy {
  /** The first field that Gatehouse does not model. */
  readonly unknownField?: string | undefined
  readonly flavor: PolicyFlavor
  readonly name: string
  readonly apiVersion: string
  readonly failurePolicy: Setting<string>
  readonly paramKind: ParamKind | null
  readonly match: MatchResources
  readonly matchConditions: readonly MatchCondition[]
  readonly variables: readonly MatchCondition[] // Variables have the same fields.
  readonly validations: readonly Validation[]
  readonly auditAnnotations: readonly AuditAnnotation[]
  readonly mutations: readonly Mutation[]
  /** Mutating only. */
  readonly reinvocationPolicy: Setting<string> | null
  readonly typeChecking: TypeChecking
  readonly managers: readonly FieldManager[]
}

interface ParamRef {
  /** Empty when the reference is by selector. */
  readonly name: string
  /** Empty means the request's namespace, or a cluster-scoped parameter. */
  readonly namespace: string
  readonly selector: LabelSelector | null
  /** `Deny`, `Allow`, or empty if unset. Newer servers require it; older ones default to `Allow`. */
  readonly notFoundAction: string
}

export interface Binding
  extends Pick<Policy, 'unknownField' | 'flavor' | 'name' | 'apiVersion' | 'managers'> {
  readonly policyName: string
  readonly paramRef: ParamRef | null
  /** Null means everything that the policy matches. */
  readonly match: MatchResources | null
  /** Validating only: `Deny`, `Warn`, `Audit`. */
  readonly validationActions: readonly string[]
}

export function readPolicy(object: KubeObject): Policy {
  const flavor = getFlavor(object)
  const spec = fieldsOf(object.spec)
  const match = readMatch(spec.matchConstraints)
  return {
    flavor,
    name: identityOf(object).name,
    apiVersion: stringOf(object.apiVersion),
    failurePolicy: readStringSetting(spec.failurePolicy, 'Fail'),
    paramKind: readParamKind(spec.paramKind),
    match,
    matchConditions: readMatchConditions(spec.matchConditions),
    variables: readMatchConditions(spec.variables),
    validations: listOf(spec.validations).map(readValidation),
    auditAnnotations: listOf(spec.auditAnnotations).map(readAuditAnnotation),
    mutations: listOf(spec.mutations).map(readMutation),
    reinvocationPolicy: flavor === 'mutating' ? readStringSetting(spec.reinvocationPolicy, 'Never') : null,
    unknownField: findUnknownField(spec, 'spec', policyFields),
    typeChecking: readTypeChecking(object, flavor === 'validating', match.rules),
    managers: getFieldManagers(object),
  }
}

export function readBinding(object: KubeObject): Binding {
  const spec = fieldsOf(object.spec)
  return {
    flavor: getFlavor(object),
    name: identityOf(object).name,
    apiVersion: stringOf(object.apiVersion),
    policyName: stringOf(spec.policyName),
    paramRef: isMapping(spec.paramRef) ? readParamRef(spec.paramRef) : null,
    match: isMapping(spec.matchResources) ? readMatch(spec.matchResources) : null,
    validationActions: stringsOf(spec.validationActions),
    unknownField: findUnknownField(spec, 'spec', bindingFields),
    managers: getFieldManagers(object),
  }
}

function getFlavor(object: KubeObject): PolicyFlavor {
  return stringOf(object.kind).startsWith('Mutating') ? 'mutating' : 'validating'
}

function readMatch(value: unknown): MatchResources {
  const fields = fieldsOf(value)
  return {
    matchPolicy: readStringSetting(fields.matchPolicy, 'Equivalent'),
    namespaceSelector: readSelector(fields.namespaceSelector),
    objectSelector: readSelector(fields.objectSelector),
    rules: readRules(fields.resourceRules),
    excludeRules: readRules(fields.excludeResourceRules),
  }
}

// Before v1beta1, paramKind had `group` and `version` instead of `apiVersion`.
function readParamKind(value: unknown): ParamKind | null {
  if (!isMapping(value)) return null
  const legacyApiVersion = [stringOf(value.group), stringOf(value.version)]
    .filter(part => part !== '')
    .join('/')
  return { apiVersion: stringOf(value.apiVersion) || legacyApiVersion, kind: stringOf(value.kind) }
}

function readParamRef(fields: Fields): ParamRef {
  return {
    name: stringOf(fields.name),
    namespace: stringOf(fields.namespace),
    selector: isMapping(fields.selector) ? readSelector(fields.selector) : null,
    notFoundAction: stringOf(fields.parameterNotFoundAction),
  }
}

function readValidation(value: unknown): Validation {
  const fields = fieldsOf(value)
  return {
    expression: stringOf(fields.expression),
    message: stringOf(fields.message),
    messageExpression: stringOf(fields.messageExpression),
    reason: readStringSetting(fields.reason, 'Invalid'),
  }
}

function readAuditAnnotation(value: unknown): AuditAnnotation {
  const fields = fieldsOf(value)
  return { key: stringOf(fields.key), valueExpression: stringOf(fields.valueExpression) }
}

function readMutation(value: unknown): Mutation {
  const fields = fieldsOf(value)
  const patchType = stringOf(fields.patchType)
  const body = fieldsOf(fields[mutationRole(patchType)])
  // Early versions of the API had `expression` directly on the mutation.
  return { patchType, expression: stringOf(body.expression) || stringOf(fields.expression) }
}

export const policyKind = (flavor: PolicyFlavor): string =>
  flavor === 'mutating' ? 'MutatingAdmissionPolicy' : 'ValidatingAdmissionPolicy'

/** The field that contains a mutation's expression, which is also the expression's role. */
export const mutationRole = (patchType: string): 'jsonPatch' | 'applyConfiguration' =>
  patchType === 'JSONPatch' ? 'jsonPatch' : 'applyConfiguration'

export const getMutationPath = (patchType: string, index: number): string =>
  `spec.mutations[${index}].${mutationRole(patchType)}.expression`
