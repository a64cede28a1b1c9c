/** Finds the differences between two versions of a policy, binding or constraint that may allow more requests. */
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import {
  type Fields,
  fieldsOf,
  identityOf,
  isEqual,
  type KubeObject,
  listAt,
  listOf,
  textAt,
} from '#shared/kube/index.ts'
import { readActionRules } from '#shared/policy/rollout/kyvernoActions.ts'
import { describeValidations } from '#shared/policy/rollout/objects.ts'

const maxListedChecks = 10
/** These only affect how violations are reported. */
const reportingFields = new Set([
  'message',
  'messageExpression',
  'reason',
  'auditAnnotations',
  'background',
  'emitWarning',
])
/** The keys below these fields are chosen by the policy's author. */
const freeFormFields = new Set([
  'parameters',
  'pattern',
  'anyPattern',
  'assert',
  'context',
  'crd',
  'matchLabels',
  'annotations',
  'value',
])
/** A snapshot of manifests lacks the defaults that the API server adds. */
const defaults: Fields = {
  failurePolicy: 'Fail',
  matchPolicy: 'Equivalent',
  scope: '*',
  namespaceSelector: {},
  objectSelector: {},
  matchResources: {},
  admission: true,
  skipBackgroundRequests: true,
  allowExistingViolations: true,
  validationFailureAction: 'Audit',
}

function normalize(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(normalize)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value)
      .map(([key, item]) => [key, freeFormFields.has(key) ? item : normalize(item)] as const)
      .filter(([key, item]) => !reportingFields.has(key) && !isEqual(item, defaults[key])),
  )
}

export function findChangedFields(before: KubeObject, after: KubeObject): readonly string[] {
  const oldSpec = fieldsOf(normalize(before.spec))
  const newSpec = fieldsOf(normalize(after.spec))
  return Object.keys({ ...oldSpec, ...newSpec }).filter(key => !isEqual(oldSpec[key], newSpec[key]))
}

function findMissing(items: unknown, others: unknown): readonly unknown[] {
  const normalized = listOf(others).map(normalize)
  return listOf(items).filter(item => !normalized.some(other => isEqual(normalize(item), other)))
}

/** Kyverno's default action is Audit, so a rule can deny only if Enforce appears in it or in the policy. */
export function listEnforcedRules(policy: KubeObject): readonly Fields[] {
  const { validationFailureAction, validationFailureActionOverrides } = fieldsOf(policy.spec)
  return readActionRules(policy)
    .map(({ spec }) => spec)
    .filter(rule =>
      /"enforce"/i.test(JSON.stringify([rule, validationFailureAction, validationFailureActionOverrides])),
    )
}

/** Validations, rules and the Deny action have their own warnings. */
function mayAllowMore(field: string, before: KubeObject, after: KubeObject): boolean {
  const oldItems = listAt(before, 'spec', field)
  const newItems = listAt(after, 'spec', field)
  if (field === 'variables') return findMissing(oldItems, newItems).length > 0
  if (field === 'matchConditions') return findMissing(newItems, oldItems).length > 0
  if (field === 'rules') return textAt(after, 'spec', 'applyRules') === 'One'
  return !['validations', 'validationActions', 'enforcementAction'].includes(field)
}

/** @param before an object that is enforced in the target */
export function describeSpecChanges(before: KubeObject, after: KubeObject): readonly string[] {
  const validations = findMissing(
    listAt(before, 'spec', 'validations'),
    listAt(after, 'spec', 'validations'),
  ).map(item => describeValidations([item]))
  const rules = findMissing(listEnforcedRules(before), listAt(after, 'spec', 'rules')).map(rule =>
    textAt(rule, 'name'),
  )
  const fields = findChangedFields(before, after)
    .filter(field => mayAllowMore(field, before, after))
    .map(field => `spec.${field}`)
  return [
    validations.length > 0 &&
      `The draft removes or changes these enforced validations, which may allow requests that are denied now: ${formatNameList(validations, maxListedChecks)}`,
    rules.length > 0 &&
      `The draft removes or changes these enforced rules, which may allow requests that are denied now: ${formatNameList(rules, maxListedChecks)}.`,
    fields.length > 0 &&
      `The draft changes ${formatNameList(fields, maxListedChecks)} of ${formatObjectName(before.kind, identityOf(before))}, which may allow requests that are denied now.`,
  ].filter(note => note !== false)
}
