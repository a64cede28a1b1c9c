/** Reads Kyverno's ClusterPolicy, Policy and cleanup policies. Only `validate.cel` is evaluated. */

import { allOperations, type Rule } from '#shared/admission/model/rules.ts'
import { once } from '#shared/async/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  findObject,
  guessResourceName,
  isSet,
  listAt,
  listOf,
  matchesName,
  objectOf,
  parseApiVersion,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { allOf } from '../matcher.ts'
import type {
  CheckOutcome,
  EngineAction,
  EngineCheck,
  EngineContext,
  EngineResource,
  EngineRule,
} from '../model.ts'
import {
  compileAsNative,
  evaluateAsNative,
  mismatchToOutcome,
  notEvaluated,
  readExpressions,
} from '../outcomes.ts'
import { type AutogenTarget, getLegacyAutogenTargets, rewriteLegacyRule } from './autogen.ts'
import { withExceptions } from './exceptions.ts'
import {
  getFilters,
  getNamespaceScope,
  parseKind,
  readExclude,
  readMatch,
  testWildcardSelector,
} from './match.ts'
import { createOwnNamespaceMatcher, failurePolicyOf, getOwnNamespaceConditions } from './spec.ts'

export function readLegacyChecks(policy: EngineResource): readonly EngineCheck[] {
  const spec = fieldsOf(policy.object.spec)
  if (policy.kind.endsWith('CleanupPolicy')) return [readCheck(policy, spec, 'spec', 'delete')]
  return listOf(spec.rules).map((entry, index) => {
    const type = (['mutate', 'generate', 'verifyImages'] as const).find(
      key => Object.keys(at(entry, key) ?? {}).length > 0,
    )
    return readCheck(policy, fieldsOf(entry), `spec.rules[${index}]`, type ?? 'validate')
  })
}

function readCheck(
  policy: EngineResource,
  rawRule: Fields,
  field: string,
  type: EngineRule['type'],
): EngineCheck {
  const spec = fieldsOf(policy.object.spec)
  const autogenTargets = type === 'delete' ? [] : getLegacyAutogenTargets(policy.object, rawRule)
  const cel = at(rawRule, 'validate', 'cel')
  const rule: EngineRule = {
    name: textAt(rawRule, 'name'),
    field,
    type,
    language: cel ? 'cel' : 'other',
    autogen: autogenTargets.map(({ kind }) => kind),
    expressions: [
      ...readExpressions('condition', `${field}.celPreconditions`, rawRule.celPreconditions),
      ...readExpressions('variable', `${field}.validate.cel.variables`, at(cel, 'variables')),
      ...readExpressions('validation', `${field}.validate.cel.expressions`, at(cel, 'expressions')),
    ],
  }
  const evaluator = createEvaluator(policy, rawRule, rule)
  const autogenVariants = autogenTargets.map(target => ({
    target,
    getEvaluator: once(() => createEvaluator(policy, rewriteLegacyRule(rawRule, target), rule)),
  }))
  const failureAction =
    textAt(rawRule, 'validate', 'failureAction') ||
    textAt(listAt(rawRule, 'verifyImages')[0], 'failureAction')
  return {
    rule,
    binding: null,
    actions: getActions(type, failureAction || textAt(spec, 'validationFailureAction'), spec),
    resources: toResourceRules(rawRule, type, autogenTargets),
    namespaces: [...getOwnNamespaceConditions(policy), ...getNamespaceScope(rawRule, field)],
    webhook: getWebhook(policy, rawRule, type),
    evaluate: context => {
      if (context.enforcementPoint === 'audit' && spec.background === false)
        return [
          {
            outcome: 'notMatched',
            field: 'spec.background',
            reason: 'Background scans are off for this policy.',
          },
        ]
      const { group, kind } = context.request.kind
      const autogenRules = autogenVariants.filter(
        ({ target }) => target.kind === kind && target.group === group,
      )
      const outcomes = [evaluator, ...autogenRules.map(({ getEvaluator }) => getEvaluator())].map(run =>
        run(context),
      )
      const matched = outcomes.filter(({ outcome }) => outcome !== 'notMatched')
      return matched.length > 0 ? matched : outcomes.slice(-1)
    },
  }
}

function getActions(type: EngineRule['type'], failureAction: string, spec: Fields): readonly EngineAction[] {
  if (type === 'mutate') return ['Mutate']
  if (type === 'generate') return ['Generate']
  if (type === 'delete') return ['Delete']
  const actions: EngineAction[] = type === 'verifyImages' ? ['Mutate'] : []
  if (failureAction.toLowerCase() === 'enforce') return ['Deny', ...actions]
  return spec.emitWarning === true ? ['Audit', 'Warn', ...actions] : ['Audit', ...actions]
}

function getWebhook(
  { object, ref }: EngineResource,
  rule: Fields,
  type: EngineRule['type'],
): EngineCheck['webhook'] {
  if (type === 'delete' || at(object, 'spec', 'admission') === false) return null
  const isMutating = type === 'verifyImages' || (type === 'mutate' && !isSet(rule, 'mutate', 'targets'))
  const isFineGrained = listAt(object, 'spec', 'webhookConfiguration', 'matchConditions').length > 0
  const suffix = isFineGrained ? ['finegrained', ref.namespace, ref.name] : []
  const segments = [isMutating ? 'mutate' : 'validate', failurePolicyOf(object).toLowerCase(), ...suffix]
  return { phase: isMutating ? 'mutating' : 'validating', path: `/${segments.filter(Boolean).join('/')}` }
}

