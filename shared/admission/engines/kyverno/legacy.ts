/** Reads Kyverno's ClusterPolicy, Policy and cleanup policies. Only validation rules are evaluated. */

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
import { allOf, type Matcher } from '../matcher.ts'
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
import { evaluateValidationRule, type ValidationRule } from './classic/rule.ts'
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

interface LegacyCheck extends EngineCheck {
  /** The rule, followed by its autogen copy for the request's kind if it has one. */
  getVariants(context: EngineContext): readonly RuleVariant[]
}

export function readLegacyChecks(policy: EngineResource): readonly EngineCheck[] {
  const spec = fieldsOf(policy.object.spec)
  if (policy.kind.endsWith('CleanupPolicy')) return [readCheck(policy, spec, 'spec', 'delete', () => [])]
  // Kyverno runs the autogen copies last, and enforced rules apart from the others.
  const findEarlier: FindEarlier = (variant, context) => {
    const lists = checks
      .filter(({ rule }) => rule.type === 'validate')
      .map(check => check.getVariants(context))
    const ordered = [0, 1].flatMap(position => lists.flatMap(list => list[position] ?? []))
    const isEnforced = (item: RuleVariant): boolean => item.getActions(context).actions.includes('Deny')
    return ordered
      .slice(0, ordered.indexOf(variant))
      .filter(item => item.matcher(context.matchInput)?.type !== 'no')
      .filter(item => context.enforcementPoint !== 'admission' || isEnforced(item) === isEnforced(variant))
  }
  const checks = listOf(spec.rules).map((entry, index) => {
    const type = (['mutate', 'generate', 'verifyImages'] as const).find(
      key => Object.keys(at(entry, key) ?? {}).length > 0,
    )
    return readCheck(policy, fieldsOf(entry), `spec.rules[${index}]`, type ?? 'validate', findEarlier)
  })
  return checks
}

function readCheck(
  policy: EngineResource,
  rawRule: Fields,
  field: string,
  type: EngineRule['type'],
  findEarlier: FindEarlier,
): LegacyCheck {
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
  const failureAction =
    textAt(rawRule, 'validate', 'failureAction') ||
    textAt(listAt(rawRule, 'verifyImages')[0], 'failureAction')
  const actions = getActions(type, failureAction || textAt(spec, 'validationFailureAction'), spec)
  const original = createVariant(policy, rawRule, { rule, actions }, findEarlier)
  const copies = autogenTargets.map(target => ({
    target,
    get: once(() =>
      createVariant(policy, rewriteLegacyRule(rawRule, target), { rule, actions }, findEarlier),
    ),
  }))
  const getVariants = ({ request: { kind } }: EngineContext): readonly RuleVariant[] => {
    const copy = copies.find(({ target }) => target.kind === kind.kind && target.group === kind.group)
    return copy === undefined ? [original] : [original, copy.get()]
  }
  return {
    rule,
    binding: null,
    actions,
    getVariants,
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
      const outcomes = getVariants(context).map(variant => evaluateVariant(variant, context, findEarlier))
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

export function toResourceRules(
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

/** The original rule, or its autogen copy for one Pod controller. */
interface RuleVariant {
  readonly rule: EngineRule
  readonly matcher: Matcher
  getActions(context: EngineContext): Pick<CheckOutcome, 'uncertainty'> & Pick<EngineCheck, 'actions'>
  /** Evaluates the rule as if it were the only one that `applyRules` selects. */
  evaluate(context: EngineContext): CheckOutcome
}

/** Returns the policy's validation rules that match the request, and that Kyverno runs before this one. */
type FindEarlier = (variant: RuleVariant, context: EngineContext) => readonly RuleVariant[]

function createVariant(
  policy: EngineResource,
  rawRule: Fields,
  { rule, actions }: Pick<EngineCheck, 'rule' | 'actions'>,
  findEarlier: FindEarlier,
): RuleVariant {
  const { field } = rule
  const ruleName = textAt(rawRule, 'name')
  const matcher = allOf([
    readMatch(rawRule.match, `${field}.match`),
    createOwnNamespaceMatcher(policy),
    readExclude(rawRule.exclude, `${field}.exclude`),
  ])
  const validation: ValidationRule = {
    spec: rawRule,
    field,
    matcher,
    runCel: rule.language === 'cel' ? createCelRunner(rawRule, field) : null,
    isEnforced: actions.includes('Deny'),
    followsOtherRule: context => findEarlier(variant, context).length > 0,
  }
  const form =
    rule.type === 'validate'
      ? ['manifests', 'assert'].find(key => isSet(rawRule, 'validate', key))
      : rule.type
  const run = (context: EngineContext): CheckOutcome =>
    form === undefined
      ? evaluateValidationRule(validation, context)
      : withExceptions(context, ruleName, () =>
          notEvaluated(`The rule matches, but Gatehouse does not evaluate classic ${form} rules.`, field),
        )
  const variant: RuleVariant = {
    rule,
    matcher,
    getActions: context => ({ actions, ...getActionOverrides(rawRule, rule, context) }),
    evaluate: context => {
      const mismatch = matcher(context.matchInput)
      if (mismatch?.type === 'no') return { ...mismatchToOutcome(mismatch), ruleName }
      const outcome = mismatch === null ? run(context) : mismatchToOutcome(mismatch)
      const result = { ...outcome, ruleName, ...variant.getActions(context) }
      const isIgnored = outcome.outcome === 'error' && failurePolicyOf(policy.object) === 'Ignore'
      return isIgnored && result.actions.includes('Deny') ? { ...result, actions: ['Audit', 'Warn'] } : result
    },
  }
  return variant
}

/** With `applyRules: One`, Kyverno stops after the first rule that passes or fails. */
function evaluateVariant(
  variant: RuleVariant,
  context: EngineContext,
  findEarlier: FindEarlier,
): CheckOutcome {
  const result = variant.evaluate(context)
  const field = 'spec.applyRules'
  if (result.outcome === 'notMatched' || at(context.policy.object, 'spec', 'applyRules') !== 'One')
    return result
  if (variant.rule.type !== 'validate') return result
  const outcomes = findEarlier(variant, context).map(item => item.evaluate(context).outcome)
  const { ruleName = '', actions = [] } = result
  if (outcomes.includes('pass') || outcomes.includes('fail'))
    return { outcome: 'skip', field, ruleName, reason: 'An earlier rule applies, and applyRules is One.' }
  return outcomes.includes('notEvaluated')
    ? { ...notEvaluated('The rule runs only if no earlier rule applies.', field), ruleName, actions }
    : result
}

function getActionOverrides(
  rawRule: Fields,
  { type }: EngineRule,
  { policy, matchInput, installation }: EngineContext,
): Pick<CheckOutcome, 'actions' | 'uncertainty'> {
  const spec = fieldsOf(policy.object.spec)
  const ruleOverrides = listAt(rawRule, 'validate', 'failureActionOverrides')
  for (const override of ruleOverrides.length > 0
    ? ruleOverrides
    : listOf(spec.validationFailureActionOverrides)) {
    const { action, namespaces, namespaceSelector } = fieldsOf(override)
    // Since 1.18, an override without criteria applies everywhere.
    if (
      namespaces
        ? !stringsOf(namespaces).some(item => matchesName(item, matchInput.namespace))
        : !namespaceSelector && (installation.version() ?? Number.POSITIVE_INFINITY) < 18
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

function createCelRunner(rule: Fields, field: string): (context: EngineContext) => CheckOutcome {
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
