/** The fields of Kyverno 1.19's CRDs that Gatehouse models, or that cannot affect a result. */

import { findUnknownField, type KnownFields, policyFields } from '#shared/admission/model/knownFields.ts'
import type { EngineResource } from '../model.ts'
import { isLegacy } from './spec.ts'

const resourceKeys = 'annotations kinds name names namespaceSelector namespaces operations selector'
const filterKeys = 'clusterRoles resources roles subjects'

const getMatchFields = (path: string): KnownFields => ({
  [path]: `all any ${filterKeys}`,
  [`${path}.all`]: filterKeys,
  [`${path}.any`]: filterKeys,
  [`${path}.resources`]: resourceKeys,
  [`${path}.all.resources`]: resourceKeys,
  [`${path}.any.resources`]: resourceKeys,
})

const conditionKeys = 'key message operator value'
const exclusionKeys = 'controlName images restrictedField values'

/** Conditions are a mapping with `any` and `all`, or a list in the older syntax. */
const getConditionFields = (path: string): KnownFields => ({
  [path]: `all any ${conditionKeys}`,
  [`${path}.all`]: conditionKeys,
  [`${path}.any`]: conditionKeys,
})

const getContextFields = (path: string): KnownFields => ({
  [`${path}.context`]: 'apiCall configMap globalReference imageRegistry name variable',
  [`${path}.context.configMap`]: 'name namespace',
  [`${path}.context.variable`]: 'default jmesPath value',
  ...getConditionFields(`${path}.preconditions`),
})

/** The `deny` and `foreach` of a block. Loops can be nested `depth` times. */
const getBlockFields = (path: string, depth: number): KnownFields => ({
  [`${path}.deny`]: 'conditions',
  ...getConditionFields(`${path}.deny.conditions`),
  [`${path}.foreach`]:
    depth === 0 ? '' : 'anyPattern context deny elementScope foreach list pattern preconditions',
  ...(depth > 0 && {
    ...getContextFields(`${path}.foreach`),
    ...getBlockFields(`${path}.foreach`, depth - 1),
  }),
})

const overrideKeys = 'action namespaceSelector namespaces'

const legacyPolicy: KnownFields = {
  '': 'admission applyRules background emitWarning failurePolicy generateExisting generateExistingOnPolicyUpdate mutateExistingOnPolicyUpdate rules schemaValidation useServerSideApply validationFailureAction validationFailureActionOverrides webhookConfiguration webhookTimeoutSeconds',
  validationFailureActionOverrides: overrideKeys,
  webhookConfiguration: 'failurePolicy matchConditions timeoutSeconds',
  rules:
    'celPreconditions context exclude generate imageExtractors match mutate name preconditions reportProperties skipBackgroundRequests validate verifyImages',
  ...getMatchFields('rules.match'),
  ...getMatchFields('rules.exclude'),
  'rules.validate':
    'allowExistingViolations anyPattern assert cel deny failureAction failureActionOverrides foreach manifests message pattern podSecurity',
  'rules.validate.failureActionOverrides': overrideKeys,
  ...getContextFields('rules'),
  ...getBlockFields('rules.validate', 8),
  'rules.validate.podSecurity': 'exclude level version',
  'rules.validate.podSecurity.exclude': exclusionKeys,
  'rules.validate.cel': 'auditAnnotations expressions generate paramKind paramRef variables',
  'rules.validate.cel.expressions': policyFields.validations,
}

const celPolicy: KnownFields = {
  ...policyFields,
  '': 'auditAnnotations autogen evaluation failurePolicy matchConditions matchConstraints mutations reinvocationPolicy targetMatchConditions targetMatchConstraints validationActions validations variables webhookConfiguration',
  autogen: 'mutatingAdmissionPolicy podControllers validatingAdmissionPolicy',
  'autogen.podControllers': 'controllers',
  evaluation: 'admission background mode mutateExisting skipBackgroundRequests useServerSideApply',
  webhookConfiguration: 'timeoutSeconds',
}

const legacyException: KnownFields = {
  '': 'background conditions exceptions match podSecurity',
  exceptions: 'policyName ruleNames',
  podSecurity: exclusionKeys,
  ...getConditionFields('conditions'),
  ...getMatchFields('match'),
}

const celException: KnownFields = {
  '': 'allowedValues evaluationMode expiresAt images matchConditions policyRefs properties reportResult',
  matchConditions: 'expression name',
  policyRefs: 'kind name',
}

/** Kinds that Gatehouse never evaluates are not checked. */
export function findUnknownKyvernoField(resource: EngineResource): string | undefined {
  const find = (known: KnownFields): string | undefined =>
    findUnknownField(resource.object.spec, 'spec', known)
  if (resource.kind === 'PolicyException') return find(isLegacy(resource) ? legacyException : celException)
  if (/^(Cluster)?Policy$/.test(resource.kind)) return find(legacyPolicy)
  return /^(Namespaced)?(Validating|Mutating)Policy$/.test(resource.kind) ? find(celPolicy) : undefined
}
