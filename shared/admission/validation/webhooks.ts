import type { Field } from '#shared/apiserver/validation/field.ts'
import { labelSelector, stringFormat } from '#shared/apiserver/validation/formats.ts'
import {
  between,
  type Check,
  each,
  eachDistinct,
  evenIfAbsent,
  oneOf,
  optional,
  type Rule,
  reportDuplicate,
  required,
  sameRuleFor,
} from '#shared/apiserver/validation/rules.ts'
import {
  clientConfig,
  hasOnlyUnknownVersions,
  knownReviewVersions,
  reviewVersions,
} from '#shared/apiserver/validation/webhookClient.ts'
import { dnsSubdomainErrors, isEqual, listAt, objectsAt, stringOf, textAt } from '#shared/kube/index.ts'
import { matchConditionsRule } from './expressions.ts'
import { resourceRule } from './rules.ts'

const noSideEffectClasses: readonly string[] = ['None', 'NoneOnDryRun']
const sideEffectClasses: readonly string[] = ['None', 'NoneOnDryRun', 'Some', 'Unknown']

const webhookName = stringFormat(name => [
  dnsSubdomainErrors(name).join(',') ||
    (name.split('.').length < 3 && 'should be a domain with at least three segments separated by dots'),
])

const sideEffects = (allowed: readonly string[]): Check =>
  evenIfAbsent(field =>
    field.isSet ? oneOf(...allowed)(field) : field.required(`must specify one of ${allowed.join(', ')}`),
  )

const conditionsOf = (configuration: unknown) =>
  listAt(configuration, 'webhooks').map(hook => listAt(hook, 'matchConditions'))

/** Updates skip the checks that the stored object already violates. */
export function webhookConfiguration({ value, old }: Field): Rule {
  const oldHooks = objectsAt(old, 'webhooks')
  const hadSideEffects = oldHooks.some(hook => !noSideEffectClasses.includes(stringOf(hook.sideEffects)))
  const hadUnknownVersions = oldHooks.some(hook => hasOnlyUnknownVersions(hook.admissionReviewVersions))
  const hadDuplicates = new Set(oldHooks.map(hook => stringOf(hook.name))).size < oldHooks.length
  const oldConditions = conditionsOf(old)
  const storedExpressions = new Set(oldConditions.flat().map(condition => textAt(condition, 'expression')))
  const webhook: Rule = {
    name: required(webhookName),
    rules: each(resourceRule),
    failurePolicy: oneOf('Fail', 'Ignore'),
    matchPolicy: oneOf('Equivalent', 'Exact'),
    sideEffects: sideEffects(hadSideEffects ? sideEffectClasses : noSideEffectClasses),
    timeoutSeconds: between(1, 30, 'the timeout value must be between 1 and 30 seconds'),
    ...sameRuleFor('namespaceSelector objectSelector', labelSelector),
    reinvocationPolicy: oneOf('IfNeeded', 'Never'),
    clientConfig,
    matchConditions: isEqual(conditionsOf(value), oldConditions)
      ? []
      : matchConditionsRule({ hasParams: false, hasVariables: true, variables: [], storedExpressions }),
    admissionReviewVersions: required(
      reviewVersions(hadUnknownVersions),
      `must specify one of ${knownReviewVersions.join(', ')}`,
    ),
  }
  return { webhooks: eachDistinct(webhook, hadDuplicates ? [] : { name: optional(reportDuplicate) }, 'name') }
}