function toResourceRules(
  rule: Fields,
  type: EngineRule['type'],
  autogenTargets: readonly AutogenTarget[],
): readonly Rule[] {
  const defaultOperations =
    type === 'mutate' || type === 'verifyImages' ? ['CREATE', 'UPDATE'] : allOperations
  return getFilters(rule.match).flatMap(({ resources }) => {
    const listedOperations = stringsOf(at(resources, 'operations'))
    const createRule = (group: string, version: string, resource: string): Rule => ({
      operations: listedOperations.length > 0 ? listedOperations : defaultOperations,
      apiGroups: [group],
      apiVersions: [version],
      resources: [resource],
      resourceNames: [],
      scope: '*',
    })
    return stringsOf(at(resources, 'kinds'))
      .map(parseKind)
      .flatMap(({ group, version, kind, subresource }) => {
        const resource = /[*?]/.test(kind) ? '*' : guessResourceName(kind)
        const baseRule = createRule(
          group,
          version,
          subresource === '' ? resource : `${resource}/${subresource}`,
        )
        return kind === 'Pod'
          ? [baseRule, ...autogenTargets.map(item => createRule(item.group, 'v1', item.resource))]
          : [baseRule]
      })
  })
}

/** Evaluates either the original rule or its autogen copy for one Pod controller. */
type RuleEvaluator = (context: EngineContext) => CheckOutcome

function createEvaluator(policy: EngineResource, rawRule: Fields, rule: EngineRule): RuleEvaluator {
  const { field } = rule
  const ruleName = textAt(rawRule, 'name')
  const matcher = allOf([
    readMatch(rawRule.match, `${field}.match`),
    createOwnNamespaceMatcher(policy),
    readExclude(rawRule.exclude, `${field}.exclude`),
  ])
  const run =
    rule.language === 'cel'
      ? createCelRunner(policy, rawRule, field)
      : () =>
          notEvaluated('The rule matches, but Gatehouse evaluates only Kyverno rules that use CEL.', field)
  return context => {
    const mismatch = matcher(context.matchInput)
    if (mismatch?.type === 'no') return { ...mismatchToOutcome(mismatch), ruleName }
    const outcome =
      mismatch === null ? withExceptions(context, ruleName, () => run(context)) : mismatchToOutcome(mismatch)
    return { ...outcome, ruleName, ...getActionOverrides(rawRule, rule, context) }
  }
}

function getActionOverrides(
  rawRule: Fields,
  { type }: EngineRule,
  { policy, matchInput }: EngineContext,
): Pick<CheckOutcome, 'actions' | 'uncertainty'> {
  const spec = fieldsOf(policy.object.spec)
  const ruleOverrides = listAt(rawRule, 'validate', 'failureActionOverrides')
  for (const override of ruleOverrides.length > 0
    ? ruleOverrides
    : listOf(spec.validationFailureActionOverrides)) {
    const { action, namespaces, namespaceSelector } = fieldsOf(override)
    if (
      namespaces
        ? !stringsOf(namespaces).some(item => matchesName(item, matchInput.namespace))
        : !namespaceSelector
    )
      continue
    const mismatch = namespaceSelector
      ? testWildcardSelector(
          'failureActionOverrides',
          namespaceSelector,
          matchInput.namespaceLabels(),
          `namespace ${matchInput.namespace}`,
        )
      : null
    if (mismatch === null) return { actions: getActions(type, String(action), spec) }
    if (mismatch.type === 'unknown')
      return { actions: getActions(type, 'Enforce', spec), uncertainty: mismatch.reason }
  }
  return {}
}

function createCelRunner(
  { object }: EngineResource,
  rule: Fields,
  field: string,
): (context: EngineContext) => CheckOutcome {
  const cel = fieldsOf(at(rule, 'validate', 'cel'))
  const getProgram = once(() =>
    compileAsNative({
      paramKind: cel.paramKind ?? null,
      matchConditions: listOf(rule.celPreconditions),
      variables: listOf(cel.variables),
      validations: listOf(cel.expressions).map(item => ({
        ...fieldsOf(item),
        message: textAt(item, 'message') || textAt(rule, 'validate', 'message'),
      })),
    }),
  )
  const mapField = (path: string): string =>
    path
      .replace('spec.validations', `${field}.validate.cel.expressions`)
      .replace('spec.matchConditions', `${field}.celPreconditions`)
  return context => {
    if (Object.keys(rule.preconditions ?? {}).length > 0)
      return notEvaluated('The rule matches, but its preconditions use JMESPath.', `${field}.preconditions`)
    if (at(object, 'spec', 'applyRules') === 'One' && field !== 'spec.rules[0]')
      return notEvaluated('The rule runs only if no earlier rule applies.', 'spec.applyRules')
    const params = cel.paramKind ? findParams(cel, context) : null
    if (params === undefined)
      return notEvaluated(
        'The rule’s parameter object was not found by name.',
        `${field}.validate.cel.paramRef`,
      )
    const outcome = evaluateAsNative(getProgram(), params && objectOf(params), mapField, context)
    // Kyverno reports only the first failed validation.
    return outcome.messages === undefined ? outcome : { ...outcome, messages: outcome.messages.slice(0, 1) }
  }
}

function findParams(cel: Fields, { cluster, request }: EngineContext): unknown {
  const kind = {
    ...parseApiVersion(textAt(cel, 'paramKind', 'apiVersion')),
    kind: textAt(cel, 'paramKind', 'kind'),
  }
  const info = cluster.servedApis.resources.find(item => item.group === kind.group && item.kind === kind.kind)
  const name = textAt(cel, 'paramRef', 'name')
  if (info === undefined || name === '') return undefined
  const lookup = findObject(
    cluster,
    kind,
    info.namespaced ? textAt(cel, 'paramRef', 'namespace') || request.namespace : '',
    name,
  )
  return lookup.state === 'found' ? lookup.object : undefined
}
